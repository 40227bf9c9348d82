// Makes the path of every refusal name a part of the mutation's own input. A command names its own fields, and these
// can differ: the server looks some of them up, and one mutation can send several commands.
import { isPlainObject } from 'es-toolkit';
import { defaultFieldResolver, getNullableType, isInputObjectType, isListType } from 'graphql';
import type { GraphQLInputType, GraphQLSchema } from 'graphql';
import type { JsonObject } from '@jointly/kernel';
import type { Answer } from '../../commands/handler';
import type { RequestContext } from '../context';

/** This mutation names a row of its spreadsheet as "rows.3". Released programs have no other way to find that row. */
const namesRowOfFile = (mutation: string, path: string): boolean =>
  mutation === 'importPastActions' && /^rows\.\d+$/.test(path);

export function errorPaths(schema: GraphQLSchema): GraphQLSchema {
  for (const mutation of Object.values(schema.getMutationType()?.getFields() ?? {})) {
    const { name, resolve = defaultFieldResolver } = mutation;
    const type = mutation.args.find((arg) => arg.name === 'input')?.type;
    if (!type) continue;
    mutation.resolve = async (root, args: { input: object }, context: RequestContext, info) => {
      const answer = (await resolve(root, args, context, info)) as Answer;
      // A page finds the place in its form by itself.
      if (context.isPage || answer.userErrors.length === 0) return answer;
      const place = (path: string | null) =>
        path === null || namesRowOfFile(name, path) ? path : placeInInput(path, type, args.input);
      return { ...answer, userErrors: answer.userErrors.map((error) => ({ ...error, path: place(error.path) })) };
    };
  }
  return schema;
}

/** Maps a command's field to the other name that it can have in a mutation's input. */
const otherNames = new Map([
  ['costId', 'corrects'],
  ['datedAt', 'paidAt'],
  ['invoiceId', 'corrects'],
  ['itemId', 'replaces'],
  ['offerId', 'corrects'],
]);

/**
 * Translates the path of a command's field into a path in the input. It keeps the first steps, as far as the input's
 * type has them. If a later step names a field that was sent exactly once below them, the path continues there. So
 * "payments.2.datedAt" becomes "payments.2.paidAt", or else "payments.2". The row always stays the same, since clients
 * learn from it which rows were refused.
 */
function placeInInput(path: string, type: GraphQLInputType, input: object): string | null {
  const steps = path.split('.');
  const knownSteps = takeKnownSteps(steps, type);
  const otherSteps = steps.slice(knownSteps.length);
  const sentPart = knownSteps.reduce<unknown>((outer, step) => (outer as JsonObject | undefined)?.[step], input);
  for (const [index, name] of otherSteps.entries()) {
    const [place, ...otherPlaces] = findField(name, sentPart);
    if (!place || otherPlaces.length > 0) continue;
    return takeKnownSteps([...knownSteps, ...place, ...otherSteps.slice(index + 1)], type).join('.');
  }
  return knownSteps.join('.') || null;
}

/** Returns the steps of a path up to the first one that the type does not have. */
function takeKnownSteps([step, ...rest]: readonly string[], outerType: GraphQLInputType): string[] {
  if (step === undefined) return [];
  const type = getNullableType(outerType);
  if (isListType(type)) return /^\d+$/.test(step) ? [step, ...takeKnownSteps(rest, type.ofType)] : [];
  const field = isInputObjectType(type) ? type.getFields()[step] : undefined;
  return field ? [step, ...takeKnownSteps(rest, field.type)] : [];
}

/** Lists the paths of the fields with this name, outside of lists. */
function findField(name: string, value: unknown): string[][] {
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    key === name || key === otherNames.get(name) ? [[key]] : findField(name, inner).map((path) => [key, ...path]),
  );
}
