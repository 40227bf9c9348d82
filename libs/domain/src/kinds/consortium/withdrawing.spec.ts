import { pick } from 'es-toolkit';
import { netDebt, type AccountState } from '../../accounts';
import { accountStream, enterpriseStream } from '../../framework/streams';
import {
  ConsortiumStory,
  coordinator,
  etb,
  memberAdmitted,
  memberId,
  officer,
  paper,
  rulesWith,
  supplierId,
  testAssociation,
  theCompany,
  treasurer,
} from '../../testing';
import * as consortia from '.';

const first = memberId(1);
const second = memberId(2);

function owesInOwnBook(story: ConsortiumStory, party: string): number {
  const account = story.world.state<AccountState>(accountStream(testAssociation, party, story.id));
  return account.status === 'OPEN' ? netDebt(account) / 100 : 0;
}

describe('Withdrawing a creditor’s claim on a guarantee', () => {
  function guaranteed(creditor: object = { supplierId }) {
    const story = new ConsortiumStory({ rules: rulesWith({ GUARANTEES_UP_TO: '5', RESERVED_SURPLUS: '1' }) }).seats();
    story.world.tell(enterpriseStream(testAssociation, theCompany), memberAdmitted(theCompany));
    story.grant(treasurer, 'COORDINATOR');
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(82_000) });
    for (const enterpriseId of [first, second])
      story.decides({ subject: 'GUARANTEE', enterpriseId, amount: etb(30_000), part: '1', ...creditor });
    const idOf = (member: string) =>
      story.consortium.guarantees.findKey(({ enterpriseId }) => enterpriseId === member) ?? '';
    const claims = (debt: number, member = first) =>
      story.wait(1).does(consortia.CallGuarantee, { guaranteeId: idOf(member), debt: etb(debt), evidence: paper });
    const withdraws = (enterpriseId = first) =>
      story.tries(consortia.WithdrawGuaranteeClaim, { guaranteeId: idOf(enterpriseId), enterpriseId }).refusal?.code;
    const standing = () => ({
      ...pick(story.consortium, ['accounts']),
      shares: story.consortium.shares.toObject(),
      redeemed: story.consortium.redeemed.size,
      owed: [first, supplierId, story.id].map((party) => owesInOwnBook(story, party)),
      owedToAssociation: [first, theCompany].map((party) => story.owes(party)),
    });
    return { story, claims, withdraws, standing };
  }

  it.each([{ supplierId }, {}])(
    'restores shares, accounts and bills to what they were before the claim, with the creditor %o',
    (creditor) => {
      const { story, claims, withdraws, standing } = guaranteed(creditor);
      const before = standing();
      claims(30_000);
      expect(standing()).not.toEqual(before);
      expect(withdraws()).toBeUndefined();
      expect(story.types()).toContain('ChangeApproved');
      expect(standing()).toEqual(before);
    },
  );

  it('and recording the right claim gives the same figures as if only the right claim had been made', () => {
    const mistaken = guaranteed();
    const right = guaranteed();
    mistaken.claims(30_000);
    mistaken.withdraws();
    for (const { claims } of [mistaken, right]) claims(20_000);
    expect(mistaken.standing()).toEqual(right.standing());
  });

  it('makes the consortium owe back what the member had already repaid on that claim', () => {
    const { story, claims, withdraws, standing } = guaranteed();
    const { accounts } = standing();
    claims(30_000);
    story.pay(first, 100_000, { book: story.id });
    withdraws();
    expect([standing().accounts, owesInOwnBook(story, first)]).toEqual([accounts, -1_000]);
  });

  it('is refused if a later claim exists, or if accounts were approved since the claim', () => {
    const { story, claims, withdraws } = guaranteed();
    claims(30_000);
    claims(30_000, second);
    expect([withdraws(first), withdraws(second)]).toEqual(['CLAIM_STANDS', undefined]);
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(50_000) });
    expect(withdraws(first)).toBe('CLAIM_STANDS');
  });
});

describe('A wrong decision of an officer', () => {
  function decided(motion: consortia.Motion) {
    const limit = { rule: 'OFFICERS_UP_TO', subject: motion.subject, value: '5000', clause: 'art. 20' } as const;
    const story = new ConsortiumStory({ rules: rulesWith({ GUARANTEES_UP_TO: '1' }, limit) }).elects();
    story.does(consortia.MakeOfficerDecision, { motion }, officer);
    const decisionId = story.consortium.officerDecisions?.keySeq().first() ?? '';
    const withdraws = (actor = officer) =>
      story.tries(consortia.WithdrawOfficerDecision, { decisionId }, actor).refusal?.code;
    return { story, withdraws };
  }
  const spending = { subject: 'SPEND', supplierId, amount: etb(800) } as const;
  const loan = { ...spending, subject: 'BORROW', dueAt: '2030-01-01T00:00:00.000Z' } as consortia.Motion;

  it.each([spending, loan])(
    'is withdrawn by an officer, which cancels the debt that it created ($subject)',
    (motion) => {
      const { story, withdraws } = decided(motion);
      expect(Math.abs(owesInOwnBook(story, supplierId))).toBe(800);
      expect([withdraws(coordinator), withdraws(), withdraws()]).toEqual([
        'NOT_PERMITTED',
        undefined,
        'DECISION_STANDS',
      ]);
      expect(Math.abs(owesInOwnBook(story, supplierId))).toBe(0);
      expect(story.types()).not.toContain('LoanReceived');
    },
  );

  it('can’t be withdrawn once a meeting has approved the accounts with its expense', () => {
    const { story, withdraws } = decided(spending);
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(50_000) });
    expect(withdraws()).toBe('DECISION_STANDS');
  });

  it('to guarantee a debt is undone by recording that debt as zero', () => {
    const { story } = decided({ ...spending, subject: 'GUARANTEE', enterpriseId: first, part: '1' });
    const [guaranteeId = ''] = story.consortium.guarantees.keys();
    story.does(consortia.RecordGuaranteedDebt, { guaranteeId, debt: etb(0), evidence: paper }, officer);
    expect(story.consortium.guarantees.size).toBe(0);
  });
});
