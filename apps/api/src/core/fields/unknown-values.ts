// Checks that the ids and the filter values in a query's arguments mean something. Otherwise a mistyped argument would
// get a plausible answer, such as the reliability of an enterprise that does not exist.
// - An unknown id makes the field null, with the error NOT_FOUND.
// - An unknown value of a list's filter does not, since programs rely on getting a list. The response names the value
//   in `extensions.unknownValues` instead. The same holds for an unknown id if the field can't be null.
import type { Type } from '@nestjs/common';
import { memoize, sortBy, uniq, uniqBy } from 'es-toolkit';
import type { RequestContext, UnknownValue } from '../graphql/context';
import { notFound } from '../http/fault';
import { isFilter } from './arg-decorators';
import { findIdKind, isKnownId } from './known-ids';
import type { FieldRequest, Parent, Resolve, Signature } from './resolver';

/** One value that a client has sent, with the names of its field and its argument. */
type Given = Omit<UnknownValue, 'message'>;

/** No answer names more unknown values than this, and no more values of one argument are checked. */
const mostValues = 50;

/** Wraps the resolver of a field, so that its arguments are checked once it has an answer. */
export function withKnownValues(parent: Parent, name: string, field: Signature<object>, resolve: Resolve): Resolve {
  const { args: Args, knownValues = {} } = field;
  if (!Args || parent === 'Mutation') return resolve;
  const canBeNull = parent === 'Query' || field.nullable === true;
  const isChecked = memoize((argument: string) => argument in knownValues || findIdKind(name, argument) !== undefined);

  async function check(given: readonly Given[], answer: unknown, request: FieldRequest): Promise<unknown> {
    if (answer === null || answer === undefined || request.context.past) return answer;
    for (const value of given) {
      // A filter that takes any text declares which texts it knows. Every other checked argument is an id.
      const vocabulary = knownValues[value.argument];
      if (!vocabulary) await checkId(value, { Args: Args as Type, canBeNull, entries: listEntries(answer) }, request);
      else if (!vocabulary.isKnown(value.value))
        note(value, `This value is not known. ${vocabulary.advice}`, request.context);
    }
    return answer;
  }

  return (document, args, request, services) => {
    const answer = resolve(document, args, request, services);
    const given = listGiven(name, args, isChecked);
    return given.length === 0 ? answer : Promise.resolve(answer).then((resolved) => check(given, resolved, request));
  };
}

function listGiven(field: string, args: object, isChecked: (argument: string) => boolean): Given[] {
  const given: Given[] = [];
  for (const [argument, sent] of Object.entries(args) as [string, string | string[] | null][]) {
    if (!sent || !isChecked(argument)) continue;
    const values = Array.isArray(sent) ? uniq(sent).slice(0, mostValues) : [sent];
    for (const value of values) given.push({ field, argument, value });
  }
  return given;
}

/** Undefined if the answer is no list. */
const listEntries = (answer: unknown): readonly unknown[] | undefined =>
  Array.isArray(answer) ? answer : (answer as { readonly nodes?: readonly unknown[] }).nodes;

interface Answered {
  readonly Args: Type;
  readonly canBeNull: boolean;
  readonly entries: readonly unknown[] | undefined;
}

/** @throws Fault NOT_FOUND */
async function checkId(id: Given, { Args, canBeNull, entries }: Answered, request: FieldRequest): Promise<void> {
  const kind = findIdKind(id.field, id.argument);
  const filtersList = entries !== undefined && (isFilter(Args, id.argument) || id.argument.endsWith('Ids'));
  // A list with entries proves that its filters name something. The console's pages don't show `extensions`.
  const needsNoCheck = filtersList && (entries.length > 0 || request.context.isPage);
  if (!kind || needsNoCheck || (await isKnownId(id, request))) return;
  if (canBeNull && !filtersList) throw notFound(kind.name);
  note(id, notFound(kind.name).message, request.context);
}

/**
 * Adds a value to `extensions.unknownValues`. They are sorted, so that a subscription recognises an unchanged answer.
 */
function note(given: Given, message: string, context: RequestContext): void {
  const toKey = ({ field, argument, value }: UnknownValue) => `${field} ${argument} ${value}`;
  const unknown = { ...given, value: given.value.slice(0, 100), message };
  const all = uniqBy([...(context.unknownValues ?? []), unknown], toKey);
  context.unknownValues = sortBy(all, [toKey]).slice(0, mostValues);
}
