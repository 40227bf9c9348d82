// Members can pay the supplier for the others. What such a payer paid is its outlay.
import { isEqual, sumBy } from 'es-toolkit';
import { inputRefusal, type Currency, type EnterpriseId, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import { moneyRefusal } from '../../joint-action/amounts';
import { refusal } from './refusals';
import type { RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

type Paid = Pick<RecordStatement, 'paidBy'>;

export const listPayers = (statement: Paid | undefined): EnterpriseId[] =>
  statement?.paidBy?.map(({ enterpriseId }) => enterpriseId) ?? [];

/** Among several payers, their order and amounts decide who is repaid by whom. */
export const hasSamePayers = (before: Paid, after: Paid): boolean =>
  listPayers(after).length > 1 ? isEqual(before.paidBy, after.paidBy) : isEqual(listPayers(before), listPayers(after));

/** The other figures of the statement must be valid. */
export function payersRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { kind, settlement, grant, paidBy = [] } = statement;
  if (paidBy.length === 0) return undefined;
  if (kind === 'SALE') return inputRefusal('paidBy', 'must be left out for a sale');
  if (grant?.minor && settlement === 'OUTSIDE')
    return inputRefusal('settlement', 'must be BILLED if members paid and there is a grant. No member owes the grant');
  const total = calculateRecordTotal(statement, currency);
  const addsUp = sumBy(paidBy, ({ amount }) => amount.minor) === total.minor;
  return outlaysRefusal(statement, currency) ?? (addsUp ? undefined : refusal('PAYERS_DO_NOT_ADD_UP', { total }));
}

function outlaysRefusal({ paidBy = [], partyMemberId }: RecordStatement, currency: Currency): Refusal | undefined {
  const payers = listPayers({ paidBy });
  return findFirstRefusal(paidBy, ({ enterpriseId, amount }, index) => {
    const path = `paidBy.${index}`;
    if (payers.indexOf(enterpriseId) < index)
      return inputRefusal(`${path}.enterpriseId`, 'must name each payer only once. Add up its amounts');
    if (enterpriseId === partyMemberId)
      return inputRefusal(`${path}.enterpriseId`, 'must not be the supplier, which can’t pay itself');
    if (amount.minor === 0) return refusal('AMOUNT_NOT_POSITIVE', { field: `${path}.amount` });
    return moneyRefusal({ currency }, amount, `${path}.amount`);
  });
}
