// A record that is settled outside these books has no postings. Its statement takes their place in law 1.
import { sumBy } from 'es-toolkit';
import type { RecordPart, RecordVersion } from '@jointly/domain';

export const isObjected = ({ answer }: RecordPart): boolean => answer === 'OBJECTED';

/** What the member pays, with tax. Proceeds count below zero. */
export const billOf = ({ kind }: RecordVersion, { amount, tax }: RecordPart): number =>
  kind === 'SALE' ? -amount.minor : amount.minor + tax.minor;

export function sumPaidOutside(record: RecordVersion | undefined, member: string): number {
  if (record?.settlement !== 'OUTSIDE') return 0;
  const parts = record.parts.filter((part) => part.enterpriseId === member && !isObjected(part));
  return sumBy(parts, (part) => billOf(record, part));
}

/** What outsiders charged by the invoice. The part of a member that objects is not established. */
export function sumChargedOutside(record: RecordVersion | undefined): number {
  if (record?.settlement !== 'OUTSIDE') return 0;
  const { kind, total, costs, tax, parts } = record;
  const charged = kind === 'SALE' ? (costs?.minor ?? 0) + (tax?.minor ?? 0) - total.minor : total.minor;
  return charged - sumBy(parts.filter(isObjected), (part) => billOf(record, part) + part.subsidy.minor);
}
