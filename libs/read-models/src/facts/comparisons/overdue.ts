// Adds to each member's sums what it has left unpaid. Officers collect the debts, so their own firms' debts get a mark.
import { orderBy, uniqBy } from 'es-toolkit';
import { daysAfter, groupBy, sumMinor, type Instant } from '@jointly/kernel';
import type { compareBilling } from './billing';
import type { OverdueBill } from './documents';
import type { OfficerTest } from './officer-prices';

type MemberSums = ReturnType<typeof compareBilling>['members'];

export interface Overdue {
  readonly asOf: Instant;
  readonly bills: readonly OverdueBill[];
}

const markedAfterDays = 30;

export function addOverdue(members: MemberSums, { asOf, bills }: Overdue, isOfOfficer: OfficerTest) {
  const deservesMark = (bill: OverdueBill) =>
    daysAfter(bill.dueAt, markedAfterDays) < asOf && isOfOfficer({ ...bill, at: bill.dueAt, enteredAt: asOf });
  const billsByMember = groupBy(bills, ({ enterprise }) => enterprise);
  // A member that got nothing in the period can still owe older bills.
  const debtors = [...billsByMember.keys()].map((enterprise) => ({ enterprise, got: 0, billed: 0, unbilled: 0 }));
  const rows = uniqBy([...members, ...debtors], ({ enterprise }) => enterprise).map((member) => {
    const ownBills = billsByMember.get(member.enterprise) ?? [];
    return { ...member, overdue: sumMinor(ownBills), isMarked: ownBills.some(deservesMark) };
  });
  return orderBy(rows, ['isMarked'], ['desc']);
}
