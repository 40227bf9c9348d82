// Recognises the units and currencies that people write beside figures, such as "kilos", "pcs" or "FCFA".
import { plainLetters } from './cell';
import { localCurrencyNames } from './local-currency-names';

/** Names of units in English, French and Spanish: first those that are counted in whole numbers, then the others. */
const countedUnits =
  'piece pieces pc pcs pce pces pièce pièces pieza piezas unit units unité unités unidad unidades ud uds u';
const measuredUnits = [
  'kg kgs kilo kilos kilogram kilograms kilogramme kilogrammes kilogramo kilogramos',
  'g gr gram grams gramme grammes gramo gramos',
  't ton tons tonne tonnes tonelada toneladas',
  'l lt ltr litre litres liter liters litro litros',
  'm metre metres meter meters mètre mètres metro metros',
  'h hour hours heure heures hora horas',
];
const toNameSet = (names: string) => new Set(names.split(' ').map(plainLetters));
const namesOfPieces = toNameSet(countedUnits);
const namesOfUnits = [namesOfPieces, ...measuredUnits.map(toNameSet)];

/** Returns the function that replaces codes by words in a text. `codes` has pairs of both, as in "KGM kg, GRM g". */
function spellingOut(codes: string) {
  const words = new Map(codes.split(', ').map((pair) => pair.split(' ') as [string, string]));
  return (text: string): string => text.replace(/\p{L}[\p{L}\d]*/gu, (code) => words.get(code) ?? code);
}

/** For the codes of UN/ECE Recommendations 20 and 21, which ordering systems export. */
export const withUnitsInWords = spellingOut(
  'KGM kg, GRM g, MLT ml, CLT cl, H87 piece, C62 piece, XPP piece, XBO bottle, XJR jar, XBG bag, XBX box, ' +
    'XCR crate, XCT carton, XPK package, XSA sack, XBH bunch, XBE bundle, XCX can, XPU tray, XRO roll',
);

/** For the abbreviations of German wholesalers. */
export const withGermanUnitsInWords = spellingOut(
  'KG kg, GR g, G g, LT l, ML ml, ST Stück, STK Stück, STCK Stück, FL Flasche, GL Glas, BD Bund, BE Becher, ' +
    'BT Beutel, BTL Beutel, DO Dose, DS Dose, PA Packung, PK Packung, PG Packung, KI Kiste, KT Karton, SA Sack, ' +
    'SC Schale, TF Tafel, TU Tube, EI Eimer, KA Kanister, RO Rolle, NE Netz, TO Topf',
);

/** The unit or the currency of a figure. */
export type Measure = { readonly unit: string } | { readonly currency: string } | undefined;

/** The usual number of decimals: none for pieces, and three for everything that is weighed or measured. */
export const usualDecimals = (unit: string): number => (namesOfPieces.has(plainLetters(unit)) ? 0 : 3);

const containers =
  'bag sack box carton case crate bottle can tin tray bale bundle roll sac caisse boite bouteille bidon saco bolsa caja botella lata rollo';

/** Whether it is a container, such as a bag. People may count half ones, but not thousandths. */
export const isContainer = (unit: string): boolean =>
  containers.split(' ').some((name) => [name, `${name}s`, `${name}es`].includes(plainLetters(unit)));

/** Whether it is a unit of weight, volume, length or time. */
export const isMeasured = (unit: string): boolean =>
  !/\d/.test(unit) && namesOfUnits.slice(1).some((names) => names.has(plainLetters(unit)));

/** Whether the text beside a figure names the expected unit or currency, or is empty. */
export function namesMeasure(words: string, measure: Measure): boolean {
  const hasOnlyPunctuation = /^[\s.:/=]*$/.test(words);
  if (hasOnlyPunctuation) return true;
  const hasDigitsOrOtherSigns = /[^\p{L}\p{M}\p{Sc}\s.:/=]/u.test(words);
  if (!measure || hasDigitsOrOtherSigns) return false;
  const text = plainLetters(words);
  if ('unit' in measure) {
    const expectedUnit = plainLetters(measure.unit);
    return text === expectedUnit || namesOfUnits.some((names) => names.has(expectedUnit) && names.has(text));
  }
  const names = currencyNames(measure.currency);
  return names.has(text) || words.split(/[\s.]+/).every((word) => word === '' || names.has(plainLetters(word)));
}

const currencyCodes = new Set(Intl.supportedValuesOf('currency'));

export const isCurrencyCode = (text: string): boolean => currencyCodes.has(text);

/** Removes the currency's own sign if it has letters, such as "R$", so that its "$" is not taken for the dollar. */
const withoutOwnSign = (text: string, currency: string): string =>
  text.replace(/\p{Lu}{1,2}\p{Sc}/gu, (sign) => (namesMeasure(sign, { currency }) ? '' : sign));

/** Whether a text has the sign or the code of another currency. @param pattern finds the words that may be one */
export function namesOtherCurrency(text: string, currency: string, pattern = /\p{Sc}|\b[A-Z]{3}\b/gu): boolean {
  const candidates = withoutOwnSign(text, currency).match(pattern) ?? [];
  const isSignOrCode = (word: string) => word.length < 3 || currencyCodes.has(word);
  return candidates.some((word) => isSignOrCode(word) && !namesMeasure(word, { currency }));
}

/** Common abbreviations that `Intl` does not know. */
const alsoWritten: Readonly<Record<string, string>> = {
  BIF: 'fbu',
  BOB: 'bs',
  CDF: 'fc',
  CHF: 'fr sfr',
  DZD: 'da',
  EGP: 'le',
  ETB: 'br',
  GHS: 'ghc',
  GNF: 'fg',
  INR: 'rs',
  JOD: 'jd',
  KWD: 'kd',
  BHD: 'bd',
  KES: 'ksh ksh/= sh',
  MAD: 'dh dhs',
  MZN: 'mt',
  NPR: 'rs',
  PKR: 'rs',
  RWF: 'frw rwf',
  TND: 'dt',
  TRY: 'tl',
  TZS: 'tsh sh',
  UGX: 'ush sh',
  XAF: 'f fcfa cfa',
  XOF: 'f fcfa cfa',
};
const namesByCurrency = new Map<string, ReadonlySet<string>>();

/**
 * The code, the symbols and each word of the name of a currency, in three languages and as written in its own country.
 */
function currencyNames(currency: string): ReadonlySet<string> {
  const names = namesByCurrency.get(currency) ?? new Set(writtenNames(currency));
  namesByCurrency.set(currency, names);
  return names;
}

function writtenNames(currency: string): string[] {
  // A currency's code begins with that of its country. X stands for several countries, as in XOF.
  const country = currency.startsWith('X') ? '' : `-${currency.slice(0, 2)}`;
  const locales = ['en', 'fr', 'es'].flatMap((language) => [language, `${language}${country}`]);
  const names = locales.flatMap((locale) =>
    (['symbol', 'narrowSymbol', 'name'] as const).flatMap((currencyDisplay) => {
      const format = new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay });
      // The name in singular and in plural.
      return [1, 2].map((many) => format.formatToParts(many).find(({ type }) => type === 'currency')?.value ?? '');
    }),
  );
  const written = alsoWritten[currency]?.split(' ') ?? [];
  return [
    currency,
    ...written,
    ...[...names, ...localCurrencyNames(currency)].flatMap((name) => [name, ...name.split(/[\s()]+/)]),
  ]
    .map(plainLetters)
    .filter(Boolean);
}

export const isUnit = (word: string): boolean => isMeasured(word) || isContainer(word) || usualDecimals(word) === 0;
