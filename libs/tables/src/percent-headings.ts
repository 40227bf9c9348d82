// Tells whether the percent sign in a spreadsheet's heading is about the figures below it. Below "Freight %", 5 means
// 5 %. Below "Price (VAT % included)", 5 is an amount of money.
import { escapeRegExp, once } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';

const percentWithoutFigure = /(?<!\d\s?)(?:%|\b(?:percent|pourcent|porcent|prozent|procent))/i;

/** Matches "Freight %" and "Deposit in percent". "Freight 5 %" only names the rate of its amounts. */
export const announcesPercentages = (heading: string): boolean => percentWithoutFigure.test(heading);

/**
 * Builds a pattern for the words that a file of libs/languages/headings lists under these meanings, in all languages.
 * For 'tax', it matches "VAT", "TVA" and "IVA", among others.
 */
function matchAny(file: string, ...meanings: readonly string[]): string {
  const words = readListHeadings(file).filter(({ meaning }) => meanings.includes(meaning));
  return String.raw`\b(?:${words.map(({ text }) => escapeRegExp(text.trim())).join('|')})\b\.?`;
}

/** Matches a remark that a rate of tax or of discount is part of an amount, or is not. */
const getRemarkPattern = once(() => {
  const rate = `(?:${matchAny('price-words', 'tax')}|${matchAny('prices', 'discount')})`;
  // The words for "with" and "without", such as "incl." and "excl.".
  const included = matchAny('price-words', 'including', 'net');
  const forms = [
    // "VAT % included"
    `${rate} ?% ${included}`,
    // "incl. % VAT"
    `${included} % ?${rate}`,
    // "(% VAT included" and "(excl. VAT %". They need their bracket, since "Freight % VAT included" and
    // "Freight excl. VAT %" can be percentages.
    String.raw`\(% ?${rate} ${included}`,
    String.raw`\(${included} ${rate} ?%`,
  ];
  return new RegExp(forms.join('|'), 'gi');
});

/**
 * Whether the figures below a heading can't be amounts of money, as for "Freight %". A sign within a remark on tax or
 * discount doesn't count, so the figures below "Price (VAT % included)" are prices.
 */
export const rulesOutAmounts = (heading: string): boolean =>
  announcesPercentages(heading) && announcesPercentages(heading.replace(getRemarkPattern(), ''));

/** Matches "Price incl. VAT %", where the sign may belong to the tax although no brackets say so. */
export function mayBelongToTax(heading: string): boolean {
  const remark = `${matchAny('price-words', 'including', 'net')} ${matchAny('price-words', 'tax')} ?%`;
  return new RegExp(remark, 'i').test(heading);
}
