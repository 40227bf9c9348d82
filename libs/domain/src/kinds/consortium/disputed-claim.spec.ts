// Mediators can lower what a member owes for a called guarantee. That brings the consortium no money.
import { ConsortiumStory, Disputes, etb, memberId, paper, rulesWith, supplierId, treasurer } from '../../testing';
import { CallGuarantee, WithdrawGuaranteeClaim } from '.';
import { claimItemId } from './rules/guarantees';

const enterpriseId = memberId(1);

/** The consortium pays 900 for a member whose share covers 500. Its reserves of 1,000 bear the other 400. */
function callGuarantee() {
  const rules = rulesWith({ SHARE_PRICE: '500', GUARANTEES_UP_TO: '5', RESERVED_SURPLUS: '1' });
  const story = new ConsortiumStory({ members: 10, rules }).seats();
  story.decides(
    { subject: 'APPROVE_ACCOUNTS', amount: etb(6_000) },
    { subject: 'GUARANTEE', enterpriseId, supplierId, amount: etb(900), part: '1' },
  );
  const guaranteeId = story.consortium.guarantees.keySeq().first()!;
  story.does(CallGuarantee, { guaranteeId, debt: etb(900), evidence: paper });
  const disputes = new Disputes(story);
  const action = { kind: 'consortium', id: story.id, part: guaranteeId } as const;
  let dispute: ReturnType<Disputes['opens']> | undefined;
  const steps = {
    pay: (amount: number) => story.pay(enterpriseId, amount * 100, { book: story.id }),
    decide(amount: number) {
      dispute ??= disputes.opens({ enterpriseId, lineId: claimItemId(guaranteeId), action });
      expect(disputes.decides(dispute, { amount: etb(amount) }).refusal).toBeUndefined();
    },
  };
  return { story, guaranteeId, steps };
}

const histories: [string, ['pay' | 'decide', number][], { owed: number; repaid: number }][] = [
  ['is lowered', [['decide', 600]], { owed: 100, repaid: 0 }],
  [
    'is lowered and then paid',
    [
      ['decide', 600],
      ['pay', 100],
    ],
    { owed: 0, repaid: 100 },
  ],
  [
    'is partly paid and then lowered',
    [
      ['pay', 50],
      ['decide', 600],
    ],
    { owed: 50, repaid: 50 },
  ],
  [
    'is paid and then lowered',
    [
      ['pay', 400],
      ['decide', 600],
    ],
    { owed: 0, repaid: 100 },
  ],
  [
    'is lowered and then restored',
    [
      ['decide', 600],
      ['decide', 900],
    ],
    { owed: 400, repaid: 0 },
  ],
  [
    'is lowered, restored and paid',
    [
      ['decide', 600],
      ['decide', 900],
      ['pay', 400],
    ],
    { owed: 0, repaid: 400 },
  ],
  ['is lowered below the member’s share', [['decide', 300]], { owed: 0, repaid: 0 }],
];

describe.each(histories)('A guarantee’s claim that %s', (_name, history, { owed, repaid }) => {
  function play() {
    const called = callGuarantee();
    for (const [step, amount] of history) called.steps[step](amount);
    return called;
  }

  it('gives the net assets and the reserves only what the member repaid', () => {
    const { story, guaranteeId } = play();
    expect(story.consortium.guarantees.get(guaranteeId)?.claimed).toEqual(etb(owed));
    expect(story.consortium.accounts).toMatchObject({ netAssets: etb(5_600 + repaid), reserves: etb(600 + repaid) });
    expect(story.world.startOver()).toEqual([]);
  });

  it('leaves no loss once it is withdrawn', () => {
    const { story, guaranteeId } = play();
    story.grant(treasurer, 'COORDINATOR');
    story.does(WithdrawGuaranteeClaim, { guaranteeId, enterpriseId });
    expect(story.consortium.accounts).toMatchObject({ netAssets: etb(6_000), reserves: etb(1_000) });
  });
});
