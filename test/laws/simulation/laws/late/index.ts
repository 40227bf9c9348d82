// Law 16. A member is late exactly if it was shown a debt, had its time to pay, and did not pay. The law keeps a diary
// of each member's account, and compares the product with it before and after every change.
import { sumBy } from 'es-toolkit';
import {
  computeAccountFigures,
  findMidday,
  findOpenDispute,
  getCounting,
  isPrepayment,
  listOpenAmounts,
  wholeBillId,
} from '@jointly/domain';
import { buildMemberRecord, calculateReliability, isHighEnough, reliabilityRules } from '@jointly/indicators';
import type { MemberRecord, ReliabilityRules } from '@jointly/indicators';
import { daysBefore, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { findLastMoment } from '../../deeds/due-days';
import { requireThat, type Law } from '../law';
import { listBeginnings, listDiaries, type Page } from './diary';
import { checkOverdueOnAccounts } from './disputed-amounts';
import { expectOf, isUnconfirmed, type Bounds, type Expectation } from './expectation';
import { expectHighestBalance } from './highest-balance';
import { mustBeKept, neededMoreTime } from './kept';
import { withoutReturnedPayments } from './returned-payments';
import { listShownDebts, type ShownDebt } from './shown-debt';

export const lateMeansLate: Law = {
  title: 'Law 16, late means late',
  async check({ play: { world }, figures, onNothingToCheck }) {
    const rules = reliabilityRules((await figures.indicators.time()).rules);
    const diaries = listDiaries(world);
    if (diaries.length === 0) return onNothingToCheck?.();
    for (const diary of diaries.flatMap(listBeginnings).map(withoutReturnedPayments)) {
      const today = diary.at(-1)!;
      const expectations = listShownDebts(diary, world.timeZone).map(expectOf);
      const record = buildMemberRecord(today.obligations, today.to, rules, findMidday(today.to, world.timeZone));
      for (const expectation of expectations) {
        checkDebt(expectation, record);
        checkDaysLate(expectation, record);
        checkOpenAmounts(expectation);
        checkExemptionsEnd(expectation, record);
      }
      checkGoodRecord(today, expectations, rules);
      checkLendersRecord(today, expectations, world.timeZone);
    }
    await checkOverdueOnAccounts(world, diaries.map(withoutReturnedPayments));
  },
};

const locate = ({ account, to }: Page): string => `At ${to}, for ${account.whose.party.id}`;

function requireWithin(subject: string, actual: number, [least, most]: Bounds): void {
  const expected = least === most ? least : `${least} to ${most}`;
  requireThat(actual >= least && actual <= most, `${subject} is ${actual}, and should be ${expected}.`);
}

/** Other debts are on a member's record only while they are unpaid. */
const leavesMark = ({ bills, today }: ShownDebt): boolean =>
  bills.every(
    ({ observed, itemId }) =>
      observed && !isPrepayment(itemId) && !today.account.items.has(`${wholeBillId(itemId)}_owner`),
  );

function checkDebt({ debt, mustBeLate, mayBeLate, isGivenUp, overdue }: Expectation, record: MemberRecord): void {
  const entry = debt.findEntry(record);
  const result = entry?.result ?? 'not counted';
  const subject = `${locate(debt.today)}, ${debt.bills[0]!.itemId}`;
  const isBroken = result !== 'KEPT' && result !== 'not counted';
  if (isBroken)
    requireThat(mayBeLate || isGivenUp, `${subject} is ${result}, but was never both shown and owed beyond its time.`);
  if (mustBeLate && leavesMark(debt))
    requireThat(isBroken, `${subject} is ${result}, but was shown and owed beyond its time.`);
  if (result === 'KEPT')
    requireThat(!neededMoreTime(debt), `${subject} is KEPT, but was paid after its first due day.`);
  else if (leavesMark(debt) && !isGivenUp)
    requireThat(!mustBeKept(debt), `${subject} is ${result}, but was paid in time.`);
  const writtenOff = sumBy(debt.bills, ({ lost }) => lost);
  requireWithin(`${subject}, the overdue amount`, entry?.unpaid?.minor ?? 0, [overdue[0], overdue[1] + writtenOff]);
}

/** Reliability loses an equal part for each day that the record shows. */
function checkDaysLate({ debt, daysLate, isGivenUp }: Expectation, record: MemberRecord): void {
  const entry = debt.findEntry(record);
  if (!entry) return;
  const subject = `${locate(debt.today)}, ${entry.lineId}`;
  const least = leavesMark(debt) && !isGivenUp ? daysLate[0] : 0;
  requireWithin(`${subject}, the number of days late`, entry.daysLate ?? 0, [least, daysLate[1]]);
  if (entry.result !== 'LATE') return;
  const { discharges, graceDays } = debt.today.obligations[entry.lineId]!;
  const worst = Math.min(...discharges.flatMap(({ outcome, paidAt }) => (paidAt ? Number(outcome) : [])));
  // An increase has its own grace period if the rules have changed since the first bill.
  const days = debt.bills.map(
    ({ observed }) => graceDays * Math.min(1, entry.daysLate! / (observed?.graceDays ?? graceDays)),
  );
  const bounds = [Math.min(...days) - 0.001, Math.max(...days) + 0.001] as const;
  requireWithin(`${subject}, the delay that reliability counts`, (1 - worst) * graceDays, bounds);
}

/** Lists, reminders and the guard of write-offs take their deadlines from these amounts. */
function checkOpenAmounts({ debt, overdue }: Expectation): void {
  const { today, bills, timeZone } = debt;
  const amounts = bills.flatMap((bill) => listOpenAmounts(today.account, bill, timeZone));
  const pastDue = sumMinor(amounts.filter(({ dueAt }) => findLastMoment(dueAt, timeZone) < today.to));
  const unconfirmed = sumBy(bills, (bill) => (bill.open > 0 && isUnconfirmed(debt, bill) ? bill.open : 0));
  const subject = `${locate(today)}, ${bills[0]!.itemId}, the overdue amount on the account`;
  requireWithin(subject, pastDue, [overdue[0], overdue[1] + unconfirmed]);
}

/** Whatever waited for an answer: 200 days after its due day and the last change, an agreed bill is overdue. */
function checkExemptionsEnd({ debt }: Expectation, record: MemberRecord): void {
  const { today } = debt;
  const longAgo = daysBefore(today.to, 200);
  if (today.from > longAgo) return;
  const bills = debt.listDueBy(today, longAgo);
  const subject = `${locate(today)}, ${debt.bills[0]!.itemId}`;
  requireThat(!bills.some((bill) => findOpenDispute(today.account.items, bill)), `${subject} is still disputed.`);
  const agreed = sumBy(bills, ({ open, observed }) => open - (observed?.unsigned ?? 0));
  requireWithin(`${subject}, the amount overdue for long`, debt.findEntry(record)?.unpaid?.minor ?? 0, [
    agreed,
    Infinity,
  ]);
}

function checkGoodRecord(today: Page, expectations: readonly Expectation[], rules: ReliabilityRules): void {
  const member = today.account.whose.party.id as EnterpriseId;
  const figure = calculateReliability({ [member]: today.obligations }, member, today.to, rules);
  const count = (side: 0 | 1) => expectations.filter(({ overdue }) => overdue[side] > 0).length;
  requireWithin(`${locate(today)}, the number of overdue debts`, figure.overdue, [count(0), count(1)]);
  const isGood = figure.overdue + figure.writtenOff === 0 && isHighEnough(figure.expected);
  requireThat(figure.goodRecord === isGood, `${locate(today)}, the good record should be ${isGood}.`);
}

const toMinor = (amount = '0'): number => Math.round(Number(amount) * 100);

function checkLendersRecord(today: Page, expectations: readonly Expectation[], timeZone: string): void {
  const paper = computeAccountFigures(today.account, 'ETB', today.to, getCounting(timeZone));
  const check = (name: string, actual: number, least: number, most = least) =>
    requireWithin(`${locate(today)}, on the lender’s record, ${name}`, actual, [least, most]);
  const sum = (read: (expectation: Expectation) => number | boolean) =>
    sumBy(expectations, (expectation) => Number(read(expectation)));
  const items = [...today.account.items.values()].filter(({ kind }) => kind !== 'WRITE_OFF');
  check(
    'what is owed',
    toMinor(paper.owed),
    sumBy(items, ({ minor, open, bound }) => (minor > 0 && !bound ? open : 0)),
  );
  check(
    'the balance',
    toMinor(paper.balance),
    sumBy(items, ({ minor, open }) => Math.sign(minor) * open),
  );
  const unconfirmed = sum(({ debt }) => sumBy(debt.bills, (bill) => (isUnconfirmed(debt, bill) ? bill.open : 0)));
  check('what is unconfirmed', toMinor(paper.unconfirmed), unconfirmed);
  const arrears = sumBy([paper.arrearsTo30, paper.arrearsTo60, paper.arrearsTo90, paper.arrearsOver90], (amount) =>
    toMinor(amount),
  );
  check(
    'the sum of arrears',
    arrears,
    sum(({ overdue }) => overdue[0]),
    sum(({ overdue }) => overdue[1]),
  );
  const isListed = (debt: ShownDebt) =>
    debt.bills.every((bill) => !isUnconfirmed(debt, bill) && bill.dues[0]!.dueAt >= paper.startsAt);
  const debts = expectations.map(({ debt }) => debt);
  check('the highest balance', toMinor(paper.highestBalance), ...expectHighestBalance(debts, paper.startsAt));
  check(
    'the sum of the days late',
    sumBy(paper.bills, ({ daysPastDue, isWrittenOff, isPaidByOthers }) =>
      isWrittenOff || isPaidByOthers ? 0 : daysPastDue,
    ),
    sum(({ debt, daysLate, isGivenUp }) => !isGivenUp && isListed(debt) && daysLate[0]),
    sum(({ daysLate }) => daysLate[1]),
  );
  check(
    'the number of late bills',
    paper.bills.filter(({ daysPastDue }) => daysPastDue > 0).length,
    sum(({ debt, mustBeLate, overdue }) => overdue[0] > 0 || (mustBeLate && isListed(debt))),
    sum(({ mayBeLate, isGivenUp }) => mayBeLate || isGivenUp),
  );
}
