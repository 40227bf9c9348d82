// In a joint action that is recorded afterwards, some members may have paid the supplier for the others. `paidBy` lists
// these payers with their amounts ("outlays"), and `isRepaid` says that they had their money back before the entry. The
// `settlement` is BILLED if the association bills the shares, and OUTSIDE if members settle among themselves.
import { isEqual } from 'es-toolkit';
import {
  allocate,
  Decimal,
  inputRefusal,
  sumAmounts,
  type Currency,
  type EnterpriseId,
  type Refusal,
} from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import { moneyRefusal } from '../../joint-action/amounts';
import { refusal } from './refusals';
import { maxPayers, type RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

type Paid = Pick<RecordStatement, 'paidBy' | 'isRepaid'>;

export const listPayers = (statement: Paid | undefined): EnterpriseId[] =>
  statement?.paidBy?.map(({ enterpriseId }) => enterpriseId) ?? [];

/**
 * Whether two versions have the same payers. Among several, order and amounts count too: they decide who repays whom.
 */
export const hasSamePayers = (before: Paid, after: Paid): boolean =>
  Boolean(before.isRepaid) === Boolean(after.isRepaid) &&
  (listPayers(after).length > 1
    ? isEqual(before.paidBy, after.paidBy)
    : isEqual(listPayers(before), listPayers(after)));

type PayerWeight = { readonly memberId: string; readonly amount: string | number };

export const weighPayers = ({ paidBy = [] }: Paid): PayerWeight[] =>
  paidBy.map(({ enterpriseId, amount }) => ({ memberId: enterpriseId, amount: amount.minor }));

/**
 * Returns the fields for payers that have their money back. The record's total is spread by their weights: 200 with
 * weights of 60 and 40 gives outlays of 120 and 80. Returns no fields if the record can't have these payers.
 */
export function describeRepaid(statement: RecordStatement, payers: readonly PayerWeight[], currency: Currency): Paid {
  const weights = new Map<string, Decimal>();
  for (const { memberId, amount } of payers)
    if (Number(amount) > 0) weights.set(memberId, Decimal.add(weights.get(memberId) ?? 0, amount));
  if (weights.size === 0 || weights.size > maxPayers) return {};
  const shares = [...weights].map(([id, weight]) => ({ id, weight }));
  const outlays = allocate(calculateRecordTotal(statement, currency), shares, { action: 'record', line: 'payers' });
  const paidBy = [...outlays].map(([id, amount]) => ({ enterpriseId: id as EnterpriseId, amount }));
  const repaid = { paidBy: paidBy.filter(({ amount }) => amount.minor > 0), isRepaid: true };
  return payersRefusal({ ...statement, ...repaid }, currency) ? {} : repaid;
}

const statesOnlyDebts = ({ paidBy, settlement, isRepaid, priceAlone, rows }: RecordStatement): boolean =>
  paidBy?.length === 1 && settlement === 'OUTSIDE' && !isRepaid && !priceAlone && !rows.some(({ alone }) => alone);

/** Refuses payers that don't fit the record, or don't add up to its total. Its other figures must be checked first. */
export function payersRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { kind, settlement, grant, paidBy = [] } = statement;
  if (statement.isRepaid && (paidBy.length === 0 || settlement === 'BILLED'))
    return inputRefusal('isRepaid', 'must be left out for a record with bills or without payers');
  if (statement.isDebtOnly && !statesOnlyDebts(statement))
    return inputRefusal('paidBy', 'must be the one member that is owed. Open debts have no bills and no price alone');
  if (paidBy.length === 0) return undefined;
  if (kind === 'SALE') return inputRefusal('paidBy', 'must be left out for a sale');
  if (grant?.minor && settlement === 'OUTSIDE')
    return inputRefusal('settlement', 'must be BILLED if members paid and there is a grant. No member owes the grant');
  const total = calculateRecordTotal(statement, currency);
  const addsUp = sumAmounts(paidBy) === total.minor;
  return outlaysRefusal(statement, currency) ?? (addsUp ? undefined : refusal('PAYERS_DO_NOT_ADD_UP', { total }));
}

function outlaysRefusal(
  { paidBy = [], partyMemberId, isRefunded }: RecordStatement,
  currency: Currency,
): Refusal | undefined {
  const payers = listPayers({ paidBy });
  return findFirstRefusal(paidBy, ({ enterpriseId, amount }, index) => {
    const path = `paidBy.${index}`;
    if (payers.indexOf(enterpriseId) < index)
      return inputRefusal(`${path}.enterpriseId`, 'must name each payer only once. Add up its amounts');
    if (enterpriseId === partyMemberId)
      return inputRefusal(`${path}.enterpriseId`, 'must not be the supplier, which can’t pay itself');
    if (amount.minor === 0 && !isRefunded) return refusal('AMOUNT_NOT_POSITIVE', { field: `${path}.amount` });
    return moneyRefusal({ currency }, amount, `${path}.amount`);
  });
}
