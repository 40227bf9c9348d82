// Finds the members that have a stake in a record. The general own-firm rule looks at accounts, and so would miss a
// record that posts nothing.
import { compact, sumBy, uniq } from 'es-toolkit';
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import { listDebtChanges, type RecordChange } from './billing';
import { calculateRecordShares, type RecordShare } from './shares';

/** The members that have a row, or are the supplier or buyer, before or after the change. */
export const listConcernedMembers = ({ before, after }: Omit<RecordChange, 'currency'>): EnterpriseId[] =>
  uniq(
    compact([before, after]).flatMap(({ rows, partyMemberId }) =>
      compact([...rows.map(({ enterpriseId }) => enterpriseId), partyMemberId]),
    ),
  );

/** Whether the member is the supplier or buyer, has better terms than the others, or gains by a correction alone. */
export function isSingledOut(member: EnterpriseId, change: RecordChange): boolean {
  const isParty = [change.before, change.after].some((statement) => statement?.partyMemberId === member);
  return isParty || hasSpecialAmount(member, change) || gainsByCorrection(member, change);
}

/** Shares of one price differ by up to this many minor units, because goods and costs are rounded separately. */
const rounding = 2;

function hasSpecialAmount(member: EnterpriseId, { after, currency }: RecordChange): boolean {
  const shares = after ? calculateRecordShares(after, currency) : [];
  const own = shares.find(({ enterpriseId }) => enterpriseId === member);
  if (!own) return false;
  if (shares.length === 1) return true;
  const sign = after?.kind === 'SALE' ? 1 : -1;
  const measuredShares = shares.filter(({ quantity }) => Number(quantity) > 0);
  const comparedShares = measuredShares.filter(({ alone }) => alone);
  return (
    isAboveAverage(own, measuredShares, ({ amount }) => sign * amount.minor) ||
    isAboveAverage(own, comparedShares, ({ alone }) => -sign * (alone?.minor ?? 0))
  );
}

/** Whether the share's figure is higher than its quantity would give at the average of all these shares. */
function isAboveAverage(own: RecordShare, shares: readonly RecordShare[], figureOf: (share: RecordShare) => number) {
  if (!shares.includes(own)) return false;
  const totalQuantity = Decimal.sum(...shares.map(({ quantity }) => quantity ?? 0));
  const atAverage = new Decimal(sumBy(shares, figureOf)).times(own.quantity ?? 0).div(totalQuantity);
  return atAverage.plus(rounding).lt(figureOf(own));
}

/** Whether the member would owe less or be owed more, while most members would not. */
function gainsByCorrection(member: EnterpriseId, change: RecordChange): boolean {
  if (!change.before) return false;
  const gains = listDebtChanges(change).filter(({ party, minor }) => party.kind === 'MEMBER' && minor < -rounding);
  const isShared = gains.length > 1 && 2 * gains.length > listConcernedMembers(change).length;
  return !isShared && gains.some(({ party }) => party.id === member);
}
