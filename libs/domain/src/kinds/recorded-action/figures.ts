// Checks that the figures of a joint action that is entered afterwards fit together, so that each member's share can be
// calculated. The `statement` has the totals, and rows for the members. A row states its own `amount`, or shares the
// rest of the total by its quantity. What a member would have paid or earned alone is in its row's `alone`, or follows
// from `priceAlone` for one unit.
import { compact } from 'es-toolkit';
import { Decimal, inputRefusal, money, sumMinor, type Currency, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import { priceTimes } from '../../framework/price';
import { amountRefusal, inMinor, moneyRefusal } from '../../joint-action/amounts';
import { largeQuantityRefusal } from '../../parts/item';
import { payersRefusal } from './payers';
import { refusal } from './refusals';
import type { RecordRow, RecordStatement } from './statement';
import { taxRatesRefusal } from './tax-rates';
import { amountToShare, calculateRecordTotal, sumOwnAmounts, sumRowQuantities } from './totals';

export const recordFiguresRefusal = (statement: RecordStatement, currency: Currency): Refusal | undefined =>
  fieldsOfKindRefusal(statement) ??
  findFirstRefusal(['amount', 'costs', 'tax', 'grant', 'commission', 'priceAlone'] as const, (field) =>
    moneyRefusal({ currency }, statement[field], field),
  ) ??
  findFirstRefusal(
    statement.rows,
    (row, index) =>
      moneyRefusal({ currency }, row.amount, `rows.${index}.amount`) ??
      moneyRefusal({ currency }, row.alone, `rows.${index}.alone`) ??
      quantityRefusal(statement, row, `rows.${index}.quantity`) ??
      repeatedMemberRefusal(statement, row, index),
  ) ??
  sharingRefusal(statement, currency) ??
  totalRefusal(statement, currency) ??
  taxRatesRefusal(statement, currency) ??
  payersRefusal(statement, currency);

function fieldsOfKindRefusal(statement: RecordStatement): Refusal | undefined {
  const { kind, settlement, rows } = statement;
  const refuseUnless = (ownKind: typeof kind, field: string, value: unknown) =>
    value && kind !== ownKind
      ? inputRefusal(field, `must be left out, except for a ${ownKind.toLowerCase()}`)
      : undefined;
  if (statement.commission && (kind !== 'SALE' || settlement !== 'BILLED'))
    return inputRefusal('commission', 'must be left out, except for a billed sale');
  if (statement.isTurnover && (kind === 'PURCHASE' || kind === 'SALE'))
    return inputRefusal('isTurnover', 'must be left out, except for a campaign or a machine');
  return (
    refuseUnless('CAMPAIGN', 'grant', statement.grant) ??
    refuseUnless('MACHINE', 'machineId', statement.machineId) ??
    refuseUnless('PURCHASE', 'purchaseFee', statement.purchaseFee) ??
    refuseUnless('PURCHASE', 'salesTax', kind !== 'MACHINE' && statement.salesTax) ??
    findFirstRefusal(rows, ({ usedAt }, index) => refuseUnless('MACHINE', `rows.${index}.usedAt`, usedAt)) ??
    findFirstRefusal(rows, ({ taxRate }, index) => refuseUnless('PURCHASE', `rows.${index}.taxRate`, taxRate))
  );
}

/** Either all rows have a quantity or none. Only a member that paid for a campaign without a stand has zero. */
function quantityRefusal(statement: RecordStatement, { quantity, amount }: RecordRow, field: string) {
  const { kind, unit = '', priceAlone, rows } = statement;
  if (quantity === undefined) {
    const isNeeded = !amount?.minor || priceAlone !== undefined || rows.some((row) => row.quantity !== undefined);
    return isNeeded ? refusal('ROW_NEEDS_QUANTITY', { field }) : undefined;
  }
  const hasContributed = kind === 'CAMPAIGN' && Boolean(amount?.minor);
  if (quantity === '0' && !hasContributed) return refusal('QUANTITY_NOT_POSITIVE', { field });
  return largeQuantityRefusal({ value: quantity, unit }, field);
}

/** A member's rows must differ in day or rate of tax. Without `priceAlone`, all or none of them must have `alone`. */
function repeatedMemberRefusal({ rows, priceAlone }: RecordStatement, row: RecordRow, index: number) {
  const earlierRows = rows.slice(0, index).filter(({ enterpriseId }) => enterpriseId === row.enterpriseId);
  if (earlierRows.some(({ usedAt, taxRate }) => usedAt === row.usedAt && taxRate === row.taxRate))
    return refusal('MEMBER_IN_TWO_ROWS', { field: `rows.${index}.enterpriseId` });
  const isPartlyCompared = !priceAlone && earlierRows.some(({ alone }) => Boolean(alone) !== Boolean(row.alone));
  return isPartlyCompared ? refusal('ROWS_PARTLY_COMPARED', { field: `rows.${index}.alone` }) : undefined;
}

/**
 * The rows must fit the total. Rows without an amount share the rest, which must not be negative. If all rows have an
 * amount, the total may be lower by a discount of up to a half: rows of 100 fit a total from 50 to 100.
 */
function sharingRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { amount, grant, rows } = statement;
  const hasRowsThatShare = rows.some((row) => !row.amount);
  if (hasRowsThatShare && !amount) return refusal('TOTAL_NEEDED');
  const rest = amountToShare(statement);
  // A total above the rows may hide a forgotten member, and one far below them a missing digit.
  const isDiscount = rest <= 0 && -rest <= sumOwnAmounts(rows) / 2;
  if (hasRowsThatShare ? rest >= 0 : isDiscount) return undefined;
  return refusal('ROWS_DO_NOT_ADD_UP', { sum: money(sumOwnAmounts(rows) + (grant?.minor ?? 0), currency) });
}

function totalRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { kind, costs, commission, tax, priceAlone, rows } = statement;
  const total = calculateRecordTotal(statement, currency);
  if (kind === 'SALE' && sumMinor(compact([costs, commission, tax])) > total.minor) return refusal('COSTS_ABOVE_SALE');
  const alone = priceAlone && inMinor(priceTimes(priceAlone, sumRowQuantities(rows)), currency);
  const aloneInRows = Decimal.sum(...rows.map((row) => row.alone?.minor ?? 0));
  return (
    amountRefusal(new Decimal(total.minor), 'amount') ??
    amountRefusal(aloneInRows, 'rows') ??
    (alone && amountRefusal(alone, 'priceAlone'))
  );
}
