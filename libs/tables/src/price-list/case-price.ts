// Reconciles the price of a unit with that of its case. If they differ by more than rounding, the person is asked.
// A `Sale` has a row's unit, its `caseSize`, and the `factor` that turns the listed price into that of one unit.
// `askOrGuess` returns the answer, or else the `likely` one. With `isOpen`, the row is not imported without an answer.
// `isPreview` is set if a person imports the list, and not a program. `report.given` reads an answer without asking.
//
// Asking only adds a question to the report. After the person answers, the whole list is read again with all answers so
// far. So one answer can lead to a further question, and holds for all rows that ask with the same code:
// - `TWO_PRICES:NEAR`: does the CASE or the UNIT price count? The case's price is within 25 % of what its units cost.
// - `TWO_PRICES`: the same, for a larger difference.
// - `CASE_FROM_PRICES`: may the size of a case be derived from the two prices?
// - `CASE_SIZE:<what the row suggests>`: how many units does the case have?
//
// `report.count` tallies the rows whose prices agree or differ, and `line.doubt` adds a warning. Neither stops a row.
import { decimal, estimateFigure } from './figures';
import { calculateRatio, findCases, highestDiscount, usualSizes, type Case, type TwoPrices } from './find-case';
import { askOrGuess } from './guesses';
import type { PriceLine } from './meanings';
import { calculateCaseCost, describeExample, matchesCasePrice, type Sale } from './sale-cost';

/** A case that costs less than this many units would round to one unit, so it needs no size. */
const leastRatioOfCase = 1.5;

/** Returns the sale as listed if both prices agree to the cent. If they differ by rounding, the case's price counts. */
export function withCasePrice(row: TwoPrices): Sale {
  const { line, listedSale, price, casePrice } = row;
  const pricesAgree = matchesCasePrice(price, listedSale, casePrice);
  if (listedSale.caseSize && pricesAgree) line.table.report.count('PRICE', true);
  if (Math.abs(calculateCaseCost(price, listedSale) - casePrice) < 0.005) return listedSale;
  return pricesAgree ? priceByCase(row, listedSale) : askAboutDifference(row);
}

/** Changes the factor so that the units of a case add up to exactly the price of the case. */
const priceByCase = ({ price, casePrice }: TwoPrices, sale: Sale): Sale => ({
  ...sale,
  factor: casePrice / price / (sale.caseSize ?? 1),
});

/**
 * Looks for a case that explains the difference. An `exactCase` fits both prices. A `namedCase` stands in the row's
 * words, and may have a discount. With 2.00 for a unit:
 * - "Juice" at 24.00 has an exact case of 12, which is to be confirmed. "Juice 12 x 1 l" also names that case.
 * - "Tea 25 x 2 g" at 40.00 has an exact case of 20 and a named one of 25, so the size is asked for.
 * - "Juice 12 x 1 l" at 22.00 has only a named case, so the question is which price counts.
 */
function askAboutDifference(row: TwoPrices): Sale {
  const { exactCase, namedCase } = findCases(row);
  if (!exactCase) return choosePrice(row, namedCase);
  const isNamed = namedCase === exactCase;
  if (!namedCase || isNamed) return priceByCase(row, confirmCase(row, exactCase, isNamed));
  return priceByCase(row, askForSize(row.line, exactCase, `CASE_SIZE:${exactCase.caseSize} or ${namedCase.caseSize}`));
}

function choosePrice(row: TwoPrices, namedCase: Case | undefined): Sale {
  const { report } = row.line.table;
  // "Juice 12 x 1 l" at 2.00 and 22.00 asks `TWO_PRICES:NEAR` as a case of 12, and `TWO_PRICES` as a single unit. If a
  // program has answered only the second question, the row is read as a single unit, so that this answer applies.
  const expectsListedSale = !row.isPreview && report.given('TWO_PRICES') && !report.given('TWO_PRICES:NEAR');
  const sale = namedCase && !expectsListedSale ? namedCase : row.listedSale;
  return askWhichPrice(row, sale) === 'CASE' ? priceByCase(row, withMissingSize(row, sale)) : sale;
}

