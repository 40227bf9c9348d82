// Reads the figures of a list that has a row for each action and a column for each member.
import { compact, memoize, once, uniqBy } from 'es-toolkit';
import { writtenFigure } from '../figure';
import { Unanswered } from '../list/report';
import { isTotalWord } from '../list/totals';
import { namesOtherCurrency } from '../units';
import { askEarlyAboutTotal } from './amounts';
import { addUp, FigureCells, findUnit, isAbout, isMeasure, isOwnCurrency } from './figures';
import type { ActionLine, Figures, Line, Part, PastActionsKnown, Table } from './meanings';
import { forSheet } from './subjects';
import { isTick, saysNo, toEqualShares } from './ticks';
import type { MemberColumn } from './unknown-columns';

type Content = 'quantity' | 'amount';

/** A bare "Total" may add up quantities. "Total cost", a currency or another column of quantities rules that out. */
function hasMoneyTotal(table: Table, currency: string): boolean {
  const heading = table.headingFor('total');
  const hasCurrency = (text: string) => isOwnCurrency(writtenFigure(text)?.words ?? '', currency);
  return (
    !isTotalWord(heading) || /\p{Sc}/u.test(heading) || table.has('quantity') || table.hasMostly('total', hasCurrency)
  );
}

/** Returns what the members' cells of a row contain, if their sum proves it. */
function proveContent(values: readonly string[], figures: Figures, hasUnit: boolean, decimals: number) {
  const { quantity, price, priceAlone, amount, total } = figures;
  const sum = addUp(values);
  if (quantity && sum.eq(quantity)) return 'quantity';
  const cost = amount ?? total;
  if (price && cost && isAbout(sum.times(price), cost, decimals, values.length)) return 'quantity';
  const hasNoQuantities = !hasUnit && !price && !priceAlone;
  const isSum = (figure: string) => isAbout(sum, figure, decimals, values.length);
  return amount && hasNoQuantities && compact([amount, (figures.tax ?? figures.taxRate) && total]).some(isSum)
    ? 'amount'
    : undefined;
}

export function memberColumnsReader(table: Table, known: PastActionsKnown, columns: readonly MemberColumn[]) {
  const { currency, decimals, isPreview } = known;
  const figureCells = new FigureCells(table, known);
  const hasUnits = once(() => table.has('unit') || findUnit(table.headingFor('price')));
  const isTotalMoney = hasMoneyTotal(table, currency);

  /** Quantities are proposed for a list with units. A row whose cells add up to its cost gets a question of its own. */
  function askForContent(line: Line, values: readonly string[], { amount, total, price, costs }: Figures): Content {
    const cost = amount ?? (price ? undefined : total);
    const sums = cost ? [addUp([cost]), addUp([cost, costs])] : [];
    const addsUpToCost = sums.some((sum) => isAbout(addUp(values), sum, decimals, values.length));
    const proposed = isPreview && hasUnits() && !addsUpToCost ? 'QUANTITIES' : undefined;
    const code = addsUpToCost ? 'CELLS:SUM' : 'CELLS';
    return line.ask(forSheet(code, table), ['QUANTITIES', 'AMOUNTS'], 'title', proposed) === 'AMOUNTS'
      ? 'amount'
      : 'quantity';
  }
  const contentOfWords = memoize((words: string): Content | undefined => {
    if (!isMeasure(words, currency)) return undefined;
    return isOwnCurrency(words, currency) || namesOtherCurrency(words, currency) ? 'amount' : 'quantity';
  });

  function readTicks(line: Line, ticked: typeof columns): Omit<ActionLine, 'head'> {
    const owners = uniqBy(ticked, ({ owner, index }) => owner?.memberId ?? index);
    const whole = toEqualShares(line, figureCells.readAll(line).figures, owners.length);
    return { whole, parts: owners.map(({ owner }) => ({ ...requireOwner(owner), quantity: '1' })), units: [] };
  }

  function readFigures(line: Line, filled: typeof columns): Omit<ActionLine, 'head'> {
    const { figures, units } = figureCells.readAll(line);
    const cells = filled.flatMap((column) => {
      const figure = figureCells.read(line, column.index);
      return figure ? { ...column, value: figure.value, words: figure.words || column.measure } : [];
    });
    askEarlyAboutTotal(line, figures);
    const values = cells.map(({ value }) => value);
    const proof = isTotalMoney ? { amount: figures.total, ...figures } : figures;
    const findContent = once(
      () => proveContent(values, proof, units.length > 0, decimals) ?? askForContent(line, values, figures),
    );
    const parts = new Map<string | number, Part>();
    for (const { index, owner, value, words } of cells) {
      const content = contentOfWords(words) ?? findContent();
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
    };
  }

  return (line: Line) => {
    const filled = columns.filter(({ index }) => !saysNo(line.text(index)));
    const hasOnlyTicks = filled.length > 0 && filled.every(({ index }) => isTick(line.text(index)));
    return hasOnlyTicks ? readTicks(line, filled) : readFigures(line, filled);
  };
}

function requireOwner(owner: Part | undefined): Part {
  if (!owner) throw new Unanswered({ code: 'MEMBER_COLUMN', values: {} });
  return owner;
}

/** A column "Total" is no cost if it only adds up the members' quantities. */
const withoutSumOfQuantities = (figures: Figures, parts: readonly Part[]): Figures =>
  figures.total && addUp(parts.map(({ quantity }) => quantity)).eq(figures.total)
    ? { ...figures, total: undefined }
    : figures;
