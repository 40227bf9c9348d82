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
// - `CASE_SIZE:<subject>`: how many units does the case have?
//
// `report.count` tallies the rows whose prices agree or differ, and `line.doubt` adds a warning. Neither stops a row.
import { decimal, estimateFigure } from './figures';
import { calculateRatio, findCases, highestDiscount, usualSizes, type Case, type TwoPrices } from './find-case';
import { askOrGuess } from './guesses';
import type { PriceLine } from './meanings';
import { calculateCaseCost, describeExample, matchesCasePrice, type Sale } from './sale-cost';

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
 * Asks for the size of the case if one explains both prices, and otherwise which price counts. With 2.00 a unit and
 * 24.00 a case, the `exactCase` has 12 units. A `namedCase` stands in the row's words, as in "Juice 12 x 1 l", and may
 * have a discount, as at 22.00.
 */
function askAboutDifference(row: TwoPrices): Sale {
  const { exactCase, namedCase } = findCases(row);
  if (!exactCase) return choosePrice(row, namedCase);
  const isNamed = namedCase === exactCase;
  const sale =
    namedCase && !isNamed
      ? askForSize(row.line, exactCase, `${exactCase.caseSize} or ${namedCase.caseSize}`)
      : confirmCase(row, exactCase, isNamed);
  return priceByCase(row, sale);
}

function choosePrice(row: TwoPrices, namedCase: Case | undefined): Sale {
  const { report } = row.line.table;
  // With the case from the name, the row may ask `TWO_PRICES:NEAR`. So a program that answers only `TWO_PRICES` means
  // the row without that case.
  const ignoresName = !row.isPreview && report.given('TWO_PRICES') && !report.given('TWO_PRICES:NEAR');
  const sale = namedCase && !ignoresName ? namedCase : row.listedSale;
  return askWhichPrice(row, sale) === 'CASE' ? priceByCase(row, withMissingSize(row, sale)) : sale;
}

/** Asks for the size of a case whose price the person has chosen. Otherwise one bottle would cost as much as the case. */
function withMissingSize(row: TwoPrices, sale: Sale): Sale {
  const { line, isPreview } = row;
  const ratio = calculateRatio(row);
  if (sale.caseSize || !sale.unit || ratio < 1.5) return sale;
  const { report } = line.table;
  const subject = decimal(Math.round(ratio * 10) / 10);
  // A person is asked only after choosing a price, since CASE is a guess until then. A program may send the size.
  const isAsked = report.given(`CASE_SIZE:${subject}`) || (isPreview && report.given('TWO_PRICES'));
  return isAsked ? askForSize(line, { ...sale, caseSize: Math.round(ratio) }, subject) : sale;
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
  return askOrGuess(
    line,
    code,
    ['CASE', 'UNIT'],
    'casePrice',
    { likely: 'CASE', isOpen: isPreview || !isNear },
    values,
  );
}

/** One answer confirms all named and usual sizes. A preview asks for each other size, and for each size after a "no". */
function confirmCase({ line, listedSale, isPreview }: TwoPrices, found: Case, isNamed: boolean): Sale {
  const subject = isNamed ? `${found.caseSize} named` : `${found.caseSize}`;
  const isLikely = isNamed || usualSizes.includes(found.caseSize);
  if (line.table.report.given(`CASE_SIZE:${subject}`) || (isPreview && !isLikely))
    return askForSize(line, found, subject);
  const guess = { likely: 'YES', isOpen: isPreview && !isNamed };
  const answer = askOrGuess(line, 'CASE_FROM_PRICES', ['YES', 'NO'], 'casePrice', guess, describeExample(line, found));
  if (answer === 'NO') return isPreview ? askForSize(line, found, subject) : listedSale;
  if (!isNamed) line.doubt('CASE_GUESSED', 'casePrice');
  return found;
}

/** @param subject is the same for the rows that share the answer */
function askForSize(line: PriceLine, derived: Case, subject: string): Case {
  const guess = { likely: `${derived.caseSize}`, isOpen: true };
  const text = askOrGuess(line, `CASE_SIZE:${subject}`, [], 'casePrice', guess, describeExample(line, derived));
  const caseSize = estimateFigure(text);
  if (caseSize > 0) return { ...derived, caseSize };
  throw line.refuse('NOT_A_PACK', 'casePrice', { text });
}
