// Outside Details and Audit, a saving is either "saved" or "estimated". Pages take all their words from the texts, so
// this covers every page in every state.
import { readLanguageFile } from '@jointly/languages';
import { createUsageTest } from './usage';

/** Programs read the headings of downloads, so those stay too. */
const mayUseOtherWords = /pages.audit.|pages.results.(details|reconciliation|downloads)|downloads.|apps.verifier/;
const isOnOtherPage = createUsageTest((file) => !mayUseOtherWords.test(file));

/** These gains are somebody's income in the books, and no saving. */
const isAboutIncome =
  /gainOrLoss$|GAIN_OR_LOSS$|exchangeGain$|ownFirmGain$|EXCHANGE$|^money\.transfer\.LOSS$|^equipment\.retirement\.result$|^benefits\.verdicts\.ahead$/;

const otherWords = {
  en: [
    'gain(s|ed)?|extra income|realised|^proven$|^proven by|est\\. ',
    '(documented|proven|provisional|hard|soft|verified|contracted|net) (savings?|figure|estimate)',
    'savings? (is|are|counts? as) (proven|documented|provisional|hard|soft)',
  ],
  fr: [
    'gains?|recettes (supplémentaires|en plus)|^prouvée?$|éco\\. ',
    '(économies?|chiffre|estimation) (est |sont |compte comme )?(documentée|prouvée|provisoire|vérifiée|nette)s?',
  ],
  es: [
    'ganancias?|ingreso adicional|^(com)?probado$|est\\.$',
    '(ahorros?|cifra) (queda |cuenta como )?(documentado|comprobado|probado|provisional|realizado|verificado|neto)(e?s)?',
  ],
};

it.each(Object.entries(otherWords))('The pages in %s have no third word for a saving', (language, words) => {
  const otherWord = new RegExp(`(?<!\\p{L})(${words.join('|')})(?!\\p{L})`, 'iu');
  const texts = Object.entries(readLanguageFile(language)).map(([key, text]) => ({
    key,
    text: text.replaceAll(/\{\w+\}/g, '…'),
  }));
  const found = texts.filter(({ key, text }) => otherWord.test(text) && !isAboutIncome.test(key));
  // Details, Audit and the downloads do have such words.
  expect(found).not.toEqual([]);
  expect(found.filter(({ key }) => isOnOtherPage(key))).toEqual([]);
});
