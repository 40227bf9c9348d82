import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { translatorFor } from '@jointly/languages';
import { buildSchema, graphql } from 'graphql';
import { inputsOf, type Input } from '../pages/actions/declaration';
import { codeInWords, labelOf } from '../pages/actions/inputs';
import { declaredCommands } from './declared';
import { mutations } from './mutations';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));

/** The mutations that no page offers, by the reason. Remove a name when a page offers it. */
const withoutPage: Readonly<Record<string, string>> = {
  'The operator of the installation does this, and has no pages': 'createAssociation',
  'For programs that sign in with tokens; in the pages, two officers hand out codes': 'giveOwnSignInCode',
  'The pages do the same with a list of one, or with a file': 'registerEnterprise importPriceList',
  'The pages enter a person together with a role or a mandate': 'registerPerson',
  'A use is billed by itself when its review period ends': 'billBooking',
  'It keeps a law for many consortia; in the pages, founders write its rules into their statutes': 'writeRulePack',
};

const source = readdirSync(join(__dirname, '..'), { recursive: true, encoding: 'utf8' })
  .filter((file) => /^(pages|parts|components).*(?<!\.spec)\.tsx?$/.test(file))
  .map((file) => readFileSync(join(__dirname, '..', file), 'utf8'))
  .join();

it('Every mutation is offered by a page, or is listed with the reason why not', () => {
  const offered = new Set<string>([
    ...mutations.filter((name) => new RegExp(`\\b${name}\\b`).test(source)),
    ...declaredCommands,
  ]);
  const missing = Object.keys(schema.getMutationType()!.getFields()).filter((name) => !offered.has(name));
  expect(missing.sort()).toEqual(
    Object.values(withoutPage)
      .flatMap((names) => names.match(/\w+/g) ?? [])
      .sort(),
  );
});

it('Every field and option of a form that is made from a declaration has a label', async () => {
  const visit = {
    t: translatorFor('en'),
    query: async (source: string, variableValues: never) => (await graphql({ schema, source, variableValues })).data,
  };
  const filledByPage =
    /^(action|asset|campaign|consortium|mark|purchase|sale|funding)Id$|^(termsVersion|undoes|bookingId)$/;
  const unlabelled = (input: Input): string[] => [
    ...(filledByPage.test(input.name) || labelOf(visit, input) ? [] : [input.name]),
    ...input.codes.filter((code) => !codeInWords(visit, code)),
    ...(input.type === 'EvidenceInput' ? [] : input.fields.flatMap(unlabelled)),
  ];
  const inputs = (await Promise.all(declaredCommands.map((command) => inputsOf(visit as never, command)))).flat();
  expect(inputs.length).toBeGreaterThan(declaredCommands.length);
  expect(inputs.flatMap(unlabelled)).toEqual([]);
});
