import * as domain from '@jointly/domain';
import { ConsortiumStory, delegateOf, etb, idIn, memberId, Story, treasurer } from '@jointly/domain/testing';
import { daysAfter, systemActor } from '@jointly/kernel';
import { newPaper, wait } from '../findings.fixture';
import { review, reverseOwn, spend } from './review.fixture';

const detailsIn = async (story: Story) => (await review(story)).flatMap(({ markDetails }) => markDetails);

describe('The warnings in the audit review', () => {
  it('name the earlier expense whose evidence or reference an expense reuses', async () => {
    const story = new Story();
    const evidence = newPaper();
    const paidAt = story.world.now;
    spend(story, 300, { evidence, reference: 'GAR-5501' });
    const earlier = { earlier: story.world.log.length - 1, comparedAt: paidAt, amount: etb(300) };
    wait(story, 75);
    spend(story, 450, { evidence });
    spend(story, 90, { reference: 'gar 5501', paidAt });
    expect(await detailsIn(story)).toMatchObject([
      { mark: 'PAPER_REUSED', subject: 'Paper and ink.', ...earlier },
      { mark: 'NO_PAPER', subject: 'gar 5501' },
      { mark: 'BACKDATED', days: 75 },
      { mark: 'REFERENCE_REUSED', subject: 'gar 5501', ...earlier },
    ]);
  });

  it('say that a consortium’s expense exceeds what its officers may spend', async () => {
    const story = new ConsortiumStory().seats();
    const fee = { account: 'expense:office', amount: etb(5), paidAt: story.world.now, reason: 'Bank fee.' };
    story.confirm(story.does(domain.EnterIncomeOrExpense, { ...fee, book: story.id, evidence: newPaper() }, treasurer));
    expect(await detailsIn(story)).toContainEqual(expect.objectContaining({ mark: 'ABOVE_LIMIT' }));
  });

  it('give the days and amounts that make a write-off suspicious', async () => {
    const story = new Story();
    const { now: paidAt } = story.world;
    const bill = { party: { kind: 'MEMBER', id: memberId(1) }, itemId: 'bill_0' } as const;
    const owed = { amount: etb(1_000), action: { kind: 'dues', id: 'batch_1' } as const, dueAt: daysAfter(paidAt, 30) };
    story.does(domain.PostObligation, { ...bill, ...owed }, systemActor);
    story.reverse(memberId(1), idIn(story.pay(memberId(1), 40_000), 'itemId'));
    story.does(domain.ReportPayment, { ...bill, amount: etb(1_000), paidAt, through: 'CASH' }, delegateOf(memberId(1)));
    story.pay(memberId(1), 70_000);
    wait(story, 5);
    story.confirm(story.does(domain.WriteOff, { ...bill, reason: 'Ill.', beforeDue: true }, treasurer));
    expect(await detailsIn(story)).toMatchObject([
      { mark: 'BEFORE_DUE', days: 25 },
      { mark: 'AFTER_REVERSAL', amount: etb(400) },
      { mark: 'LESS_THAN_REPORTED', amount: etb(300) },
    ]);
  });
});

describe('The audit warning that a cash receipt was reversed (CASH_TAKEN_BACK)', () => {
  const member = memberId(1);

  it.each([
    ['CASH', 8, [{ mark: 'CASH_TAKEN_BACK', days: 8, amount: etb(400), difference: etb(400) }]],
    ['CASH', 7, []],
    ['BANK', 8, []],
  ] as const)(
    'is given only if cash is reversed after more than a week: a payment by %s, reversed after %i days, gives %j',
    async (through, dayCount, expected) => {
      const story = new Story();
      const itemId = idIn(story.pay(member, 400_00, { through }), 'itemId');
      wait(story, dayCount);
      story.reverse(member, itemId);
      expect(await detailsIn(story)).toMatchObject(expected);
    },
  );

  it.each([
    [300_00, [{ mark: 'CASH_TAKEN_BACK', amount: etb(400), difference: etb(100) }]],
    [450_00, []],
  ])(
    'is given only if a cash payment is corrected downwards: 400 corrected to %i cents gives %j',
    async (minor, expected) => {
      const story = new Story();
      const replaces = idIn(story.pay(member, 400_00, { through: 'CASH' }), 'itemId');
      wait(story, 20);
      story.pay(member, minor, { through: 'CASH', replaces });
      expect(await detailsIn(story)).toMatchObject(expected);
    },
  );

  it('is given for reversed cash income, and not for a reversed cash expense', async () => {
    const story = new Story();
    const inCash = { through: 'CASH', paidAt: story.world.now, reason: 'Hall hire.' } as const;
    const income = { ...inCash, category: 'SERVICES', amount: etb(300), evidence: newPaper() } as const;
    const incomeId = idIn(story.confirm(story.does(domain.EnterIncome, income, treasurer)), 'itemId');
    const expenseId = spend(story, 50, { ...inCash, evidence: newPaper() });
    wait(story, 20);
    for (const itemId of [expenseId, incomeId]) reverseOwn(story, itemId);
    expect(await detailsIn(story)).toMatchObject([{ mark: 'CASH_TAKEN_BACK', difference: etb(300) }]);
  });
});
