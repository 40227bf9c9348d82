import { readdirSync, readFileSync } from 'node:fs';
import { translatorFor } from '.';

const sources = ['libs/domain/src', 'apps/api/src'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.spec)\.ts$/.test(name))
    .map((name) => readFileSync(`${folder}/${name}`, 'utf8')),
);

it.each(['fr', 'es'])('In %s, a page says without English words who may do what was refused', (language) => {
  const phrases = sources.flatMap((source) => source.match(/(?<='NOT_PERMITTED', \{\s+who: ')[^']+/g) ?? []);
  const explain = (text: string) =>
    translatorFor(language).refusal({ code: 'NOT_PERMITTED', message: text, values: [{ name: 'who', text }] });
  expect(phrases).toContain('the system');
  expect(phrases.filter((phrase) => explain(phrase).includes(phrase))).toEqual([]);
});
