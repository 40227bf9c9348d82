// Finds the members that the correction of a recorded action favours at the cost of others ("takers"), for the
// auditor's review. A member's "position" is its outlay or proceeds, less the share that it owes. Amounts are in minor
// units.
// If A paid 300 for A, B and C in equal shares, their positions are 200, -100 and -100. If a correction moves 50 of B's
// share to C, then B has gained 50, and is a taker.
import { mapValues } from 'es-toolkit';
import { calculateRecordShares, listPayers, type RecordVersion } from '@jointly/domain';
import type { Claims } from './documents';
import { usualReduction } from './judge';
import { listClaims } from './unposted';

/** What each member owes to the association or to the members that paid, with tax. */
function listOwedShares(record: RecordVersion): Record<string, number> {
  const hasCreditor = record.settlement === 'BILLED' || (listPayers(record).length > 0 && !record.isRepaid);
  if (record.kind === 'SALE' || !hasCreditor) return {};
  // Billing alone must move no position, so the association's fee and its own rate of tax are left out.
  const shares = calculateRecordShares({ ...record, settlement: 'OUTSIDE' }, record.total.currency);
  return Object.fromEntries(shares.map(({ enterpriseId, amount, tax }) => [enterpriseId, amount.minor + tax.minor]));
}

/**
 * Computes the positions after a new version of a record. `gained` is the rise from a member's worst position, and
 * `unposted` is the part of that rise that began while the record was not billed.
 * @param earlier the result for the previous version. Without it, nobody has gained.
 * @param record undefined if the record is withdrawn
 */
export function movePositions(earlier: Claims | undefined, record: RecordVersion | undefined) {
  const claims = record ? listClaims(record) : {};
  const shares = record ? listOwedShares(record) : {};
  let hasLoser = earlier?.hasLoser ?? false;
  const positions = mapValues({ ...earlier?.positions, ...claims, ...shares }, (_value, id) => {
    const before = earlier?.positions[id] ?? { minor: 0, gained: 0, unposted: 0 };
    const minor = (claims[id] ?? 0) - (shares[id] ?? 0);
    const change = earlier ? minor - before.minor : 0;
    hasLoser ||= change < 0;
    const gained = Math.max(0, before.gained + change);
    const unposted = Math.max(0, before.unposted + (earlier?.isBilled ? 0 : change));
    return { minor, gained, unposted: Math.min(gained, unposted) };
  });
  // A gain of up to a tenth of the member's share is a usual correction.
  const takerIds = Object.entries(positions).flatMap(([id, { gained }]) =>
    hasLoser && gained > usualReduction * (shares[id] ?? 0) ? id : [],
  );
  const isBilled = record?.settlement === 'BILLED';
  // If a member objected and is now billed, the payers get through the books what it had refused to owe them.
  if (isBilled && earlier?.objectorIds.some((id) => shares[id])) takerIds.push(...listPayers(record));
  // A payer would get again what the books have paid to the supplier.
  if (earlier?.wasSupplierPaid) takerIds.push(...listPayers(record));
  return { positions, hasLoser, takerIds, isBilled };
}
