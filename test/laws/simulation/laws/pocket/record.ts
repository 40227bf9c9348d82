// A record that is settled outside these books has no postings. Its statement takes their place in law 1.
import { sumBy } from 'es-toolkit';
import { listMemberDebts, type RecordedAction, type RecordPart, type RecordVersion } from '@jointly/domain';
import { isCounted } from '../../deeds/records';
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

/** What was given up of the member's debts for parts that count (`unpaid`), and of its claims (`borne`). */
export function sumGivenUp({ current, repayments }: Partial<RecordedAction>, member: string) {
  const counts = (id: string) => current?.parts.some((part) => part.enterpriseId === id && isCounted(current, part));
  const debts = listMemberDebts(current, repayments).filter(({ debtorId }) => counts(debtorId));
  const sumAs = (side: 'debtorId' | 'creditorId') =>
    sumBy(debts, (debt) => (debt[side] === member ? Math.min(debt.givenUp, debt.share) : 0));
  return { unpaid: sumAs('debtorId'), borne: sumAs('creditorId') };
}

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
