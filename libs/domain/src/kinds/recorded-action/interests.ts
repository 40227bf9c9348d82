// Finds the members that have a stake in a record, which is a joint action that was entered afterwards. If an officer's
// firm has one, somebody impartial may have to approve. The general rule on officers' own firms looks at accounts, and
// so would miss a record that posts nothing.
import { compact, isEqual, sumBy, uniq } from 'es-toolkit';
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import { listDebtChanges } from './billing';
import { listPayers } from './payers';
import { calculateRecordShares, type RecordShare } from './shares';
import type { RecordChange, RecordRow, RecordStatement } from './statement';

/** The members that have a row, paid, or are the supplier or buyer, before or after the change. */
export const listConcernedMembers = ({ before, after }: Omit<RecordChange, 'currency'>): EnterpriseId[] =>
  uniq(
    compact([before, after]).flatMap(({ rows, paidBy = [], partyMemberId }) =>
      compact([...[...rows, ...paidBy].map(({ enterpriseId }) => enterpriseId), partyMemberId]),
    ),
  );

/**
 * Whether the member is the supplier or buyer, is credited as a payer, has better terms than the others, or gains by a
 * correction alone.
 */
export function isSingledOut(member: EnterpriseId, change: RecordChange): boolean {
  const versions = compact([change.before, change.after]);
  const isParty = versions.some(({ partyMemberId }) => partyMemberId === member);
  const isCredited = versions.some(
    (version) => version.settlement === 'BILLED' && listPayers(version).includes(member),
  );
  return isParty || isCredited || hasSpecialAmount(member, change) || gainsByCorrection(member, change);
}

/** Shares of one price differ by up to this many minor units, since goods, costs and fee are rounded separately. */
const roundingOf = ({ fee }: RecordShare): number => (fee ? 3 : 2);

const typedFigures = ['amount', 'alone', 'taxRate'] as const;

/**
 * Whether the member is the only one, has a figure that others lack, or does better for each unit than the average. In
 * a purchase, that is a lower cost, or a higher price for buying `alone`, which raises its saving. In a sale, it is the
 * reverse. `sign` turns each figure so that higher is better for the member.
 */
function hasSpecialAmount(member: EnterpriseId, { after, currency }: RecordChange): boolean {
  const shares = after ? calculateRecordShares(after, currency) : [];
  const own = shares.find(({ enterpriseId }) => enterpriseId === member);
  if (!after || !own) return false;
  if (shares.length === 1 || typedFigures.some((figure) => hasOwnFigure(member, after, figure))) return true;
  const sign = after.kind === 'SALE' ? 1 : -1;
  const measuredShares = shares.filter((share) => sizeOf(share).gt(0));
  const comparedShares = measuredShares.filter(({ alone }) => alone);
  return (
    isAboveAverage(own, measuredShares, ({ amount }) => sign * amount.minor) ||
    (own.alone !== undefined && isAboveAverage(own, comparedShares, ({ alone }) => -sign * (alone?.minor ?? 0)))
  );
}

const rowsOf = (member: EnterpriseId, { rows }: RecordStatement) => rows.filter((row) => row.enterpriseId === member);

/** Whether this figure was typed for the member, while it is calculated or missing for others who took something. */
const hasOwnFigure = (member: EnterpriseId, statement: RecordStatement, figure: keyof RecordRow): boolean =>
  rowsOf(member, statement).some((row) => row[figure]) &&
  statement.rows.some((row) => !row[figure] && row.quantity !== '0');

/** Mixed goods have no quantity, and are measured by their value. */
const sizeOf = ({ quantity, amount }: RecordShare): Decimal => new Decimal(quantity ?? amount.minor);

/** Whether the share's figure is higher than its size would give at the average of these shares. */
function isAboveAverage(own: RecordShare, shares: readonly RecordShare[], figureOf: (share: RecordShare) => number) {
  if (shares.length === 0) return false;
  const atAverage = sizeOf(own)
    .times(sumBy(shares, figureOf))
    .div(Decimal.sum(...shares.map(sizeOf)));
  return atAverage.plus(roundingOf(own)).lt(figureOf(own));
}

/** At least this many members must share a gain. Two could be just the firms of the proposer and the approver. */
const leastSharing = 3;

/** Whether the member would owe less or be owed more, unless all members gain and its own rows stay as they are. */
function gainsByCorrection(member: EnterpriseId, change: RecordChange): boolean {
  const { before, after, currency } = change;
  if (!before) return false;
  const gains = listDebtChanges(change).filter(
    ({ party, minor, isOutlay }) => party.kind === 'MEMBER' && !isOutlay && minor < 0,
  );
  if (!gains.some(({ party }) => party.id === member)) return false;
  const changesOwnRows = after && !isEqual(rowsOf(member, before), rowsOf(member, after));
  if (changesOwnRows) return true;
  const gainingIds = new Set(gains.map(({ party }) => party.id));
  const shares = calculateRecordShares(before, currency).filter(({ amount }) => amount.minor > 0);
  const doAllGain = shares.every(({ enterpriseId }) => gainingIds.has(enterpriseId));
  return !doAllGain || gains.length < leastSharing;
}
