// Checks that the figures of a statement fit together, so that each member's share can be calculated.
import { Decimal, inputRefusal, money, type Currency, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import { priceTimes } from '../../framework/price';
import { amountRefusal, inMinor, moneyRefusal } from '../../joint-action/amounts';
import { largeQuantityRefusal } from '../../parts/item';
import { refusal } from './refusals';
import { amountToShare, calculateRecordTotal, sumOwnAmounts, sumRowQuantities } from './shares';
import type { RecordRow, RecordStatement } from './statement';

export const recordFiguresRefusal = (statement: RecordStatement, currency: Currency): Refusal | undefined =>
  fieldsOfKindRefusal(statement) ??
  findFirstRefusal(['amount', 'costs', 'tax', 'grant', 'priceAlone'] as const, (field) =>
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
  totalRefusal(statement, currency);

function fieldsOfKindRefusal({ kind, tax, grant, machineId, rows }: RecordStatement): Refusal | undefined {
  if (tax && kind === 'SALE') return inputRefusal('tax', 'must be left out for a sale');
  if (grant && kind !== 'CAMPAIGN') return inputRefusal('grant', 'must be left out, except for a campaign');
  if (kind === 'MACHINE') return undefined;
  if (machineId) return inputRefusal('machineId', 'must be left out, except for a machine');
  const index = rows.findIndex(({ usedAt }) => usedAt);
  return index < 0 ? undefined : inputRefusal(`rows.${index}.usedAt`, 'must be left out, except for a machine');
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

function repeatedMemberRefusal({ rows, priceAlone }: RecordStatement, row: RecordRow, index: number) {
  const earlierRows = rows.slice(0, index).filter(({ enterpriseId }) => enterpriseId === row.enterpriseId);
  if (earlierRows.some(({ usedAt }) => usedAt === row.usedAt))
    return refusal('MEMBER_IN_TWO_ROWS', { field: `rows.${index}.enterpriseId` });
  const isPartlyCompared = !priceAlone && earlierRows.some(({ alone }) => Boolean(alone) !== Boolean(row.alone));
  return isPartlyCompared ? refusal('ROWS_PARTLY_COMPARED', { field: `rows.${index}.alone` }) : undefined;
}

function sharingRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { amount, grant, rows } = statement;
  const hasRowsThatShare = rows.some((row) => !row.amount);
  if (hasRowsThatShare && !amount) return refusal('TOTAL_NEEDED');
  const rest = amountToShare(statement);
  if (hasRowsThatShare ? rest >= 0 : rest === 0) return undefined;
  return refusal('ROWS_DO_NOT_ADD_UP', { sum: money(sumOwnAmounts(rows) + (grant?.minor ?? 0), currency) });
}

function totalRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  const { kind, costs, priceAlone, rows } = statement;
  const total = calculateRecordTotal(statement, currency);
  if (kind === 'SALE' && costs && costs.minor > total.minor) return refusal('COSTS_ABOVE_SALE');
  const alone = priceAlone && inMinor(priceTimes(priceAlone, sumRowQuantities(rows)), currency);
  const aloneInRows = Decimal.sum(...rows.map((row) => row.alone?.minor ?? 0));
  return (
    amountRefusal(new Decimal(total.minor), 'amount') ??
    amountRefusal(aloneInRows, 'rows') ??
    (alone && amountRefusal(alone, 'priceAlone'))
  );
}
