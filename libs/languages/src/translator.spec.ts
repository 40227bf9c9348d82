import { findWritingDirection } from './direction';
import { findLanguage } from './files';
import { translatorFor } from './translator';

const en = translatorFor('en');
const fr = translatorFor('fr-SN');

it('findLanguage maps a language tag to a supported language, and anything else to none', () => {
  expect(['fr-SN', 'ES', 'en'].map(findLanguage)).toEqual(['fr', 'es', 'en']);
  expect(['frr', '', null, '../fr', 'constructor'].map(findLanguage).filter(Boolean)).toEqual([]);
  expect(translatorFor('zxx')).toBe(en);
});

it('Each language uses its own plural forms', () => {
  expect([en, fr].map((t) => t('people.members.count', { count: 0 }))).toEqual(['0 members', '0 membre']);
});

it('The translator does not interpret tags or placeholders inside a value', () => {
  const day = "<b>{day}</b> '{x}' $& #";
  const [, bold] = en.rich('purchase.answer.changeUntilClosed', { day, b: (content) => ({ content }) }) as unknown[];
  expect(bold).toEqual({ content: [day] });
  expect(en('task.paySupplier', { amount: '{supplier}', supplier: day })).toBe(`Pay {supplier} to ${day}`);
});

describe('A refusal', () => {
  const refusal = { code: 'TOO_SHORT', message: 'Book at least 30 minutes.' };

  it('is translated with its values', () => {
    expect(fr.refusal({ ...refusal, values: [{ name: 'minutes', text: '30' }] })).toBe('Réservez au moins 30 minutes.');
  });

  it('keeps the API’s untranslated message if a value for the translation is missing', () => {
    expect(fr.refusal(refusal)).toBe(refusal.message);
  });
});

it('findWritingDirection gives rtl or ltr by the script of a language tag', () => {
  expect(['ar', 'ur-PK', 'he', 'qaa-Arab'].map(findWritingDirection)).toEqual(['rtl', 'rtl', 'rtl', 'rtl']);
  expect(['en-GB', 'am-ET', 'tr', 'qaa'].map(findWritingDirection)).toEqual(['ltr', 'ltr', 'ltr', 'ltr']);
});

it.each([
  ['en', 'somebody with the role coordinator or commission', 'Ask somebody with the role coordinator.'],
  ['en', 'somebody with the role cda or award committee', 'the role development agent or award committee.'],
  ['fr', 'its holder or somebody with the role treasurer', 'le rôle de trésorier.'],
])('In %s, a page says whom to ask in place of “%s”, and the API keeps its words', (language, who, advice) => {
  const refusal = {
    code: 'NOT_PERMITTED',
    message: `This has to be done by ${who}.`,
    values: [{ name: 'who', text: who }],
  };
  expect(translatorFor(language).refusal(refusal)).toContain(advice);
  expect(translatorFor(language).refusalOfApi(refusal)).toContain(who);
});
