// Lists what a recorded action gives to a party without a posting, so that the auditor's review can show it for
// officers' firms. That is money outside the books, a grant, a lower rate of tax, or a share that a correction has
// lowered. Amounts are in minor units.
import { compact, sumBy, uniq } from 'es-toolkit';
import type { RecordVersion } from '@jointly/domain';
import { indexBy, sumAmounts } from '@jointly/kernel';
import type { Claims, FollowedPosting } from './documents';

/** Each member's outlay or proceeds. An outlay that was repaid before its entry is no claim. */
export const listClaims = ({ kind, parts, paidBy = [], isRepaid }: RecordVersion): Record<string, number> =>
  isRepaid
    ? {}
    : Object.fromEntries(
        (kind === 'SALE' ? parts : paidBy).map(({ enterpriseId, amount }) => [enterpriseId, amount.minor]),
      );

/**
 * How much less tax each member pays than at the record's average rate. If two shares of 100 bear 20 and 0 of tax, the
 * average is 10 %, and the second has a relief of 10. One percentage point is left for rounding.
 */
function listTaxReliefs({ rows, parts }: RecordVersion): Map<string, number> {
  if (!rows.some(({ taxRate }) => taxRate)) return new Map();
  const rate = sumBy(parts, ({ tax }) => tax.minor) / sumAmounts(parts);
  const relieved = parts.filter(({ amount, tax }) => tax.minor < Math.floor((rate - 0.01) * amount.minor));
  return new Map(relieved.map((part) => [part.enterpriseId, Math.round(rate * part.amount.minor) - part.tax.minor]));
}

/** Adds up for each party what one version gives it: a direct payment or claim, a grant, and a relief from tax. */
function listStatedGains(record: RecordVersion) {
  const { kind, settlement, parts, paidBy, total, evidence = record.receipt } = record;
  const isPaidDirectly = kind !== 'SALE' && (settlement === 'OUTSIDE' || paidBy?.length);
  const supplierId = isPaidDirectly ? (record.partyMemberId ?? record.supplierId) : undefined;
  const claims = settlement === 'OUTSIDE' ? listClaims(record) : {};
  const taxReliefs = listTaxReliefs(record);
  // A relief for only one or two members is doubtful. Mixed goods are exempt: they have no quantity, and rates differ.
  const isReliefRare = taxReliefs.size <= 2 && Boolean(parts[0]?.quantity);
  const partyIds = compact([supplierId, ...Object.keys(claims), ...parts.map(({ enterpriseId }) => enterpriseId)]);
  return uniq(partyIds).map((partyId) => {
    const paid = partyId === supplierId ? total.minor : (claims[partyId] ?? 0);
    const granted = parts.find(({ enterpriseId }) => enterpriseId === partyId)?.subsidy.minor ?? 0;
    const gained = paid + granted + (taxReliefs.get(partyId) ?? 0);
    const doubt: FollowedPosting['doubt'] = isReliefRare && taxReliefs.has(partyId) ? 'SINGLED_OUT' : undefined;
    return { partyId, gained, doubt, hasPaper: Boolean(evidence) && gained === paid, isGrant: gained === granted };
  });
}

/**
 * Adds what corrections gave to what the record itself states. `positions[id].unposted` is what a member gained by
 * corrections outside the books, such as 50 if its share fell from 100 to 50. `takerIds` are the members that gained at
 * the cost of others. `isBilled` says whether the record is billed through the books.
 * @param record undefined if the record is withdrawn
 */
export function listUnpostedGains(record: RecordVersion | undefined, { positions, takerIds, isBilled }: Claims) {
  const stated = indexBy(record ? listStatedGains(record) : [], 'partyId');
  const claims = record ? listClaims(record) : {};
  return uniq([...stated.keys(), ...Object.keys(positions)]).flatMap((partyId) => {
    const gain = stated.get(partyId) ?? { partyId, gained: 0, hasPaper: false };
    // What corrections gave the member. Its outlay or proceeds are deducted, since they are listed in full already.
    const gainByCorrections = Math.max(0, (positions[partyId]?.unposted ?? 0) - (claims[partyId] ?? 0));
    const wholeGain =
      gainByCorrections > 0
        ? { ...gain, gained: gain.gained + gainByCorrections, hasPaper: false, isGrant: false }
        : gain;
    if (wholeGain.gained <= 0) return [];
    const isAtCostOfOthers = takerIds.includes(partyId) && (gainByCorrections > 0 || !isBilled);
    return isAtCostOfOthers ? { ...wholeGain, doubt: 'REDIRECTED' as const } : wholeGain;
  });
}
