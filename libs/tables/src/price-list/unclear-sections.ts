// Headings can be read in several ways, so the person is asked about unclear ones and sees what became of the others.
import { uniq } from 'es-toolkit';
import { textIn } from '../cell';
import { listPrices } from './columns';
import type { PriceLine, PriceTable } from './meanings';
import { findSections } from './sections';

type LoneTexts = ReadonlyMap<number, string | undefined>;

const longestNote = 600;

/** The text of a row whose only other content is a price of 0 or less. */
function textBesidePlaceholder(line: PriceLine): string | undefined {
  const isPlaceholder = (text: string) => /^(?:0+(?:[.,]0+)?|[-−]\d[\d.,]*)$/.test(text);
  if (line.isTotal || !listPrices.some((one) => isPlaceholder(line.text(one)))) return undefined;
  const [text = '', other] = uniq(line.cells.map(textIn)).filter((one) => one && !isPlaceholder(one));
  return !other && /\p{L}/u.test(text) ? text : undefined;
}

/**
 * In a list with sections, such a row may be a heading. The articles below it would then get the section before it.
 * Gives the texts that count as standing alone, and the function that asks about a row.
 */
export function withUnclearHeadings(table: PriceTable, clear: LoneTexts, isPreview = false) {
  const hasSections = !table.columns.section && findSections(table, clear).headingRows.size > 0;
  const candidates = hasSections ? table.lines.filter(({ row }) => clear.get(row) === undefined) : [];
  const unclear = new Map(candidates.map((line) => [line.row, textBesidePlaceholder(line)]));
  const areHeadings = table.report.given('NAME_ONLY') === 'HEADING';
  const askAbout = (line: PriceLine): void => {
    const name = unclear.get(line.row)?.slice(0, 60);
    if (name) line.ask('NAME_ONLY', ['HEADING', 'ARTICLE'], undefined, isPreview ? undefined : 'ARTICLE', { name });
  };
  return { loneTexts: areHeadings ? new Map([...clear, ...unclear]) : clear, askAbout };
}

const listed = (texts: readonly string[]): string => {
  const all = texts.join('; ');
  return all.length > longestNote ? `${all.slice(0, longestNote)}…` : all;
};

/** Where headings stand above each other, their levels are a guess. The person sees it, and can choose one level. */
export function noteLevels(table: PriceTable, loneTexts: LoneTexts): void {
  const { sections, headingRows } = findSections(table, loneTexts);
  const all = uniq([...sections.values()]);
  const hasLevels = table.report.given('LEVELS') === 'ONE' || all.some(({ length }) => length > 1);
  if (table.columns.section || !hasLevels || headingRows.size === 0) return;
  const names = all.filter(({ length }) => length > 0).map((levels) => levels.map(({ text }) => text).join(' · '));
  const text = listed(uniq(names));
  // Nothing is proposed if the person can't see all that it leads to.
  table.report.ask('LEVELS', ['TWO', 'ONE'], {}, text === uniq(names).join('; ') ? 'TWO' : undefined);
  table.report.note('SECTIONS', { text });
  const lastRow = [...sections.keys()].at(-1) ?? 0;
  const unused = [...loneTexts].flatMap(([row, text]) => (text && row < lastRow && !headingRows.has(row) ? text : []));
  if (unused.length > 0) table.report.note('UNUSED_HEADINGS', { text: listed(uniq(unused)) });
}
