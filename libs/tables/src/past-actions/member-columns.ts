// Reads the figures of a list that has a row for each action and a column for each member.
import { compact, once, uniqBy } from 'es-toolkit';
import { askEarlyAboutTotal } from './amounts';
import { askAboutPair, contentFinder, findPairs } from './cell-contents';
import type { FigureCells } from './figure-cells';
import { addUp, isZero, sumOf } from './figures';
import type { Figures, Line, Part, PastActionsKnown, RowFigures, Table } from './meanings';
import { signedRowReader } from './signed-rows';
import { isTick, saysNo, toEqualShares } from './ticks';
import { requireOwner, type MemberColumn } from './unknown-columns';

const toEqualParts = (columns: readonly MemberColumn[]): Part[] =>
  uniqBy(columns, ({ owner, index }) => owner?.memberId ?? index).map(({ owner }) => ({
    ...requireOwner(owner),
    quantity: '1',
  }));

/**
 * Returns the function that reads a row as the figures of the `whole` action and the members' `parts`. The members'
 * cells can have:
 * - Ticks: each ticked member gets a quantity of 1. `countsShares` says that this is one equal share, and no goods.
 * - Figures with signs from an app, such as 60, -30 and -30 if the first member paid 90 for three.
 * - Quantities or amounts, such as "5 kg" or "12.50".
 * - What a member paid for all, if the person says so (`areOutlays`). All members with a column then share equally.
 * @param columns each has its member as `owner`. While that is unclear, `requireOwner` throws, and the row waits.
 * @param isSigned whether a member's cell in any row has a minus
 */
export function memberColumnsReader(
  table: Table,
  known: PastActionsKnown,
  figureCells: FigureCells,
  columns: readonly MemberColumn[],
  isSigned: boolean,
) {
  const indexes = columns.map(({ index }) => index);
  const { isTotalMoney, contentOfWords, contentOfRow, areOutlays } = contentFinder(table, known, indexes);
  const pairs = findPairs(columns);
  const readSigned = isSigned ? signedRowReader(table, known, figureCells, indexes) : undefined;

  function readTicks(line: Line, ticked: typeof columns): RowFigures {
    const parts = toEqualParts(ticked);
    const whole = toEqualShares(line, figureCells.readAll(line), parts.length, known.decimals);
    line.doubt('SHARED_EQUALLY');
    return { whole, parts, units: [], countsShares: true };
  }

  function readFigures(line: Line, filled: typeof columns): RowFigures {
    const { figures, units, priceUnits } = figureCells.readAll(line);
    const cells = filled.flatMap((column) => {
      const figure = figureCells.read(line, column.index);
      return figure ? { ...column, value: figure.value, words: figure.words || column.measure } : [];
    });
    askEarlyAboutTotal(line, figures);
    const values = cells.map(({ value }) => value);
    const findContent = once(() => contentOfRow(line, values, figures, units.length > 0));
    const sum = addUp(values);
    if (cells.some(({ words }) => words === '%') && sum.minus(100).abs().gt(1))
      throw line.refuse('NOT_100_PERCENT', 'title', { sum: sum.toFixed() });
    const parts = new Map<string | number, Part>();
    for (const { index, owner, value, words } of cells) {
      // A cell is a 'quantity' or an 'amount'. Its own words decide first, as in "5 kg". For a member with two columns,
      // the person is asked next. Otherwise the row's sum decides, or a further question.
      const content = contentOfWords(words) ?? askAboutPair(line, index, pairs.get(index)) ?? findContent();
      const { memberId } = requireOwner(owner);
      if (content === 'amount') figureCells.requireOwnCurrency(line, index, words, '');
      else units.push(words);
      // A member can have one column for its quantity, and one for its amount.
      const key = memberId ?? index;
      if (parts.get(key)?.[content]) throw line.refuse('MEMBER_HAS_TWO_COLUMNS', index);
      parts.set(key, { ...parts.get(key), memberId, [content]: value });
    }
    return {
      whole: isTotalMoney ? figures : withoutSumOfQuantities(figures, [...parts.values()]),
      parts: [...parts.values()],
      units: compact(units),
      priceUnits,
    };
  }

  return (line: Line, payers: readonly Part[]): RowFigures => {
    const filled = columns.filter(({ index }) => !saysNo(line.text(index)));
    const texts = filled.map(({ index }) => line.text(index));
    if (texts.length > 0 && texts.every(isTick)) return readTicks(line, filled);
    // An app shows only zeros if a member paid for itself.
    if (isSigned && texts.every(isZero)) throw line.skip('NO_PART');
    const row = readSigned?.(line, filled, payers) ?? readFigures(line, filled);
    const hasOnlyAmounts = row.parts.length > 0 && row.parts.every(({ quantity }) => !quantity);
    if (isSigned || payers.length > 0 || !hasOnlyAmounts || !areOutlays()) return row;
    const whole = { amount: sumOf(row.parts, 'amount').toFixed(), ...row.whole };
    return { whole, parts: toEqualParts(columns), payers: row.parts, units: [], countsShares: true };
  };
}

/** A column "Total" is no cost if it only adds up the members' quantities. */
const withoutSumOfQuantities = (figures: Figures, parts: readonly Part[]): Figures =>
  figures.total && sumOf(parts, 'quantity').eq(figures.total) ? { ...figures, total: undefined } : figures;
