// A bill of 9,000 is 80 days overdue, and the member has paid 500 of it. Amounts are the member's sixth, in birr.
import * as fc from 'fast-check';
import { daysAfter } from '@jointly/kernel';
import { bills, delegateOf, etb, idIn, isLongRun } from '../testing';
import { voids } from './billing-again.fixture';
import { LateDebt, pick } from './late-debt.fixture';
import { allItems } from './state/items';
import { member, trustIn } from './trust.fixture';

const paid = 500_00;

const steps: Record<string, (debt: LateDebt, choice: number) => unknown> = {
  dispute: (debt, choice) => debt.openDispute(choice),
  withdraw: ({ dispute, disputes }) => dispute && disputes.withdraws(dispute, delegateOf(member)),
  lose: (debt) => debt.decide(),
  confirmAmount: (debt) => debt.dispute && debt.decide(debt.disputes.at(debt.dispute).amount),
  lower: (debt, choice) => debt.decide(etb(pick([8_999, 4_000], choice))),
  void: (debt) => debt.voidInvoice(),
  enterAgain: (debt, choice) => debt.correct(pick([9_000, 9_400, 7_000], choice)),
  correct: (debt, choice) => debt.correctUnderSameNumber(pick([9_000, 9_400, 7_000], choice)),
  bounce(debt, choice) {
    const { story } = debt;
    const payment = story.pay(member, 9_000_00, { obligationId: debt.pickBill(choice) });
    if (choice >= 4) debt.voidInvoice();
    story.reverse(member, idIn(payment, 'itemId'), pick([daysAfter(story.world.now, 30), undefined], choice));
  },
  credit: (debt, choice) => debt.invoiceId && debt.noteIds.push(debt.enter(pick([40, 500], choice), debt.invoiceId)),
  voidCredit: ({ story, noteIds }) => noteIds.splice(0, 1).map((id) => voids(story, id)),
  writeOff: (debt) => debt.confirm(debt.story.entersWriteOff(member, debt.pickBill(0))),
  reverse(debt) {
    const { story } = debt;
    const entry = allItems(story.account(member).items).findLast(({ kind }) => kind === 'WRITE_OFF');
    if (entry) debt.confirm(story.entersReversal(member, entry.itemId, daysAfter(story.world.now, 30)));
  },
};

const anyStep = fc.tuple(fc.constantFrom(...Object.keys(steps)), fc.nat(5));

it('A late debt stays one missed commitment, and only a lower amount improves its record, whatever is done about it', async () => {
  const property = fc.property(fc.array(anyStep, { minLength: 5, maxLength: 12 }), (sequence) => {
    const debt = new LateDebt({ paid });
    const { dueDates, expected: firstFigure } = trustIn(debt.story);
    for (const [name, choice] of [...sequence, ['enterAgain', 0] as const]) {
      steps[name]!(debt, choice);
      if (!debt.invoiceId) continue;
      const trust = trustIn(debt.story);
      const { expected, overdue, writtenOff } = trust;
      expect(trust).toMatchObject({
        commitments: { k: 3, n: 4 },
        goodRecord: false,
        dueDates,
        byAccount: { expected },
      });
      expect(overdue + writtenOff).toBe(1);
      const billed = debt.sum('OBLIGATION', 'left');
      const isLowered =
        billed < 9_000_00 || debt.noteIds.length > 0 || debt.story.balance('loss') > debt.sum('OBLIGATION', 'lost');
      expect(isLowered || Number(expected) <= Number(firstFigure)).toBe(true);
      const lost = Math.min(debt.sum('WRITE_OFF', 'left'), billed - paid);
      expect([debt.sum('OBLIGATION', 'lost'), debt.story.owes(member)]).toEqual([lost, billed - paid - lost]);
    }
    expect(debt.story.world.startOver()).toEqual([]);
  });
  await fc.assert(property, { numRuns: isLongRun ? 60 : 15, seed: 7 });
});

it('Corrections up and down under one number leave no trace once the first amount is back', async () => {
  const anyAmounts = fc.array(fc.constantFrom(900, 7_000, 9_000, 9_400, 9_900), { minLength: 2, maxLength: 5 });
  const property = fc.property(fc.constantFrom(0, paid, 9_000_00), anyAmounts, (paidAtOnce, amounts) => {
    const debt = new LateDebt({ paid: paidAtOnce });
    bills(debt.story, member, 20_000_00, -10, 'other');
    const figures = () => [debt.sum('OBLIGATION', 'open'), debt.sumOverdue(), trustIn(debt.story).commitments];
    const before = figures();
    for (const birr of [...amounts, 9_000]) debt.correctUnderSameNumber(birr);
    expect(figures()).toEqual(before);
  });
  await fc.assert(property, { numRuns: isLongRun ? 40 : 10, seed: 7 });
});
