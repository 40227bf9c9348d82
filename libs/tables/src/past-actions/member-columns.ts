// Reads the figures of a list that has a row for each action and a column for each member.
import { compact, once } from 'es-toolkit';
import { columnName } from '../choices';
import { Unanswered, unlessUnanswered } from '../list/report';
import { namesOtherCurrency } from '../units';
import { headingSplitter } from './columns';
import { addUp, FigureCells, findUnit, isAbout, isBlank, isMeasure, isOwnCurrency } from './figures';
import type { ActionLine, Figures, Line, Part, PastActionsKnown, Table } from './meanings';
import { memberReader } from './names';

type Content = 'quantity' | 'amount';

/** Lists the filled columns of participants. A column has no `owner` while the question about its name is open. */
function listMemberColumns(table: Table, known: PastActionsKnown) {
  const readMember = memberReader(known, table.report);
  const split = headingSplitter(table, known);
  return (table.columns.share ?? []).flatMap((index) => {
    if (table.cells(index).every((cell) => isBlank(`${cell}`))) return [];
    const { name, measure } = split(index);
    const owner = unlessUnanswered(() => readMember(name, columnName(index)));
    return owner === 'IGNORE' ? [] : { index, measure, owner };
  });
}

/** Returns what the members' cells of a row contain, if their sum proves it. */
function proveContent(values: readonly string[], figures: Figures, hasUnit: boolean, decimals: number) {
  const { quantity, price, priceAlone, amount, total } = figures;
  const sum = addUp(values);
  if (quantity && sum.eq(quantity)) return 'quantity';
  const cost = amount ?? total;
  if (price && cost && isAbout(sum.times(price), cost, decimals, values.length)) return 'quantity';
  const hasNoQuantities = !hasUnit && !price && !priceAlone;
  return amount && hasNoQuantities && isAbout(sum, amount, decimals, values.length) ? 'amount' : undefined;
}

export function memberColumnsReader(table: Table, known: PastActionsKnown) {
  const { currency, decimals, isPreview } = known;
  const figureCells = new FigureCells(table, known);
  const columns = listMemberColumns(table, known);
  const hasUnits = once(() => table.has('unit') || findUnit(table.headingOf(table.columns.price?.[0] ?? -1)));

  /** Quantities are proposed for a list with units. A row whose cells add up to its cost gets a question of its own. */
  function askForContent(line: Line, values: readonly string[], { amount, total, price, costs }: Figures): Content {
    const cost = amount ?? (price ? undefined : total);
    const sums = cost ? [addUp([cost]), addUp([cost, costs])] : [];
    const addsUpToCost = sums.some((sum) => isAbout(addUp(values), sum, decimals, values.length));
    const proposed = isPreview && hasUnits() && !addsUpToCost ? 'QUANTITIES' : undefined;
    const code = addsUpToCost ? 'CELLS:SUM' : 'CELLS';
    return line.ask(code, ['QUANTITIES', 'AMOUNTS'], 'title', proposed) === 'AMOUNTS' ? 'amount' : 'quantity';
  }
  const contentOfWords = (words: string): Content =>
    isOwnCurrency(words, currency) || namesOtherCurrency(words, currency) ? 'amount' : 'quantity';

  return (line: Line): Omit<ActionLine, 'head'> => {
    const { figures, units } = figureCells.readAll(line);
    const cells = columns.flatMap((column) => {
      const figure = figureCells.read(line, column.index);
      return figure ? { ...column, value: figure.value, words: figure.words || column.measure } : [];
    });
    const values = cells.map(({ value }) => value);
    const findContent = once(
      () => proveContent(values, figures, units.length > 0, decimals) ?? askForContent(line, values, figures),
    );
    const parts = new Map<string | number, Part>();
    for (const { index, owner, value, words } of cells) {
      const content = isMeasure(words, currency) ? contentOfWords(words) : findContent();
      if (!owner) throw new Unanswered({ code: 'MEMBER_COLUMN', values: {} });
      if (content === 'amount') figureCells.requireOwnCurrency(line, index, words, '');
      else units.push(words);
      // A member can have one column for its quantity, and one for its amount.
      const key = owner.memberId ?? index;
      if (parts.get(key)?.[content]) throw line.refuse('MEMBER_HAS_TWO_COLUMNS', index);
      parts.set(key, { ...parts.get(key), ...owner, [content]: value });
    }
    return {
      whole: withoutSumOfQuantities(figures, [...parts.values()]),
      parts: [...parts.values()],
      units: compact(units),
    };
  };
}

/** A column "Total" is no cost if it only adds up the members' quantities. */
const withoutSumOfQuantities = (figures: Figures, parts: readonly Part[]): Figures =>
  figures.total && addUp(parts.map(({ quantity }) => quantity)).eq(figures.total)
    ? { ...figures, total: undefined }
    : figures;