/** Asks for the size of a case whose price counts. Otherwise one bottle would cost as much as the case. */
function withMissingSize(row: TwoPrices, sale: Sale): Sale {
  const { report } = row.line.table;
  const ratio = calculateRatio(row);
  if (sale.caseSize || !sale.unit || ratio < leastRatioOfCase) return sale;
  const sizeCode = `CASE_SIZE:${decimal(Math.round(ratio * 10) / 10)}`;
  // Until a person has chosen, CASE is only a guess, and the size may not be needed. A program can send it unasked.
  const hasPersonChosen = row.isPreview && report.given('TWO_PRICES');
  if (!hasPersonChosen && !report.given(sizeCode)) return sale;
  return askForSize(row.line, { ...sale, caseSize: Math.round(ratio) }, sizeCode);
}

/** Writes an amount as a price in the list is written: 18 is "18,00" beside "16,50", and "18" beside "16". */
function writeLike(listedPrice: string, amount: number): string {
  const mark = /([.,])\d\d?\D*$/.exec(listedPrice)?.[1];
  const [whole, fraction = ''] = decimal(amount).split('.');
  return mark || fraction ? `${whole}${mark ?? '.'}${fraction.padEnd(2, '0')}` : decimal(amount);
}

function askWhichPrice({ line, price, casePrice, isPreview }: TwoPrices, sale: Sale): string {
  const expected = calculateCaseCost(price, sale);
  const values = { ...describeExample(line, sale), expected: writeLike(line.text('casePrice'), expected) };
  line.table.report.count('PRICE', false);
  line.doubt('CASE_PRICE_DIFFERS', 'casePrice', values);
  const isNear = Math.abs(casePrice / expected - 1) <= highestDiscount;
  const code = isNear ? 'TWO_PRICES:NEAR' : 'TWO_PRICES';
  // Only a program's small difference is taken without an answer.
  const guess = { likely: 'CASE', isOpen: isPreview || !isNear };
  return askOrGuess(line, code, ['CASE', 'UNIT'], 'casePrice', guess, values);
}

/** Settles the size of a case that fits both prices. A size that was typed for such rows always counts. */
function confirmCase(row: TwoPrices, found: Case, isNamed: boolean): Sale {
  const { line } = row;
  const sizeCode = `CASE_SIZE:${found.caseSize}${isNamed ? ' named' : ''}`;
  if (line.table.report.given(sizeCode)) return askForSize(line, found, sizeCode);
  // A program that says no gets the row as it is listed.
  if (!row.isPreview) return acceptsCase(row, found, isNamed) ? found : row.listedSale;
  // A person accepts all likely sizes with one answer. After a no, or for an odd size such as 11, they type the size.
  const isLikely = isNamed || usualSizes.includes(found.caseSize);
  return isLikely && acceptsCase(row, found, isNamed) ? found : askForSize(line, found, sizeCode);
}

/** Yes is assumed. But a size that the row does not name gets a warning, and a person has to answer. */
function acceptsCase({ line, isPreview }: TwoPrices, found: Case, isNamed: boolean): boolean {
  const guess = { likely: 'YES', isOpen: isPreview && !isNamed };
  const answer = askOrGuess(line, 'CASE_FROM_PRICES', ['YES', 'NO'], 'casePrice', guess, describeExample(line, found));
  if (answer === 'NO') return false;
  if (!isNamed) line.doubt('CASE_GUESSED', 'casePrice');
  return true;
}

function askForSize(line: PriceLine, likelyCase: Case, code: string): Case {
  const guess = { likely: `${likelyCase.caseSize}`, isOpen: true };
  const text = askOrGuess(line, code, [], 'casePrice', guess, describeExample(line, likelyCase));
  const caseSize = estimateFigure(text);
  if (caseSize > 0) return { ...likelyCase, caseSize };
  throw line.refuse('NOT_A_PACK', 'casePrice', { text });
}
