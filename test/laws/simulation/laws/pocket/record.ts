// A record that is settled outside these books has no postings. Its statement takes their place in law 1.
import { sumBy } from 'es-toolkit';
import {
  listConfirmedDebtors,
  listMemberDebts,
  type RecordedAction,
  type RecordPart,
  type RecordVersion,
} from '@jointly/domain';
import { countOfficersChecks, isCounted } from '../../deeds/records';
import { members } from '../../founding';
import { requireSame } from '../law';

/** What the member pays, with tax. Proceeds count below zero. */
export const billOf = ({ kind }: RecordVersion, { amount, tax }: RecordPart): number =>
  kind === 'SALE' ? -amount.minor : amount.minor + tax.minor;

export function sumPaidOutside(record: RecordVersion | undefined, member: string): number {
  if (record?.settlement !== 'OUTSIDE') return 0;
  const parts = record.parts.filter((part) => part.enterpriseId === member && isCounted(record, part));
  return sumBy(parts, (part) => billOf(record, part));
}

/**
 * Lists the shares that were given up, and that are a loss: those that count, and those that were confirmed before an
 * objection. Officers have to stand behind the record.
 */
function listLosses({ current, repayments }: Partial<RecordedAction>) {
  if (!current || (current.checksNeeded && countOfficersChecks(current) === 0)) return [];
  return listMemberDebts(current, repayments).flatMap(({ debtorId, creditorId, givenUp, share }) => {
    const counts = current.parts.some((part) => part.enterpriseId === debtorId && isCounted(current, part));
    const isLoss = counts || listConfirmedDebtors(current).includes(debtorId);
    return isLoss ? { debtorId, creditorId, counts, minor: Math.min(givenUp, share) } : [];
  });
}

export const sumGivenUp = (record: Partial<RecordedAction>, member: string) => ({
  unpaid: sumBy(listLosses(record), ({ debtorId, counts, minor }) => (counts && debtorId === member ? minor : 0)),
  borne: sumBy(listLosses(record), ({ creditorId, minor }) => (creditorId === member ? minor : 0)),
});

/** What payers have lost on parts that don't count. */
export const sumUncountedLosses = (record: Partial<RecordedAction>): number =>
  sumBy(listLosses(record), ({ counts, minor }) => (counts ? 0 : minor));

/** What outsiders charged by the invoice. A part that does not count is not established. */
export function sumChargedOutside(record: RecordVersion | undefined): number {
  if (record?.settlement !== 'OUTSIDE') return 0;
  const { kind, total, costs, tax, parts } = record;
  const charged = kind === 'SALE' ? (costs?.minor ?? 0) + (tax?.minor ?? 0) - total.minor : total.minor;
  const uncounted = parts.filter((part) => !isCounted(record, part));
  return charged - sumBy(uncounted, (part) => billOf(record, part) + part.subsidy.minor);
}

/** Once all have confirmed and repaid, each member is out of pocket by exactly its share. */
export function checkMemberDebts({ recordId, current, repayments }: RecordedAction): void {
  const debts = listMemberDebts(current, repayments);
  const { paidBy = [], parts = [] } = current?.settlement === 'OUTSIDE' && current.paidBy?.length ? current : {};
  for (const member of members) {
    const sumAs = (side: 'debtorId' | 'creditorId') =>
      sumBy(debts, (debt) => (debt[side] === member ? debt.repaid + debt.givenUp + debt.open + debt.unconfirmed : 0));
    const outlay = paidBy.find(({ enterpriseId }) => enterpriseId === member)?.amount.minor ?? 0;
    const share = sumBy(parts, ({ enterpriseId, amount, tax }) =>
      enterpriseId === member ? amount.minor + tax.minor : 0,
    );
    const paid = outlay + sumAs('debtorId') - sumAs('creditorId');
    requireSame(`The debts of ${member} in ${recordId}`, { paid }, { paid: share });
  }
}
