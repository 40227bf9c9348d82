import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  astFromValue,
  buildSchema,
  getNamedType,
  isCompositeType,
  isRequiredArgument,
  print,
  type GraphQLEnumType,
  type GraphQLField,
} from 'graphql';
import { sample, type Named } from './samples';

export const schema = buildSchema(readFileSync(resolve(__dirname, '../../../schema.graphql'), 'utf8'));
type Operation = GraphQLField<unknown, unknown>;
const questions = Object.values(schema.getQueryType()!.getFields());
const mutations = Object.values(schema.getMutationType()!.getFields());

export const operations = [...questions, ...mutations].map(({ name }) => name);
export const roles = (schema.getType('Role') as GraphQLEnumType).getValues().map(({ name }) => name);

export interface Request {
  readonly name: string;
  readonly query: string;
  readonly variables: object;
}

/** Each mutation, with something that fits it, and those apart that take somebody away. */
export function requestsAbout(named: Named, idempotencyKey: string): readonly [Request[], Request[]] {
  const all = mutations.map(({ name, args: [input] }) => {
    const part = named[name];
    const about = {
      ...named,
      ...(part && (name.endsWith('LostPhone') ? { personId: part } : { itemId: part, costId: part, invoiceId: part })),
    };
    return {
      name,
      query: `mutation ($input: ${String(input!.type)}) { ${name}(input: $input) { userErrors { code path } } }`,
      variables: { input: { ...(sample('input', input!.type, about) as object), idempotencyKey } },
    };
  });
  const erases = ({ name }: Request): boolean => name.startsWith('erase');
  return [all.filter((one) => !erases(one)), all.filter(erases)];
}

/** All questions: of one member, or of everything that each can be asked about. Together they would cost too much. */
export const questionsAbout = (named: Named, ofMember: boolean): string[] =>
  questions.map((question) => `{ ${asked(question, named, ofMember)} }`);

function asked({ name, args, type }: Operation, named: Named, ofMember: boolean): string {
  const about = { ...named, id: named[name] ?? 'none' };
  const given = args
    .filter(
      (arg) =>
        isRequiredArgument(arg) ||
        ['first', 'text'].includes(arg.name) ||
        (ofMember && /^(enterprise|party)Id$/.test(arg.name)),
    )
    .map((arg) => `${arg.name}: ${print(astFromValue(sample(arg.name, arg.type, about), arg.type)!)}`);
  const selection = isCompositeType(getNamedType(type)) ? '{ __typename }' : '';
  return `${name}${given.length > 0 ? `(${given.join(', ')})` : ''} ${selection}`;
}
