// Reads shares that are listed in one cell of an imported list. The column `sharedBy` names the participants. Their
// shares stand beside the names, as in "Alder 60, Birch 30", or in the column `splitAmounts`, as in "60;30".
import { Decimal } from 'decimal.js';
import { uniq } from 'es-toolkit';
import { verifySum } from './cost';
import type { FigureCells } from './figure-cells';
import { addUp, isSumOfShares, multiply } from './figures';
import type { Figures, Line, Part, PastActionsKnown, RowFigures } from './meanings';
import { getNameLists } from './name-lists';
import { readAllNames } from './names';

function findShares(line: Line, known: PastActionsKnown, cells: FigureCells) {
  const { split, isMember } = getNameLists(known);
  const texts = split(line.text('sharedBy'));
  if (line.text('splitAmounts')) return { names: texts, shares: cells.readList(line, 'splitAmounts') };
  const matches = texts.map((text) => (isMember(text) ? null : /^(\D+?)[ (:=*]+[x×]?([\d.,]+) ?%?\)?$/.exec(text)));
  const names = texts.map((text, index) => matches[index]?.[1] ?? text);
  // "Flat 1, Flat 2" are only names.
  if (!matches.some(Boolean) || names.length < 2 || uniq(names).length < names.length) return undefined;
  return { names, shares: matches.map((match) => cells.read(line, 'sharedBy', false, match?.[2] ?? 1)?.value) };
}

/**
 * Returns the members' parts, or undefined if the row lists no shares. Beside a cost of 90, "60;30" are amounts, and
 * "2;1" may be weights. Shares are converted like the cost: if 90 USD are 81 EUR, they become 54 and 27.
 */
export function readListedShares(
  line: Line,
  figures: Figures,
  known: PastActionsKnown,
  cells: FigureCells,
  readMember: (name: string) => Part | 'IGNORE',
): RowFigures | undefined {
  const { names, shares } = findShares(line, known, cells) ?? {};
  if (!names || !shares) return undefined;
  const sum = addUp(shares);
  if (shares.length !== names.length || sum.isZero()) throw line.refuse('NO_SHARES');
  const costColumn = (['amount', 'total'] as const).find((meaning) => figures[meaning]) ?? 'price';
  const writtenCost = addUp(cells.readList(line, costColumn));
  const fits = writtenCost.isZero() || isSumOfShares(sum, writtenCost, known.decimals, shares.length);
  // Figures that don't add up to the cost may be percentages or weights.
  // `line.ask` returns the person's answer for the whole list. Until there is one, it throws and the row waits.
  const areWeights = !fits && line.ask('CELLS:LIST', ['QUANTITIES', 'AMOUNTS'], 'title') === 'QUANTITIES';
  const exchangeRate = writtenCost.isZero() ? 1 : Decimal.div(figures[costColumn] ?? 0, writtenCost);
  const parts = readAllNames(names, readMember).flatMap((owner, index) => {
    const memberId = owner === 'IGNORE' ? undefined : owner.memberId;
    const share = shares[index];
    if (!share) return [];
    return areWeights ? { memberId, quantity: share } : { memberId, amount: multiply(share, exchangeRate) };
  });
  // `whole` has the figures of the whole action. The person says whether a "Price" is for one share or for the row.
  if (areWeights && costColumn === 'price' && line.ask('PRICE_FOR:price', ['UNIT', 'ROW'], costColumn) === 'ROW')
    return { whole: { ...figures, amount: figures.price, price: undefined }, parts, units: [] };
  if (areWeights || writtenCost.isZero()) return { whole: figures, parts, units: [] };
  // The members' amounts replace the row's cost, once they are checked against it.
  verifySum(line, 'SHARES', fits, costColumn, sum.toFixed());
  return { whole: { ...figures, [costColumn]: undefined }, parts, units: [] };
}
