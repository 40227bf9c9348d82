// Translations use one term for one thing: docs/reference/translation-terms.md.
import { readLanguageFile } from '@jointly/languages';

const english = readLanguageFile('en');

/** Programs read the headings of downloads and templates, so those stay. Lists of search words hold synonyms. */
const keepsItsWords =
  /^(downloads|search\.words|recorded\.form\.headings|list\.meanings\.pastActions)\.|^recorded\.import\.templateHelp$/;

/** A language, an English term, and the words that its translations avoid. */
const avoidedWords = [
  ['es', 'freight', 'transporte|envío'],
  ['es', 'amount', 'importes|(el|un|este|ese|su|sin) importe|^importe$'],
  ['es', 'cost', 'costes?'],
  ['es', 'basket', 'cestas?|carrito'],
  ['es', 'meter', 'contador'],
  ['es', 'officer', 'responsables?'],
  ['es', 'dispute', 'imp[uú]gn\\p{L}+'],
  ['es', 'run', 'uso conjunto|producción conjunta'],
  ['es', 'role', 'rol'],
  ['es', 'investor', 'inversor'],
  ['es', 'grantor', 'otorgante'],
  ['fr', 'freight', 'fret|port'],
  ['fr', 'run', 'tournées?|production commune'],
  ['fr', 'joining fee', 'droits? d’entrée'],
  ['fr', 'fair', 'salons?'],
  ['fr', 'grantor', 'bailleur'],
  ['fr', 'leftover', 'restes'],
] as const;

it.each(avoidedWords)('%s has one term for "%s"', (language, term, words) => {
  const texts = readLanguageFile(language);
  const keys = Object.keys(english).filter((key) => english[key]!.toLowerCase().includes(term));
  const avoided = new RegExp(`(?<!\\p{L})(${words})(?!\\p{L})`, 'iu');
  expect(keys).not.toEqual([]);
  expect(keys.filter((key) => !keepsItsWords.test(key) && avoided.test(texts[key]!))).toEqual([]);
});

it('French says "20 membres sur 22", with the noun after the first number', () => {
  const nounAfterTotal = /(^|\{|[}#] )sur (#|\{(all|n|total|hours|members|outOf)(, number)?\}) \p{L}/u;
  expect(Object.values(readLanguageFile('fr')).filter((text) => nounAfterTotal.test(text))).toEqual([]);
});
