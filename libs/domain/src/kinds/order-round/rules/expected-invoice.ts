// Finds what a supplier's invoice or credit note for an order round is expected to state. Suppliers differ in what they
// charge, so there can be several readings. The one that comes nearest to the printed total wins, and among equals the
// first.
//
// Example: 22 crates come for the price of 20, at 10 each and with a deposit of 3. A printed total of 260 is read as 20
// deposits, and one of 266 as 22.
import { minBy } from 'es-toolkit';
import { Decimal, indexBy, orThrow, type Money } from '@jointly/kernel';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { countChargedFree, countKeptFree, withFreeQuantity } from './free-deposits';
import {
  agreedLine,
  applyStatedFigures,
  calculateInvoiceGross,
  combineRecordedInvoices,
  hasQuantity,
  uninvoiced,
  unstatedFreight,
  type Invoiced,
  type StatedInvoiceFigures,
} from './invoice';
import { deliveredArticles } from './quantities';

/** The figures that somebody typed from the invoice or credit note. */
type Paper = StatedInvoiceFigures & { readonly total: Money };

/** What is not invoiced yet, together with the deposits on free goods that no invoice has charged. */
export function uninvoicedWithFreeDeposits(round: Round, articles: Articles): Invoiced {
  const expected = uninvoiced(round, articles);
  if (!round.receipt?.free?.size) return expected;
  const expectedLines = indexBy(expected.lines, 'article');
  const chargedLines = combineRecordedInvoices(round).lines.filter(({ freeQuantity }) => freeQuantity);
  const lines = deliveredArticles(round, articles).map((article) => {
    const line = expectedLines.get(article.code) ?? { ...agreedLine(round, article), quantity: '0' };
    return withFreeQuantity(
      line,
      countKeptFree(round, article.code).minus(countChargedFree(chargedLines, article.code)),
    );
  });
  return { ...expected, lines: lines.filter(hasQuantity) };
}

function findNearest(round: Round, articles: Articles, paper: Paper, readings: Invoiced[], gross: number): Invoiced {
  const distance = (reading: Invoiced) =>
    Math.abs(calculateInvoiceGross(round, applyStatedFigures(round, articles, reading, paper)) - gross);
  return orThrow(readings.length === 1 ? readings[0] : minBy(readings, distance), 'a reading of the paper');
}

/**
 * What a new invoice of the round's supplier is expected to charge. It may have the deposits on free goods. If a bill
 * without goods came first, such as a driver's, it is also unclear whether the supplier still charges the freight.
 */
export function expectedOfSupplier(round: Round, articles: Articles, paper: Paper): Invoiced {
  const expected = uninvoiced(round, articles);
  const freights = new Set([expected.freight, unstatedFreight(round)]);
  const goods = new Set([expected, uninvoicedWithFreeDeposits(round, articles)]);
  const readings = [...goods].flatMap(({ lines }) => [...freights].map((freight) => ({ lines, freight })));
  return findNearest(round, articles, paper, readings, paper.total.minor);
}

/**
 * Returns what stays invoiced after a credit note. The note may take back the deposits on free goods: those of the
 * lines that it names, or else all of them.
 * @param credited what stays invoiced if it takes back no such deposits
 */
export function expectedOfCreditNote(round: Round, articles: Articles, credited: Invoiced, paper: Paper): Invoiced {
  if (credited.lines.every(({ freeQuantity }) => !freeQuantity)) return credited;
  const namedCodes = new Set(paper.lines.map(({ article }) => article));
  const lines = credited.lines.map((line) =>
    namedCodes.size === 0 || namedCodes.has(line.article) ? withFreeQuantity(line, new Decimal(0)) : line,
  );
  const remainingGross = calculateInvoiceGross(round, credited) - paper.total.minor;
  return findNearest(round, articles, paper, [credited, { ...credited, lines }], remainingGross);
}
