// In a member's row, a figure can be that member's own or that of the whole action. This file tells them apart.
// If the rows of Alder and Birch both have a freight of 6, the action's freight may be 6 or 12. Where the figures don't
// show which, the person is asked. The action's figures go to `whole`, and each member's stay in its part.
// `first` is the action's first row. `alone` and `priceAlone` are the amount and the unit price without the group.
// `amount` is for the goods, and `total` may include freight and tax.
// `ask` throws until the person has answered, and the list is then read again. `given` only looks an answer up.
import { compact, omit, sortBy, uniq } from 'es-toolkit';
import { unlessUnanswered } from '../list/report';
import { multiply } from './figures';
import { figureMeanings, type FigureMeaning, type Figures, type Part, type ReadLine } from './meanings';
import { forSheet } from './subjects';
import { isPerUnit } from './units';

export interface Stated {
  readonly whole: Figures;
  /** A part knows the row that states it. */
  readonly parts: readonly (Part & { readonly line?: ReadLine })[];
  /** Adds the tax to a price or takes it off, in case only one of price and amount includes it. */
  readonly priceFactor?: number;
}

/** Whether the one figure that the members' rows have in this column is about the whole action. */
function isAboutAction(first: ReadLine, rowCount: number, parts: readonly Part[], meaning: FigureMeaning): boolean {
  const values = compact(parts.map((part) => part[meaning]));
  if (meaning === 'quantity' || uniq(values).length !== 1) return false;
  const isInFirstRowOnly = values.length === 1 && Boolean(first.value.parts[0]?.[meaning]);
  const isInEachRow = values.length === parts.length;
  if (['price', 'priceAlone', 'taxRate'].includes(meaning)) return isInFirstRowOnly || isInEachRow;

  // A row's own price and quantity can prove that the total is the member's.
  const isOwnTotal = ({ total, amount, price, quantity }: Part) => total === (amount ?? multiply(price, quantity));
  if (meaning === 'total' && parts.every(isOwnTotal)) return false;

  const ask = (code: string) =>
    first.ask(forSheet(`${code}:${meaning}`, first.table), ['ACTION', 'MEMBER'], meaning) === 'ACTION';
  // Freight, tax, a grant or a total that stands only once is the action's.
  if (!['amount', 'alone', 'saved'].includes(meaning)) return values.length === 1 || ask('REPEATED');
  if (values.length === 1) {
    // A sole participant's amount is its own. But without a quantity, it may be for the empty rows below it too.
    const isOnlyParticipant = parts.length === 1 && (rowCount === 1 || Boolean(parts[0]?.quantity));
    return isInFirstRowOnly && !isOnlyParticipant && ask('FIRST_ROW');
  }
  // Equal amounts for equal quantities are no reason to ask. They follow the answer about other actions, if there is one.
  const haveEqualQuantities = uniq(parts.map(({ quantity }) => quantity)).length === 1;
  const isDoubtful =
    !haveEqualQuantities || Boolean(first.table.report.given(forSheet(`REPEATED:${meaning}`, first.table)));
  return isInEachRow && isDoubtful && ask('REPEATED');
}

/** A column "Price" or "Shop price" may be for the row's whole quantity. That is asked if more goods have a higher price. */
function isPriceOfRow(first: ReadLine, parts: readonly Part[], meaning: 'price' | 'priceAlone'): boolean {
  const { table } = first;
  if (!table.columns[meaning] || isPerUnit(table.headingFor(meaning))) return false;
  const code = forSheet(`PRICE_FOR:${meaning}`, table);
  const priced = sortBy(
    parts.filter((part) => part[meaning]),
    [({ quantity }) => Number(quantity)],
  );
  const isRising = Number(priced.at(-1)?.[meaning]) > Number(priced[0]?.[meaning]);
  return (isRising || Boolean(table.report.given(code))) && first.ask(code, ['UNIT', 'ROW'], meaning) === 'ROW';
}

/**
 * Filters by a test that may ask. The first pass collects all questions, and the second throws if one is open.
 * @throws Unanswered
 */
const filterAsking = <Item>(items: readonly Item[], test: (item: Item) => boolean): Item[] =>
  items.filter((item) => unlessUnanswered(() => test(item)) ?? true).filter(test);

function withPricesOfRows(first: ReadLine, parts: readonly Part[]): Part[] {
  const ofRows = filterAsking(['price', 'priceAlone'] as const, (meaning) => isPriceOfRow(first, parts, meaning));
  return parts.map((part) => ({
    ...(ofRows.includes('price') && { amount: part.price }),
    ...(ofRows.includes('priceAlone') && { alone: part.priceAlone }),
    ...omit(part, ofRows),
  }));
}

/** Collects the figures in the lines of one action. @throws Unanswered */
export function separateFigures(first: ReadLine, lines: readonly ReadLine[]): Stated {
  const whole = Object.assign({}, ...lines.map(({ value }) => value.whole).toReversed()) as Figures;
  const listedParts = lines.flatMap((line) => line.value.parts.map((part) => ({ ...part, line })));
  if (!first.table.has('member')) return { whole, parts: listedParts };
  const parts = withPricesOfRows(first, listedParts);
  // If the action has only one row, its total stays with that member's other figures.
  const isSingleTotal = (meaning: FigureMeaning) => meaning === 'total' && lines.length === 1;
  const aboutAction = filterAsking(
    figureMeanings,
    (meaning) => !isSingleTotal(meaning) && isAboutAction(first, lines.length, parts, meaning),
  );
  for (const meaning of aboutAction) whole[meaning] ??= parts.find((part) => part[meaning])?.[meaning];
  return { whole, parts: parts.map((part) => omit(part, aboutAction)) };
}
