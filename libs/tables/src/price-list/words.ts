// The words in the headings and cells of price lists, in all languages.
// A `Word` names a list of synonyms in libs/languages/headings. A text `means` a word if it is one of the synonyms, and
// `mentions` it if it contains one. `getPatterns(word).part` matches any of them within a text.
import { once } from 'es-toolkit';
import { wordsOf } from '../headings';
import { announcesPercentages } from '../percent-headings';
import { namesMeasure } from '../units';
import { loadVocabulary } from '../vocabulary';

type Word =
  | 'price'
  | 'amount'
  | 'value'
  | 'otherValue'
  | 'rate'
  | 'shop'
  | 'recommended'
  | 'case'
  | 'wholeCase'
  | 'piece'
  | 'noUnit'
  | 'count'
  | 'description'
  | 'about'
  | 'tax'
  | 'including'
  | 'gross'
  | 'net'
  | 'untaxed'
  | 'each'
  | 'vessel'
  | 'exempt'
  | 'yes'
  | 'no'
  | 'unlimited'
  | 'maximum'
  | 'harmless'
  | 'stock'
  | 'soldOut';

const { getPatterns, ...vocabulary } = loadVocabulary<Word>('price-words');
export const { means, mentions } = vocabulary;

/** Whether a heading or a sentence says that tax is included. */
export function includesTax(text: string): boolean {
  if (mentions(text, 'net')) return false;
  const saysIncludingTax = mentions(text, 'including') && mentions(text, 'tax');
  return saysIncludingTax || mentions(text, 'gross');
}

/** Matches "Price", "Incl. VAT" and "€/kg". */
export const namesPrice = (heading: string): boolean =>
  mentions(heading, 'price') ||
  means(heading, 'gross') ||
  (includesTax(heading) && mentions(heading, 'tax')) ||
  /\p{Sc} ?\//u.test(heading);

export type SignOfMoney = 'certain' | 'likely' | undefined;

/**
 * Finds what a heading says about its figures. "VAT (€)", "EUR discount" and "Discount amount" say that they are money.
 * "VAT value" makes that likely. "VAT", "VAT rate value" and "Value added tax" do not.
 */
export function findSignOfMoney(heading: string, currency: string): SignOfMoney {
  if (heading.includes('%') || announcesPercentages(heading) || mentions(heading, 'rate')) return undefined;
  if (namesCurrency(heading, currency)) return 'certain';
  const ownWords = wordsOf(heading).replace(getPatterns('otherValue').part, '');
  if (mentions(ownWords, 'amount')) return 'certain';
  return mentions(ownWords, 'value') ? 'likely' : undefined;
}

/** Matches "Discount (€)". In "Discount from 300 €" and "from EUR 300", the currency belongs to the figure. */
export function namesCurrency(heading: string, currency: string): boolean {
  const withSigns = heading.replace(/\b[A-Z]{3}\b/g, (code) => (code === currency ? '¤' : code));
  const text = withSigns.replace(/\p{Sc}\s?\d+|\d\d(?:[.,]-)?\s?[\p{Sc}\p{L}]+/gu, '');
  const words = wordsOf(text).split(' ');
  // A currency's name counts only as an outer word, since it can contain words such as "of".
  const hasName = [words[0], words.at(-1)].some((word) => word && namesMeasure(word, { currency }));
  return hasName || /\p{Sc}/u.test(text);
}

/** Matches "VAT code" and "Código IVA". */
export const namesTaxCode = (heading: string): boolean => mentions(heading, 'tax') && /\bcod/.test(wordsOf(heading));

const getExclusionPattern = once(() => {
  const [net, including, tax, untaxed] = (['net', 'including', 'tax', 'untaxed'] as const).map(
    (word) => getPatterns(word).part.source,
  );
  const forms = [
    // "excl. 7 % VAT", "do not include VAT"
    String.raw`${net} (?:${including} )?(?:(?:\d+|of|der?|el|la|ges\w*) )*${tax}`,
    // "VAT not included", "IVA esclusa"
    `(?<!${including} )${tax} ${net}(?: ${including}|$)`,
    // "Net price", but neither "net 30 days" nor "net weight"
    String.raw`(?<!${including} .*|poids |peso )${untaxed}(?! \d\d?\b| weight| gewicht|.* ${including})`,
  ];
  return new RegExp(forms.join('|'));
});

/** Whether a heading or a sentence says that tax comes on top. "Price ex works" does not. */
export const excludesTax = (text: string): boolean =>
  !mentions(text, 'gross') && getExclusionPattern().test(wordsOf(text.slice(0, 500).replaceAll('+', ' plus ')));

/** Matches "/" or "per" with what a price is for. It captures "kg" in "4.00 €/kg", and "100 g" in "Price per 100 g". */
export const pricedPer =
  /(?: ?\/ ?| (?:per|par|pour|por|pro|je|au|le|al) )((?:\d+ ?)?\p{L}+|\d+(?![\d/]))(?=$|[\s.,)])/iu;
