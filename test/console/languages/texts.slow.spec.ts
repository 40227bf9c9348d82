import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allRefusals } from '@jointly/domain';
import { listRefusalSentences } from '@jointly/kernel';
import { languageTags, readLanguageFile } from '@jointly/languages';
import { buildSchema } from 'graphql';
import { IntlMessageFormat } from 'intl-messageformat';
import { calls, isUsed } from './usage';

type Elements = ReturnType<IntlMessageFormat['getAst']>;

const english = readLanguageFile('en');
const keys = Object.keys(english);
const refusals = Object.values(allRefusals).flatMap(listRefusalSentences);

/** These have to be complete. Other languages can be translated bit by bit. */
const maintained = ['fr', 'es'];

/** The API gives these values of refusals as English words or as names of its fields. A translation may leave them out. */
const englishValues = new Set(
  'step basis by fields figures first how instead period rule scope status subject thing version why'.split(' '),
);

function namesIn(elements: Elements): string[] {
  return elements.flatMap((element) => {
    if (!('value' in element) || Number(element.type) === 0) return [];
    const options = 'options' in element ? Object.values(element.options).flatMap(({ value }) => value) : [];
    return [element.value, ...namesIn('children' in element ? element.children : options)];
  });
}

/** The names of the placeholders and tags of a message. */
function placeholdersOf(message: string): string[] {
  try {
    return [...new Set(namesIn(new IntlMessageFormat(message, 'en').getAst()))].sort();
  } catch (cause) {
    throw new Error(`This is not valid ICU MessageFormat: ${message}`, { cause });
  }
}

describe('en.json', () => {
  it('has no key that the product does not use', () => {
    // The library reads `language.*` and `unit.*` itself, and finds the texts of refusals by their codes.
    const known = ['language.name', 'language.locale', ...refusals.map(([code]) => `refusal.${code}`)];
    const ofOtherCodes = /^(formError|unit)\.|^refusal\.(PAYLOAD_TOO_LARGE|UNSUPPORTED_MEDIA_TYPE)$/;
    expect(keys.filter((key) => !known.includes(key) && !ofOtherCodes.test(key) && !isUsed(key))).toEqual([]);
  });

  it('has the texts of steps and requests under the names of their mutations', () => {
    const schema = buildSchema(readFileSync(join(__dirname, '../../../schema.graphql'), 'utf8'));
    const mutation = `(${Object.keys(schema.getMutationType()!.getFields()).join('|')})`;
    const step = new RegExp(`^step(Again)?\\.${mutation}\\.(title|help|submit|done|waits|message)$`);
    const request = new RegExp(`^request\\.${mutation}\\.(action|subject|text)$`);
    const ofTasks = keys.filter((key) => /^(step|stepAgain|request)\.|\.steps\.\w+\.title$/.test(key));
    expect(ofTasks.filter((key) => !step.test(key) && !request.test(key))).toEqual([]);
  });

  it('has the sentence of every refusal (if it does not: npm run generated)', () => {
    expect(refusals.filter(([code, sentence]) => english[`refusal.${code}`] !== sentence)).toEqual([]);
  });

  it('has no placeholder for which the code gives no value', () => {
    const keysWithValues = keys.filter((key) => /[{<]/.test(english[key]!));
    const missing = calls.flatMap(({ place, patterns, values }) =>
      patterns
        .flatMap((pattern) => keysWithValues.filter((key) => pattern.test(key)))
        .flatMap((key) =>
          placeholdersOf(english[key]!).flatMap((name) =>
            values.includes(name) ? [] : `${place}: ${key} needs ${name}`,
          ),
        ),
    );
    expect(calls.length).toBeGreaterThan(500);
    expect(missing).toEqual([]);
  });
});

it.each(maintained)('%s.json translates every key', (language) => {
  const texts = readLanguageFile(language);
  expect(keys.filter((key) => !texts[key])).toEqual([]);
});

describe.each(languageTags())('%s.json', (language) => {
  const texts = readLanguageFile(language);

  it('is sorted by key (if it is not: npm run generated)', () => {
    expect(Object.keys(texts).filter((key, index, keys) => index > 0 && key < keys[index - 1]!)).toEqual([]);
  });

  it('has no key that English does not have', () => {
    expect(Object.keys(texts).filter((key) => !(key in english))).toEqual([]);
  });

  it('uses the same placeholders in each message as the English one', () => {
    const wrong = Object.entries(texts).flatMap(([key, message]) => {
      if (!message || !english[key]) return [];
      const found = placeholdersOf(message);
      const expected = placeholdersOf(english[key]);
      const needed = expected.filter((name) => !(key.startsWith('refusal.') && englishValues.has(name)));
      return [
        ...found.filter((name) => !expected.includes(name)).map((name) => `${key} has the unknown {${name}}`),
        ...needed.filter((name) => !found.includes(name)).map((name) => `${key} lacks {${name}}`),
      ];
    });
    expect(wrong).toEqual([]);
  });
});
