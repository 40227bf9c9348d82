// What a record gives to a party without a posting: money outside the books, and a share that is billed lower.
import { compact, sumBy, uniq } from 'es-toolkit';
import type { RecordVersion } from '@jointly/domain';
import type { FollowedPosting } from './documents';

/** Each member's outlay or proceeds. */
export const listClaims = ({ kind, parts, paidBy = [] }: RecordVersion): Record<string, number> =>
  Object.fromEntries(
    (kind === 'SALE' ? parts : paidBy).map(({ enterpriseId, amount }) => [enterpriseId, amount.minor]),
  );

/** The members that pay less tax than at the record's average rate. One percentage point is left for rounding. */
function listTaxReliefs({ rows, parts }: RecordVersion): Map<string, number> {
  if (!rows.some(({ taxRate }) => taxRate)) return new Map();
  const rate = sumBy(parts, ({ tax }) => tax.minor) / sumBy(parts, ({ amount }) => amount.minor);
  const relieved = parts.filter(({ amount, tax }) => tax.minor < Math.floor((rate - 0.01) * amount.minor));
  return new Map(relieved.map((part) => [part.enterpriseId, Math.round(rate * part.amount.minor) - part.tax.minor]));
}

export function listUnpostedGains(record: RecordVersion, takerIds: readonly string[]) {
  const { recordId, kind, settlement, parts, paidBy, total, evidence } = record;
  const isPaidDirectly = kind !== 'SALE' && (settlement === 'OUTSIDE' || paidBy?.length);
  const supplierId = isPaidDirectly ? (record.partyMemberId ?? record.supplierId) : undefined;
  const isByOfficers = !record.splitBy || record.isCorrectedByOfficers;
  const claims = settlement === 'OUTSIDE' && isByOfficers ? listClaims(record) : {};
  const taxReliefs = listTaxReliefs(record);

  function findDoubt(partyId: string): FollowedPosting['doubt'] {
    if (claims[partyId] && takerIds.includes(partyId)) return 'REDIRECTED';
    // Mixed goods have no quantity, and often differ in their rates.
    return taxReliefs.has(partyId) && taxReliefs.size <= 2 && parts[0]?.quantity ? 'SINGLED_OUT' : undefined;
  }

  const partyIds = compact([supplierId, ...Object.keys(claims), ...parts.map(({ enterpriseId }) => enterpriseId)]);
  return uniq(partyIds).flatMap((partyId) => {
    const paid = partyId === supplierId ? total.minor : (claims[partyId] ?? 0);
    const granted = parts.find(({ enterpriseId }) => enterpriseId === partyId)?.subsidy.minor ?? 0;
    const gained = paid + granted + (taxReliefs.get(partyId) ?? 0);
    const backing = { hasPaper: Boolean(evidence) && gained === paid, isGrant: gained === granted };
    return gained > 0 ? { id: `${recordId} ${partyId}`, partyId, gained, doubt: findDoubt(partyId), ...backing } : [];
  });
}
