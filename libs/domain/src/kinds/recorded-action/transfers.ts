// Calculates the association's own part in a joint action that was recorded afterwards and billed: its fee, the tax
// that it owes or gets back, and its turnover. These amounts are booked as transfers between its ledger accounts.
import { sumBy } from 'es-toolkit';
import { money, type Currency } from '@jointly/kernel';
import { calculateRecordShares, getBillingTerms } from './shares';
import type { RecordChange, RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

/** The last two are the turnover of a campaign and of a machine. */
export const transferPurposes = ['FEE', 'TAX', 'RECOVERED_TAX', 'CAMPAIGN', 'MACHINE'] as const;

type OwnShare = Partial<Record<(typeof transferPurposes)[number], number>>;

/** The amounts are in minor units. */
export function calculateOwnShare(statement: RecordStatement | undefined, currency: Currency): OwnShare {
  if (statement?.settlement !== 'BILLED') return {};
  const shares = calculateRecordShares(statement, currency);
  const statedTax = statement.tax?.minor ?? 0;
  const isRegistered = getBillingTerms(statement).salesTax !== undefined;
  const taxes = isRegistered && { TAX: sumBy(shares, ({ tax }) => tax.minor), RECOVERED_TAX: statedTax };
  const turnover = calculateRecordTotal(statement, currency).minor - (isRegistered ? statedTax : 0);
  if (statement.isTurnover) return { [statement.kind]: turnover, ...taxes };
  const fee = sumBy(shares, (share) => share.fee?.minor ?? 0);
  return statement.kind === 'SALE' ? { FEE: fee, TAX: statedTax } : { FEE: fee, ...taxes };
}

/**
 * Lists what a new version changes on each day. A fee that rises from 5 to 7 gives 2. If the day is corrected too, it
 * gives -5 on the old day and 7 on the new one.
 */
export function listTransferChanges({ before, after, currency }: RecordChange) {
  const days = new Set([after, before].flatMap((version) => version?.happenedAt ?? []));
  return [...days].flatMap((datedAt) => {
    const shareOnDay = (version?: RecordStatement) =>
      version?.happenedAt === datedAt ? calculateOwnShare(version, currency) : {};
    const oldShare = shareOnDay(before);
    const newShare = shareOnDay(after);
    return transferPurposes.flatMap((purpose) => {
      const minor = (newShare[purpose] ?? 0) - (oldShare[purpose] ?? 0);
      return minor === 0 ? [] : { purpose, amount: money(minor, currency), datedAt };
    });
  });
}
