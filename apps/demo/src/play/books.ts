// Plays the bookkeeping of the oil pressers: their starting money, dues, expenses and the closing of a year.
import { morningOf, type ServerClock } from '../clock';
import { paper } from '../evidence';
import type { Cast } from '../founding';
import { cashForTheOffice, closing, dues, duesRates, expenses, startingMoney } from '../story/books';
import { pay, buildMemberPayments } from './payments';
import { birr } from './purchase';
import { readOpenItems } from './questions';

/** Returns the first moment of a year in Addis Ababa, which is three hours ahead of UTC. */
const startOfYear = (year: number): string => `${year - 1}-12-31T21:00:00.000Z`;

/** Enters the starting money now. Dues, expenses and the closing follow as the clock moves on. */
export async function keepBooks(cast: Cast, clock: ServerClock): Promise<void> {
  const { cashier, treasurer, coordinator } = cast.by;
  for (const transfer of [startingMoney, cashForTheOffice])
    await cashier.propose('enterTransfer', { ...transfer, amount: birr(transfer.amount) }, treasurer);
  for (const { year, chargedOn, enteredOn } of dues) {
    clock.at(morningOf(chargedOn), () => chargeDues(cast, clock, year));
    if (enteredOn) clock.at(morningOf(enteredOn), () => collectDues(cast, clock, morningOf(chargedOn)));
  }
  for (const { paidOn, receipt, amount, ...expense } of expenses) {
    const paidAt = morningOf(paidOn);
    const entry = { ...expense, paidAt, amount: birr(amount), evidence: paper(receipt, `Received: ${amount} birr`) };
    clock.at(paidAt, () => cashier.propose('enterIncomeOrExpense', entry, treasurer));
  }
  const yearEnd = { yearEndsAt: startOfYear(closing.year + 1), cashCounted: birr(closing.cashCounted) };
  clock.at(morningOf(closing.closedOn), () =>
    treasurer.propose('closeYear', { ...yearEnd, isBankCompared: true }, coordinator),
  );
}

function chargeDues({ by }: Cast, clock: ServerClock, year: number): Promise<void> {
  const rates = Object.entries(duesRates).map(([size, amount]) => ({ size, amount: birr(amount) }));
  const period = { periodStartsAt: startOfYear(year), periodEndsAt: startOfYear(year + 1) };
  const run = { ...period, title: `Dues ${year}`, rates, dueAt: clock.in(45) };
  return by.treasurer.propose('proposeDues', run, by.coordinator);
}

/** Records that every member has paid its dues. It pays all open bills, since no other bill is open at this time. */
async function collectDues(cast: Cast, clock: ServerClock, paidAt: string): Promise<void> {
  const bills = await readOpenItems(cast, {}, (openItems) => openItems.length >= cast.members.length);
  await pay(
    { cast, clock },
    buildMemberPayments(bills).map((payment) => ({ ...payment, paidAt })),
  );
}
