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

/**
 * Builds a request with a valid input for each mutation. The second list has the erasures, which have to be sent last.
 */
export function requestsAbout(named: Named, idempotencyKey: string): readonly [Request[], Request[]] {
  const requests = mutations.map(({ name, args: [input] }) => {
    // An id under the mutation's own name replaces the usual ids, for this mutation only.
    const partId = named[name];
    const ids = {
      ...named,
      ...(partId &&
        (name.endsWith('LostPhone')
          ? { personId: partId }
          : { itemId: partId, costId: partId, invoiceId: partId, suggestionId: partId, recordId: partId })),
    };
    return {
      name,
      query: `mutation ($input: ${String(input!.type)}) { ${name}(input: $input) { userErrors { code path } } }`,
      variables: { input: { ...(sample('input', input!.type, ids) as object), idempotencyKey } },
    };
  });
  const erases = ({ name }: Request): boolean => name.startsWith('erase');
  return [requests.filter((request) => !erases(request)), requests.filter(erases)];
}

/**
 * Builds one document for each query, since one document with all of them would cost too much.
 * @param ofMember whether the queries are also filtered by one member, where they can be
 */
export const questionsAbout = (named: Named, ofMember: boolean): string[] =>
  questions.map((question) => `{ ${writeQuery(question, named, ofMember)} }`);

function writeQuery({ name, args, type }: Operation, named: Named, ofMember: boolean): string {
  const ids = { ...named, id: named[name] ?? 'none' };
  const passed = args
    .filter(
      (arg) =>
        isRequiredArgument(arg) ||
        ['first', 'text'].includes(arg.name) ||
        (ofMember && /^(enterprise|party)Id$/.test(arg.name)),
    )
    .map((arg) => `${arg.name}: ${print(astFromValue(sample(arg.name, arg.type, ids), arg.type)!)}`);
  const selection = isCompositeType(getNamedType(type)) ? '{ __typename }' : '';
  return `${name}${passed.length > 0 ? `(${passed.join(', ')})` : ''} ${selection}`;
}
