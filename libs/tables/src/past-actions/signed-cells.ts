// Reads members' cells with a minus, as apps for shared expenses write them. The cost shows what they mean. Suppose
// that Alder paid 90, and three members share equally:
//   60, -30, -30 add up to zero, so each cell is what the member paid, less its share.
//   30, -30, -30 add up to the cost without their signs, so each cell is a share, and the payer's has no minus.
// `line.ask` throws until the person has answered, and the list is then read again. `report.count` only tallies a
// passed or failed check for the report.
import { Decimal } from 'decimal.js';
import { once, partition, sumBy } from 'es-toolkit';
import { numberReader } from '../list/sums';
import { hasMinus, isSumOfShares, isZero, sumOf } from './figures';
import type { ActionLine, Line, Part, Table } from './meanings';
import { mentions } from './words';

export interface SignedCell extends Part {
  readonly isNegative: boolean;
}

/**
 * Whether the list seems to give the payer the minus, as in -60, 30, 30. Usually one member pays for several, so the
 * payer has the rarer sign. Each row with a cost votes 1 if the minus is rarer, and -1 if it is more frequent.
 */
function seemsReversed({ lines }: Table, indexes: readonly number[]): boolean {
  const vote = (line: Line) => {
    const figures = indexes.map((index) => line.text(index)).filter((text) => !isZero(text));
    const [minus, plus] = partition(figures, hasMinus);
    const hasCost = line.text('amount') || line.text('total');
    return hasCost ? Math.sign(plus.length - minus.length) : 0;
  };
  return sumBy(lines, vote) > 0;
}

/**
 * Counts the rows that add up to zero, less those that add up to their cost without the signs. Above zero, the list has
 * balances. Below zero, it has shares.
 */
export function countBalancedRows(table: Table, decimals: number): number {
  const indexes = table.columnsFor('share');
  const read = numberReader(table, indexes, decimals);
  const isEqual = (left: number, right: number) => Number(Math.abs(left - right) < 10 ** -decimals / 2);
  return sumBy(table.lines, (line) => {
    const figures = indexes.map((index) => read(line.cell(index)));
    const cost = read(line.cell('total') || line.cell('amount'));
    if (!cost || !figures.some((figure) => figure < 0)) return 0;
    return isEqual(sumBy(figures, Number), 0) - isEqual(sumBy(figures, Math.abs), cost);
  });
}

/**
 * An export may lack the columns of people who have left. Their balance is what the row needs to reach zero: 60 and -30
 * get a further -30 without a member.
 */
export function withMissingPeople(line: Line, cells: readonly SignedCell[], decimals: number): readonly SignedCell[] {
  const [minus, plus] = partition(cells, ({ isNegative }) => isNegative);
  const gap = sumOf(minus, 'amount').minus(sumOf(plus, 'amount'));
  if (isSumOfShares(gap, 0, decimals, cells.length)) return cells;
  line.table.report.count('ZERO_SUM', false);
  if (line.ask('MISSING_PEOPLE', ['YES', 'NO'], 'title') === 'NO') throw line.refuse('SIGNS_UNFIT');
  return [...cells, { memberId: undefined, amount: gap.abs().toFixed(), isNegative: gap.isNegative() }];
}

/**
 * The payers' own shares are the `rest`, which the others leave of the cost. With a cost of 90 and balances of 60, -30
 * and -30, the payer bears 30 and has paid 90. The list does not say how several payers share the rest.
 */
function readBalances(line: Line, creditors: readonly Part[], debtors: readonly Part[], rest: Decimal) {
  if (creditors.length > 1 && rest.gt(0)) {
    if (line.ask('OWN_SHARE', ['EQUAL', 'LEAVE_OUT'], 'title') !== 'EQUAL') throw line.skip('OWN_SHARE_UNKNOWN');
    line.doubt('OWN_SHARE_UNKNOWN');
  }
  const share = rest.div(creditors.length);
  const ownParts = share.gt(0) ? creditors.map(({ memberId }) => ({ memberId, amount: share.toFixed() })) : [];
  const payers = creditors.map(({ memberId, amount = 0 }) => ({ memberId, amount: share.plus(amount).toFixed() }));
  if (!line.asked.has('MISSING_PEOPLE')) line.table.report.count('ZERO_SUM', true);
  return { parts: [...ownParts, ...debtors], payers, hasDerivedShare: true };
}

/** If a row names one payer, nobody else can be owed money. So no other balance has the sign of the payer's. */
function contradictsPayer(line: Line, [payer, secondPayer]: readonly Part[], sides: readonly Part[][]): boolean {
  if (!line.table.columns.payer || !payer?.memberId || secondPayer) return false;
  return !sides.some((side) => side.every(({ memberId }) => memberId === payer.memberId));
}

/** Returns the function that reads a row's shares and payers. It gives undefined if neither reading fits the cost. */
export function signedCellsReader(table: Table, indexes: readonly number[], decimals: number) {
  // Below "Alder owes", a debt has no minus.
  const mayPayerHaveMinus = once(() => seemsReversed(table, indexes) || mentions(table.headingFor('share'), 'share'));
  return (
    line: Line,
    cells: readonly SignedCell[],
    cost: string,
    namedPayers: readonly Part[],
  ): Pick<ActionLine, 'parts' | 'payers' | 'hasDerivedShare'> | undefined => {
    const fits = (sum: Decimal, figure: Decimal.Value) => isSumOfShares(sum, figure, decimals, cells.length);
    const [minus, plus] = partition(cells, ({ isNegative }) => isNegative);
    const balance = sumOf(plus, 'amount').minus(sumOf(minus, 'amount'));
    const sum = sumOf(cells, 'amount');
    // Both readings can fit within a cent. The closer one counts.
    const areBalances = plus.length > 0 && fits(balance, 0) && balance.abs().lte(sum.minus(cost).abs());
    if (!areBalances) return fits(sum, cost) ? { parts: cells, payers: plus.length === 1 ? plus : [] } : undefined;

    if (contradictsPayer(line, namedPayers, [minus, plus])) return undefined;
    // The cell of a single named payer shows which sign a payer has. Otherwise it is the plus, or the person says.
    const payer = namedPayers.length === 1 && cells.find(({ memberId }) => memberId === namedPayers[0]?.memberId);
    const hasPayerMinus = payer
      ? payer.isNegative
      : mayPayerHaveMinus() && line.ask('PAYER_SIGN', ['PLUS', 'MINUS'], 'title') === 'MINUS';
    const [creditors, debtors] = hasPayerMinus ? [minus, plus] : [plus, minus];
    // A payer that is owed the whole cost has no share, even if the others' shares were rounded.
    const isOwedAll = sumOf(creditors, 'amount').eq(cost);
    const rest = isOwedAll ? new Decimal(0) : Decimal.sub(cost, sumOf(debtors, 'amount'));
    return rest.isNegative() ? undefined : readBalances(line, creditors, debtors, rest);
  };
}
