import 'reflect-metadata';
import { readdirSync, readFileSync } from 'node:fs';
import { buildSchema, getNullableType, isInputObjectType, isListType, type GraphQLInputType } from 'graphql';
import { wallClock } from '@jointly/kernel';
import { dateMeanings, findDateMeaning } from '../core/graphql/date-meanings';
import { bareDates, listDateTimeInputs } from '../core/graphql/execution/bare-dates';
import { listObjectTypes } from '../core/graphql/execution/object-types';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'), { assumeValid: true });
const fields = listObjectTypes(schema).flatMap((type) =>
  Object.values(type.getFields()).map((field) => ({ owner: `${type.name}.${field.name}`, field })),
);
for (const { field } of fields) field.resolve = (_source, args: object) => args;
bareDates(schema, { now: () => wallClock.now(), timeZone: async () => 'America/Santiago' });
const inputs = listDateTimeInputs(schema).map(({ owner, input: { name } }) => ({ owner, name }));

/** Santiago's clocks skip the midnight at which this day would start, so it has 23 hours. */
const date = '2026-09-06';
const moments = {
  START_OF_DAY: '2026-09-06T04:00:00.000Z',
  END_OF_DAY: '2026-09-07T03:00:00.000Z',
  LAST_MOMENT: '2026-09-07T02:59:59.999Z',
  NEEDS_TIME: 'must have a time of day',
};

/** Builds one value for each DateTime within a type, with the date in that place. */
function listCases(owner: string, name: string, inputType: GraphQLInputType): { sent: unknown; expected: string }[] {
  const type = getNullableType(inputType);
  if (isListType(type))
    return listCases(owner, name, type.ofType).map((example) => ({ ...example, sent: [example.sent] }));
  if (type.name === 'DateTime') return [{ sent: date, expected: moments[findDateMeaning(owner, name)!] }];
  return Object.values(isInputObjectType(type) ? type.getFields() : {}).flatMap((field) =>
    listCases(type.name, field.name, field.type).map((example) => ({
      ...example,
      sent: { [field.name]: example.sent },
    })),
  );
}

async function send(owner: string, args: object): Promise<string> {
  const { field } = fields.find((candidate) => candidate.owner === owner)!;
  try {
    return JSON.stringify(await field.resolve!({}, args, {}, undefined as never));
  } catch (error) {
    return String(error);
  }
}

describe('A date without a time', () => {
  it('has a declared meaning in every DateTime input, and each declaration is used', () => {
    expect(inputs.filter(({ owner, name }) => !findDateMeaning(owner, name))).toEqual([]);
    const names = new Set(inputs.flatMap(({ owner, name }) => [owner, name, `${owner}.${name}`]));
    expect([...dateMeanings.keys()].filter((entry) => !names.has(entry))).toEqual([]);
  });

  it('becomes a moment or is refused, at any depth of every query and mutation', async () => {
    const cases = fields.flatMap(({ owner, field }) =>
      field.args.flatMap(({ name, type }) =>
        listCases(owner, name, type).map((example) => ({ ...example, owner, name })),
      ),
    );
    expect(cases.length).toBeGreaterThanOrEqual(inputs.length);
    for (const { owner, name, sent, expected } of cases) {
      expect([owner, await send(owner, { [name]: sent })]).toEqual([owner, expect.stringContaining(expected)]);
      expect(JSON.stringify(sent)).toContain(`"${date}"`);
    }
  });

  it('is a start or an end wherever a page takes that field as a day', () => {
    const pages = readdirSync('apps/console/src', { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.tsx'))
      .map((file) => readFileSync(`apps/console/src/${file}`, 'utf8'));
    const dayFields = [...pages.join('').matchAll(/name="(?:[\w.]+\.)?(\w+)"\s+day="(start|end)"/g)];
    expect(dayFields.length).toBeGreaterThan(50);
    for (const [, name, edge] of dayFields) {
      const edges = inputs
        .filter((input) => input.name === name)
        .map((input) => findDateMeaning(input.owner, input.name))
        .filter((meaning) => meaning !== 'NEEDS_TIME')
        .map((meaning) => (meaning === 'START_OF_DAY' ? 'start' : 'end'));
      expect([name, ...new Set(edges)]).toEqual([name, edge]);
    }
  });

  it('stays as it is in a text', async () => {
    const args = { input: { title: date } };
    expect(await send('Mutation.recordJointAction', args)).toBe(JSON.stringify(args));
  });

  it('is refused among more than 1,000 different ones', async () => {
    const rows = Array.from({ length: 1_001 }, (_, index) => ({ usedAt: `${2000 + index}-01-01` }));
    expect(await send('Mutation.recordJointAction', { input: { rows } })).toContain('1000 different dates');
  });
});
