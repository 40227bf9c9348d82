// Finds out whether a row of a price list is an article that can be ordered.
import { namesMeasure } from '../units';
import { isBnn } from './bnn';
import { isBlank, estimateFigure } from './figures';
import { hasStatuses, isQuantity, readsLimits } from './limits';
import { nameAt, findUnusedColumns, type PriceLine, type PriceListKnown, type PriceTable } from './meanings';
import { means, mentions } from './words';

/**
 * Returns the function that checks whether a row is on offer. That function throws to skip a row that is not on offer,
 * and to refuse a row in another currency. It adds a warning (`doubt`) to a row that is unclear.
 */
export function offerChecker(table: PriceTable, known: PriceListKnown, codeColumn: number | undefined) {
  const unusedColumns = findUnusedColumns(table);
  const isStatusColumn = hasStatuses(table, table.columns.available?.[0] ?? -1);
  // If most filled cells say "yes", an empty one may mean "no".
  const isEmptyUnclear = !isStatusColumn && table.hasMostly('available', (text) => means(text, 'yes'));
  const isUnderstood = readsLimits(table, known.isPreview) ? saysAvailable : isYesOrFigure;
  return (line: PriceLine): void => {
    if (line.isTotal && !looksLikeArticle(line, codeColumn)) throw line.skip('TOTAL');
    const unavailable = line.text('unavailable');
    if (!isBlank(unavailable) && !means(unavailable, 'no')) throw line.skip('NOT_AVAILABLE', 'unavailable');
    const available = line.text('available');
    const isOffered = isStatusColumn ? readStatus(line, known) : !saysUnavailable(available);
    if (!isOffered) throw line.skip('NOT_AVAILABLE', 'available');
    if (!namesMeasure(line.text('currency'), known))
      throw line.refuse('NOT_OWN_CURRENCY', 'currency', { currency: known.currency });
    const isClear = available ? isUnderstood(available) : !isEmptyUnclear;
    // A list in the German format BNN has statuses of its own, which are checked elsewhere.
    if (!isClear && !isBnn(table)) line.doubt('AVAILABILITY_UNCLEAR', 'available');
    const noteColumn = unusedColumns.find((index) => changesOffer(line.text(index)));
    if (noteColumn !== undefined) line.doubt('UNUSED_NOTE', noteColumn);
  };
}

/**
 * Whether a row that looks like a total is an article, as "Total yogurt" may be. It is one if its name has a figure, or
 * if it has a code or a pack.
 */
function looksLikeArticle(line: PriceLine, codeColumn: number | undefined): boolean {
  const name = line.text(nameAt(line));
  if (!name) return false;
  return /\d/.test(name) || Boolean(line.cell(codeColumn) || line.cell('pack'));
}

/** Returns whether a cell below "Status" offers the article. The person says which of 0 and 1 does. */
function readStatus(line: PriceLine, { isPreview }: PriceListKnown): boolean {
  const status = line.text('available');
  if (/^[01]$/.test(status)) {
    const proposedAnswer = isPreview ? undefined : '1';
    const offered = line.ask('STATUS_OFFERED', ['1', '0', 'BOTH'], 'available', proposedAnswer);
    return offered === status || offered === 'BOTH';
  }
  // Foodsoft marks an article that is no longer listed with an x.
  return status !== 'x' && !saysUnavailable(status);
}

const isYesOrFigure = (text: string): boolean => means(text, 'yes') || /^[\d.,]+$/.test(text);

/** Matches "yes", "unlimited", and a stock such as "24" or "10 trays". */
const saysAvailable = (text: string): boolean => means(text, 'yes') || means(text, 'unlimited') || isQuantity(text);

/** Matches "no", "sold out", "n/a", and a stock of 0. */
const saysUnavailable = (text: string): boolean =>
  means(text, 'no') || /^n\/?a$/i.test(text) || means(text, 'soldOut') || estimateFigure(text) === 0;

/** Matches a note such as "sold out", "per kg" or "per 100 g". */
const changesOffer = (text: string): boolean =>
  mentions(text, 'soldOut') || /^(?:per|par|por|pro|je) (?:\d|k)/i.test(text);
