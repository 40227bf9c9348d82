// Finds the quantity that the prices in a supplier's list are for, if a heading or a note says so. That is called their
// "basis". The heading "Price per kg" has the basis "kg".
import { wordsOf } from '../headings';
import { isCurrencyCode } from '../units';
import { estimateFigure } from './figures';
import { parseMeasuredAmount } from './packs';
import { means, mentions, pricedPer } from './words';

/** Captures the measure in "kg price", "100g price" and "kilopreis". It skips a limit such as "below 10 kg". */
const measureInHeading =
  /(?<!\d )\b(?:1 ?)?(100 ?(?:gr?|ml|kg)|kgs?|kilo(?:gram(?:me?|o)?)?|lit(?:re|er|ro)|ltr?|lb|met(?:re|er)|tonne)(?:preis|prijs|pris)?\b/;

/** Returns "100 g" for "Price per 100 g" and "Price (100 g)", and nothing for "Price/EUR". */
export function findBasisInHeading(heading: string): string {
  const inBrackets = /\(([^()]+)\)/.exec(heading)?.[1] ?? '';
  const amountInBrackets = parseMeasuredAmount(inBrackets, estimateFigure) ? inBrackets : '';
  const basis = pricedPer.exec(heading)?.[1] ?? amountInBrackets;
  // What follows "per" or a slash need not be a quantity, as in "Price/EUR" and "Price/net".
  const saysNothing = isCurrencyCode(basis.toUpperCase()) || means(basis, 'noUnit') || means(basis, 'net');
  if (basis && !saysNothing) return basis;
  return measureInHeading.exec(wordsOf(heading))?.[1] ?? '';
}

/** Returns "kg" for "All prices per kg", and "100 g" for "Prices per 100 g". "Prices 2026/27" names no basis. */
export function findBasisInNotes(notes: readonly string[]): string | undefined {
  for (const note of notes) {
    if (!mentions(note, 'price') || /\d\//.test(note)) continue;
    const basis = pricedPer.exec(note)?.[1];
    if (basis && /^(?:\d+|kg|kilo)\b/i.test(basis)) return basis;
  }
  return undefined;
}
