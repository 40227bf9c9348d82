// Declares the fields of the API. `defineField` takes the place of a hand-written Nest resolver class with one method.
// It returns such a class, which the feature's module lists among its providers.
//
// A field has one of two forms:
// - With `waitsFor` and `answer`, it is a query. The server waits for the read models, and passes in the `Viewer`.
// - With `resolve` and perhaps `inject`, it is a plain resolver. It gets the parent's document and Nest's providers.
import type { Type } from '@nestjs/common';
import { omit, once } from 'es-toolkit';
import type { Identified } from '../entities/entity-registry';
import { PageArgs } from './general.args';
import type { QueryDefinition } from '../queries/query';
import type { Connection } from '../graphql/types/connection';
import { countEntries } from '../lists/counting';
import { relayPage } from '../lists/relay';
import {
  createResolver,
  isResolver,
  type FieldRequest,
  type Parent,
  type Provided,
  type Resolve,
  type Signature,
} from './resolver';
import { withKnownValues } from './unknown-values';

/** The arguments that `answer` gets. Unless the field is on a root type, they include the `id` of its parent. */
type QueryArgs<ParentType, Args> = ParentType extends string ? Args : Args & Identified;

/** Maps a list of provider classes to the list of their instances. */
export type Instances<Classes> = {
  [Index in keyof Classes]: Classes[Index] extends Provided<infer Instance> ? Instance : never;
};

interface ResolvedField<Source, Services extends readonly Provided[]> extends Signature<Source> {
  /** The providers that `resolve` needs. */
  readonly inject?: Services;
  /** `source` is the parent's document. For a field of a root type it is the arguments, or a mutation's input. */
  resolve(source: Source, request: FieldRequest, ...services: Instances<Services>): unknown;
}

type QueryField = Signature<object> & QueryDefinition<object, object | boolean | null>;

/** What a field with a query costs in the work budget, unless it sets its own `cost`. */
const queryCost = 20;

/** Declares a field that `resolve` computes, because it needs the parent's whole document or a provider. */
export function defineField<Source, const Services extends readonly Provided[] = []>(
  parent: Parent,
  name: string,
  field: ResolvedField<Source, Services>,
): Type;
/**
 * Declares a field that a query answers, with the viewer's rights. The result is a provider for the feature's module.
 * It is also the query, so other queries can call its `answer`.
 */
export function defineField<ParentType extends Parent, Answer extends object | boolean | null, Args = object>(
  parent: ParentType,
  name: string,
  field: Signature<Args> & QueryDefinition<QueryArgs<ParentType, NoInfer<Args>>, Answer>,
): Type & QueryDefinition<QueryArgs<ParentType, Args>, Answer>;
export function defineField(parent: Parent, name: string, field: QueryField | ResolvedField<object, Provided[]>): Type {
  const isRoot = typeof parent === 'string';
  const create = (signature: Parameters<typeof createResolver>[2], resolve: Resolve) =>
    createResolver(parent, name, signature, withKnownValues(parent, name, signature, resolve));
  if ('resolve' in field)
    return create(field, (document, args, request, services) =>
      field.resolve(isRoot ? args : document, request, ...services),
    );
  const resolve = isRoot ? askRootQuery(field) : askAboutParent(field);
  const resolver = create({ cost: queryCost, ...field }, withPaging(field, resolve, isRoot));
  // With these properties, the class is also a `QueryDefinition`.
  const { waitsFor, latest, isAboutViewer, answer } = field;
  return Object.assign(resolver, { waitsFor, latest, isAboutViewer, answer });
}

function askRootQuery(query: QueryField): Resolve {
  return (_root, args, { ask }) => ask(query, args);
}

/** Runs the query with the parent's id. Roles that the viewer has only for this parent count too. */
function askAboutParent(query: QueryField): Resolve {
  const withinParent: QueryDefinition<Identified, unknown> = {
    ...query,
    answer: async (viewer, args, models) => query.answer(await viewer.within(args.id), args, models),
  };
  return (parent, args, { ask }) => ask(withinParent, { ...args, id: (parent as Identified).id });
}

/** A field whose arguments extend `PageArgs` answers with one page. */
function withPaging(
  { args: Args, cost = queryCost, isCounted = true }: QueryField,
  resolve: Resolve,
  isRoot: boolean,
): Resolve {
  const isPaged = Args === PageArgs || Args?.prototype instanceof PageArgs;
  if (!isPaged) return resolve;
  return async (parent, args, request, services) => {
    const read = (pageArgs: PageArgs, { ask } = request) =>
      resolve(parent, pageArgs, { ...request, ask }, services) as Promise<Connection<unknown> | null>;
    const page = await relayPage(args as PageArgs, read);
    if (!page || typeof page.totalCount === 'number') return page;
    if (isWholeList(page, args as PageArgs)) return { ...page, totalCount: page.edges.length };
    // The console's pages would rather be quick, and a subscription's cost does not cover the lists within its answer.
    const { isPage, live } = request.context;
    if (!isCounted || isPage || (live && !isRoot)) return page;
    const count = once(() => {
      const counting = { ...request, ask: request.askIn({ ...request.context, isCounting: true }) };
      const filter = omit(args as PageArgs, ['last', 'before']);
      return countEntries((pageArgs) => read({ ...filter, ...pageArgs }, counting), cost, request.context);
    });
    return { ...page, count };
  };
}

const isWholeList = ({ pageInfo }: Connection<unknown>, { after, before }: PageArgs): boolean =>
  !after && !before && !pageInfo.hasNextPage && !pageInfo.hasPreviousPage;

/** The fields that these files export, as providers for a module. Import each file with `import * as`. */
export const collectFields = (...files: readonly Readonly<Record<string, unknown>>[]): Type[] =>
  files.flatMap((file) => Object.values(file).flat()).filter(isResolver);

/** Fields that follow from other declarations, such as those of payloads. `GraphqlModule` provides them. */
export const derivedFields: Type[] = [];
