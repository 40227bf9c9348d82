import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { upperFirst } from 'es-toolkit';
import { buildSchema, getNullableType, isEnumType, isInputObjectType, isListType } from 'graphql';
import type { GraphQLInputType } from 'graphql';
import { listProviders } from './schema';

const mutations = Object.values(buildSchema(readFileSync('schema.graphql', 'utf8')).getMutationType()!.getFields());

/** Each kind of figure as a client writes it, and as commands need it. A quantity's value is a `Decimal`. */
const figures: Readonly<Record<string, { sent: unknown; converted: unknown }>> = {
  MoneyInput: { sent: { amount: '15', currency: 'ETB' }, converted: { minor: 1500, currency: 'ETB' } },
  UnitPriceInput: { sent: { amount: '2.50', currency: 'ETB' }, converted: { amount: '2.5', currency: 'ETB' } },
  Decimal: { sent: '07.50', converted: '7.5' },
};

function fillEveryField(inputType: GraphQLInputType): unknown {
  const type = getNullableType(inputType);
  if (isListType(type)) return [fillEveryField(type.ofType)];
  if (type.name in figures) return figures[type.name]!.sent;
  if (isEnumType(type)) return type.getValues()[0]!.name;
  if (!isInputObjectType(type)) return { Int: 1, Boolean: true }[type.name] ?? 'text';
  return Object.fromEntries(Object.values(type.getFields()).map((field) => [field.name, fillEveryField(field.type)]));
}

const countFigures = (input: unknown, form: 'sent' | 'converted'): number[] =>
  Object.values(figures).map((figure) => JSON.stringify(input).split(JSON.stringify(figure[form])).length - 1);

const resolvers = new Map(listProviders().map((provider) => [provider.name, provider]));

/** Calls a mutation's resolver, and returns the data from which its commands would be made. */
async function collectData(name: string, input: unknown): Promise<unknown[]> {
  const collected: unknown[] = [];
  const run = (_context: object, _envelope: object, data: object) => {
    collected.push(data);
    return Promise.resolve({ userErrors: [] });
  };
  const Resolver = resolvers.get(upperFirst(name))!;
  await new Resolver({}, {}, { run })[name]({}, input, {});
  return collected;
}

it('Every mutation converts each amount, price and quantity of its input, at any depth', async () => {
  const sentCounts: Record<string, number[]> = {};
  const convertedCounts: Record<string, number[]> = {};
  for (const { name, args } of mutations) {
    const input = fillEveryField(args[0]!.type);
    if (countFigures(input, 'sent').every((count) => count === 0)) continue;
    sentCounts[name] = countFigures(input, 'sent');
    convertedCounts[name] = countFigures(await collectData(name, input), 'converted');
  }
  expect(Object.keys(sentCounts).length).toBeGreaterThan(80);
  expect(convertedCounts).toEqual(sentCounts);
});
