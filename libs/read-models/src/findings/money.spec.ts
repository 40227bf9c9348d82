import * as domain from '@jointly/domain';
import {
  coordinator,
  delegateOf,
  etb,
  idIn,
  memberId,
  personRegistered,
  secondTreasurer,
  Story,
  supplierId,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import { days, later } from '@jointly/kernel';
import { awarded, foundBy, newPaper, wait } from './findings.fixture';

const member = memberId(1);

describe('The finding LATE_PAYMENTS', () => {
  const paidDaysAgo = (story: Story, dayCount: number) => ({ paidAt: later(story.world.now, -days(dayCount)) });

  it('reports payments entered 15 days late without evidence, or 61 days late with it', async () => {
    const story = new Story();
    wait(story, 100);
    for (const minor of [5_000, 7_000]) story.pay(member, minor, paidDaysAgo(story, 15));
    story.pay(member, 1_000, { ...paidDaysAgo(story, 61), evidence: newPaper() });
    expect(await foundBy('LATE_PAYMENTS', story)).toMatchObject([
      { variant: 'WITH_PAPER', count: 1 },
      { variant: 'WITHOUT_PAPER', count: 2, amount: etb(120) },
    ]);
  });

  it('does not report payments entered 14 days late without evidence or 60 days late with it, or rejected ones', async () => {
    const story = new Story();
    wait(story, 100);
    story.pay(member, 5_000, paidDaysAgo(story, 14));
    story.pay(member, 1_000, { ...paidDaysAgo(story, 60), evidence: newPaper() });
    story.reject(story.enter(member, 2_000, paidDaysAgo(story, 90)));
    expect(await foundBy('LATE_PAYMENTS', story)).toEqual([]);
  });
});

it.each([
  [30, [{ subject: 'sealedBidsAbove', hours: 720 }]],
  [31, []],
])(
  'Removing the limit for sealed bids and restoring it after %i days gives the findings %j',
  async (dayCount, expected) => {
    const story = new Story({ rules: { sealedBidsAbove: etb(100_000) } });
    const ruleChangeId = idIn(story.does(domain.ChangeRules, { sealedBidsAbove: etb(0) }), 'ruleChangeId');
    story.does(domain.ConfirmRules, { ruleChangeId }, treasurer);
    wait(story, dayCount);
    story.does(domain.ChangeRules, { sealedBidsAbove: etb(100_000) });
    expect(await foundBy('RULE_PUT_BACK', story)).toMatchObject(expected);
  },
);

describe('The finding CHANGE_BEFORE_PAYMENT', () => {
  const setAccount = ({ world }: Story) => {
    const stream = domain.associationStream(testAssociation);
    const data = { paymentAccountId: `payTo_${world.log.length}` };
    world.tell(stream, {
      type: 'PaymentAccountProposed',
      data: { ...data, provider: 'Bank', number: '1', holder: 'REOP' },
    });
    world.tell(stream, { type: 'PaymentAccountConfirmed', data });
  };

  it.each([
    [7, [{ variant: 'PAY_TO_ACCOUNT', count: 1, amount: etb(70) }]],
    [8, []],
  ])(
    'checks a payment %i days after the account for members’ payments changed, and reports %j',
    async (dayCount, expected) => {
      const story = new Story();
      setAccount(story);
      story.pay(member, 5_000);
      wait(story, 2);
      setAccount(story);
      wait(story, dayCount);
      story.pay(member, 7_000);
      expect(await foundBy('CHANGE_BEFORE_PAYMENT', story)).toMatchObject(expected);
    },
  );

  it('reports a change of a supplier’s telephone number when the supplier is paid', async () => {
    const story = awarded(new Story()).charge().saves(10_000_000);
    const correction = { subjectId: supplierId, detail: 'PHONE', correctionId: 'correction_1' };
    story.world.tell(domain.supplierStream(testAssociation, supplierId), {
      type: 'CorrectionConfirmed',
      data: correction,
    });
    story.pay(supplierId, 9_000);
    expect(await foundBy('CHANGE_BEFORE_PAYMENT', story)).toMatchObject([{ variant: 'CONTACT', supplierId }]);
  });

  it('reports a payment to a member that follows a change of its delegate’s telephone number', async () => {
    const story = new Story();
    const personId = delegateOf(member);
    const data = { personId, contactId: 'contact_1' };
    story.world.tell(
      domain.personStream(testAssociation, personId),
      personRegistered(personId),
      { type: 'ContactProposed', data: { ...data, phone: '+251911000001' } },
      { type: 'ContactConfirmed', data: { ...data, contact: 'PHONE' } },
    );
    story.pay(member, 9_000);
    story.pay(member, 4_000, { direction: 'OUT' });
    expect(await foundBy('CHANGE_BEFORE_PAYMENT', story)).toMatchObject([{ personIds: [personId], amount: etb(40) }]);
  });
});

describe('The finding RELIEF_FOR_ONE_MEMBER', () => {
  /** Three debts of each of these members are written off. */
  function writtenOff(members: readonly string[]): Story {
    const story = new Story();
    for (const _ of [1, 2, 3]) awarded(story).charge();
    wait(story, 90);
    for (const id of members) for (const itemId of Object.keys(story.openOn(id))) story.writeOff(id, itemId);
    return story;
  }

  it('reports three write-offs for the same member', async () => {
    const found = await foundBy('RELIEF_FOR_ONE_MEMBER', writtenOff([member]));
    expect(found).toMatchObject([{ enterpriseId: member, count: 3, outOf: 3 }]);
  });

  it('reports nothing if all members have equally many write-offs', async () => {
    expect(await foundBy('RELIEF_FOR_ONE_MEMBER', writtenOff([1, 2, 3].map(memberId)))).toEqual([]);
  });
});

describe('The finding SAME_APPROVERS, after twenty approvals by the same two people,', () => {
  function withPayments(story: Story): Story {
    for (let count = 0; count < 20; count++) story.pay(member, 1_000 + count);
    return story;
  }

  it('is reported if there are other officers', async () => {
    const found = await foundBy('SAME_APPROVERS', withPayments(new Story()));
    expect(found).toMatchObject([{ personIds: [treasurer, secondTreasurer], count: 20, outOf: 20 }]);
  });

  it('stays listed with its note when other officers approve payments later', async () => {
    const story = withPayments(new Story());
    const { id } = (await foundBy('SAME_APPROVERS', story))[0]!;
    story.does(domain.AnswerFinding, { findingId: id, note: 'The others live far away.' }, treasurer);
    awarded(story);
    const kept = { id, count: 20, isAnswered: true, isStillFound: false };
    expect(await foundBy('SAME_APPROVERS', story)).toMatchObject([kept]);
  });

  it('is not reported if other officers have approved payments as well', async () => {
    const story = withPayments(new Story());
    awarded(story);
    expect(await foundBy('SAME_APPROVERS', story)).toEqual([]);
  });

  it('is not reported if only these two keep the books, whatever other officers there are', async () => {
    const story = new Story();
    const data = { personId: coordinator, role: 'COORDINATOR' };
    story.world.tell(domain.associationStream(testAssociation), { type: 'RoleRevoked', data });
    expect(await foundBy('SAME_APPROVERS', withPayments(story))).toEqual([]);
  });
});

it('Each new account for members’ payments gives an audit finding, even if no payment follows', async () => {
  const story = new Story();
  for (const number of ['100', '100', '777', '100']) {
    const proposed = story.does(domain.ProposePaymentAccount, { provider: 'CBE', number, holder: 'REOP' }, treasurer);
    story.does(domain.ConfirmPaymentAccount, { paymentAccountId: idIn(proposed, 'paymentAccountId') }, coordinator);
  }
  expect(await foundBy('PAY_TO_CHANGED', story)).toMatchObject([
    { valueBefore: 'CBE, 777, REOP', valueAfter: 'CBE, 100, REOP' },
    { valueBefore: 'CBE, 100, REOP', valueAfter: 'CBE, 777, REOP', personIds: [treasurer, coordinator] },
  ]);
});
