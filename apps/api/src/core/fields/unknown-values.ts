// Keeps a wrong argument from getting a plausible answer, such as the reliability of an enterprise that does not exist.
// An unknown id makes the field null. An unknown value of a filter leaves the list as it is, since programs rely on
// getting a list, and is named in `extensions.unknownValues`.
import { sortBy, uniq, uniqBy } from 'es-toolkit';
import type { RequestContext, UnknownValue } from '../graphql/context';
import { notFound } from '../http/fault';
import { filterAsync } from '../queries/filter-async';
import { defineQuery } from '../queries/query';
import { isFilter } from './arg-decorators';
import { findIdKind, type IdKind } from './known-ids';
import type { Parent, Resolve, Signature } from './resolver';

type Given = Omit<UnknownValue, 'message'>;

/** No answer names more unknown values than this. */
const mostNamed = 20;

/** Wraps the resolver of a field, so that its arguments are checked once it has an answer. */
export function withKnownValues(parent: Parent, name: string, field: Signature<object>, resolve: Resolve): Resolve {
  const { args: Args, knownValues = {} } = field;
  if (!Args || parent === 'Mutation') return resolve;
  const canBeNull = parent === 'Query' || field.nullable === true;
  const isChecked = (argument: string) => argument in knownValues || findIdKind(name, argument) !== undefined;

  const check = async (given: readonly Given[], ...[document, args, request, services]: Parameters<Resolve>) => {
    const answer = await resolve(document, args, request, services);
    if (answer === null || answer === undefined || request.context.past) return answer;
    noteUnknownWords(given, knownValues, request.context);
    // A list with entries proves that the ids in its filters exist.
    const ids = given.filter(
      ({ argument }) => !(argument in knownValues) && (isEmpty(answer) || !isFilter(Args, argument)),
    );
    for (const { kind, ...id } of ids.length > 0 ? await request.ask(findUnknownIds, { ids }) : []) {
      if (canBeNull && !isFilter(Args, id.argument)) throw notFound(kind.name);
      note({ ...id, message: notFound(kind.name).message }, request.context);
    }
    return answer;
  };
  return (document, args, request, services) => {
    const given = listGiven(name, args, isChecked);
    return given.length > 0
      ? check(given, document, args, request, services)
      : resolve(document, args, request, services);
  };
}

function listGiven(field: string, args: object, isChecked: (argument: string) => boolean): Given[] {
  return Object.entries(args).flatMap(([argument, given]: [string, unknown]) => {
    if (!given || !isChecked(argument)) return [];
    return uniq([given].flat()).map((value) => ({ field, argument, value: value as string }));
  });
}

function isEmpty(answer: unknown): boolean {
  const entries = Array.isArray(answer) ? answer : (answer as { readonly nodes?: readonly unknown[] }).nodes;
  return !entries?.length;
}

const findUnknownIds = defineQuery({
  waitsFor: [],
  // The field itself has checked the viewer's rights.
  isAboutViewer: () => true,
  answer(_viewer, { ids }: { readonly ids: readonly Given[] }, models) {
    const withKinds = ids.map((id) => ({ ...id, kind: findIdKind(id.field, id.argument) as IdKind }));
    return filterAsync(withKinds, async ({ value, kind }) => !(await kind.exists(value, models)));
  },
});

function noteUnknownWords(
  given: readonly Given[],
  known: Signature<object>['knownValues'] = {},
  context: RequestContext,
) {
  for (const word of given) {
    const { isKnown, advice } = known[word.argument] ?? {};
    if (isKnown && !isKnown(word.value)) note({ ...word, message: `This value is not known. ${advice}` }, context);
  }
}

/** The values are sorted, so that a subscription recognises an unchanged answer. */
function note(unknown: UnknownValue, context: RequestContext): void {
  const toKey = ({ field, argument, value }: UnknownValue) => `${field} ${argument} ${value}`;
  const all = uniqBy([...(context.unknownValues ?? []), { ...unknown, value: unknown.value.slice(0, 100) }], toKey);
  context.unknownValues = sortBy(all, [toKey]).slice(0, mostNamed);
}
