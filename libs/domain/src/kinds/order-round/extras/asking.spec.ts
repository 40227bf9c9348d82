import * as rounds from '..';
import { answerTaking, article, billAccepting, delegateOf, etb, honey, lastExtraCode } from '../../../testing';
import { memberId, price, RoundStory, takeExtra } from '../../../testing';

const ama = memberId(1);
const bekele = memberId(2);

function received(slipFrom = 5) {
  const story = new RoundStory().agreed([article('RICE', '10')], { slipFrom: etb(slipFrom) }).opened();
  return story.closedWith({ RICE: 2 }).ordered().received({ RICE: 5 });
}

const withoutSlip = (story: RoundStory, input: object = {}) =>
  story.tries(rounds.RecordRoundExtra, { ...honey, enterpriseId: bekele, quantity: '1', ...input });

function billedTo(story: RoundStory, member = bekele) {
  billAccepting(story);
  const { sums, unsigned = 0 } = story.round.bills.get(member) ?? {};
  return { total: sums?.total ?? 0, unsigned };
}

describe('Goods that a member takes without signing a slip', () => {
  it('are refused from the value at which a signed slip is required, and are billed below it', () => {
    expect(withoutSlip(received()).refusal).toMatchObject({ code: 'SLIP_NEEDED', field: 'evidence' });
    const story = received(20);
    withoutSlip(story, { asksMember: true });
    expect(billedTo(story)).toEqual({ total: 11_00, unsigned: 11_00 });
  });

  it.each([
    [true, 22_00],
    [false, 0],
  ])(
    'are billed only if the member confirms them, and do not delay other members’ bills (confirmed: %s)',
    (isAccepted, total) => {
      const story = received();
      withoutSlip(story, { asksMember: true });
      withoutSlip(story, { asksMember: true });
      expect([billedTo(story).total, story.owes(ama)]).toEqual([0, 20_00]);
      expect(answerTaking(story, bekele, isAccepted).refusal).toBeUndefined();
      expect(billedTo(story)).toEqual({ total, unsigned: 0 });
      expect(answerTaking(story, bekele, true).refusal?.code).toBe('NOTHING_ASKED');
    },
  );

  it('are billed only once the member confirms them, if they are on the price list but it did not order them', () => {
    const story = received();
    const members = [{ enterpriseId: ama, lines: [{ article: 'RICE', quantity: '5' }] }];
    story.does(rounds.RecordRoundHandOut, { members, asksMember: true });
    expect(billedTo(story, ama).total).toBe(20_00);
    answerTaking(story, ama, true);
    expect(billedTo(story, ama)).toEqual({ total: 50_00, unsigned: 0 });
  });

  it('can be confirmed only by that member, and only for the sum that it was shown', () => {
    const story = received();
    withoutSlip(story, { asksMember: true });
    const answer = { enterpriseId: bekele, isAccepted: true, total: etb(11) };
    expect(story.tries(rounds.AnswerRoundTaking, answer, delegateOf(ama)).refusal).toBeDefined();
    story.does(rounds.RecordRoundExtra, { ...honey, unitPrice: price('12'), corrects: lastExtraCode(story) });
    expect(story.tries(rounds.AnswerRoundTaking, answer, delegateOf(bekele)).refusal?.code).toBe('TAKING_CHANGED');
  });

  it.each([
    ['withdraws them', (story: RoundStory) => story.does(rounds.WithdrawRoundTaking, { enterpriseId: bekele })],
    ['records them with a slip', (story: RoundStory) => story.handedOut(bekele, { [lastExtraCode(story)]: 1 })],
  ])('no longer wait for the member’s confirmation once an officer %s', (_how, mend) => {
    const story = received();
    withoutSlip(story, { asksMember: true });
    mend(story);
    expect(rounds.listLinesToConfirm(story.round, bekele)).toEqual([]);
  });
});

describe.each([
  ['price', { unitPrice: price('12') }, 13_20],
  ['rate of tax', { taxRate: '0.2' }, 12_00],
  ['deposit', { deposit: price('1') }, 12_00],
])('Goods that a member signed for, and whose %s is raised afterwards,', (_what, raise, total) => {
  function raised(story: RoundStory, more: object = {}) {
    takeExtra(story, bekele, honey);
    story.does(rounds.RecordRoundExtra, { ...honey, ...raise, corrects: lastExtraCode(story), ...more });
    return story;
  }

  it('are billed only once the member confirms the change or signs a new slip', () => {
    const story = raised(received());
    expect(billedTo(story).total).toBe(0);
    answerTaking(story, bekele, true);
    expect(billedTo(story)).toEqual({ total, unsigned: 0 });
    expect(billedTo(raised(received(), { evidence: story.paper }))).toEqual({ total, unsigned: 0 });
  });

  it('are billed without a new signature if they are worth less than the value that requires a slip', () => {
    expect(billedTo(raised(received(20)))).toEqual({ total, unsigned: total });
  });
});
