// Declares the fields of the API.
import type { Type } from '@nestjs/common';
import type { Identified } from '../entities/entity-registry';
import { PageArgs } from './general.args';
import type { QueryDefinition } from '../queries/query';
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

/** The query of a thing's field also gets the thing's `id`. */
type QueryArgs<Owner, Args> = Owner extends string ? Args : Args & Identified;

export type Instances<Classes> = {
  [Index in keyof Classes]: Classes[Index] extends Provided<infer Instance> ? Instance : never;
};

interface Computed<Source, Services extends readonly Provided[]> extends Signature<Source> {
  /** The providers that `resolve` needs. */
  readonly inject?: Services;
  /** `source` is the parent's document. For a field of a root type it is the arguments, or a mutation's input. */
  resolve(source: Source, request: FieldRequest, ...services: Instances<Services>): unknown;
}

type Answered = Signature<object> & QueryDefinition<object, object | null>;

/** The cost of a field with a query, unless it names one. */
const queryCost = 20;

/** Declares a field that `resolve` computes, because it needs the parent's whole document or a provider. */
export function defineField<Source, const Services extends readonly Provided[] = []>(
  parent: Parent,
  name: string,
  field: Computed<Source, Services>,
): Type;
/**
 * Declares a field that a query answers, with the viewer's rights. The result is a provider for the feature's module.
 * It is also the query, so other queries can call its `answer`.
 */
export function defineField<Owner extends Parent, Answer extends object | null, Args = object>(
  parent: Owner,
  name: string,
  field: Signature<Args> & QueryDefinition<QueryArgs<Owner, NoInfer<Args>>, Answer>,
): Type & QueryDefinition<QueryArgs<Owner, Args>, Answer>;
export function defineField(parent: Parent, name: string, field: Answered | Computed<object, Provided[]>): Type {
  const isRoot = typeof parent === 'string';
  if ('resolve' in field)
    return createResolver(parent, name, field, (document, args, request, services) =>
      field.resolve(isRoot ? args : document, request, ...services),
    );
  const { waitsFor, latest, isAboutViewer, answer } = field;
  const resolve = isRoot ? askRootQuery(field) : askAboutParent(field);
  const resolver = createResolver(parent, name, { cost: queryCost, ...field }, withPaging(field, resolve));
  return Object.assign(resolver, { waitsFor, latest, isAboutViewer, answer });
}

function askRootQuery(query: Answered): Resolve {
  return (_root, args, { ask }) => ask(query, args);
}

/** The query also uses the roles that the viewer has only for the parent. */
function askAboutParent(query: Answered): Resolve {
  const withinParent: QueryDefinition<Identified, unknown> = {
    ...query,
    answer: async (viewer, args, models) => query.answer(await viewer.within(args.id), args, models),
  };
  return (parent, args, { ask }) => ask(withinParent, { ...args, id: (parent as Identified).id });
}

/** A field whose arguments extend `PageArgs` answers with one page. */
function withPaging({ args: Args }: Answered, resolve: Resolve): Resolve {
  if (Args !== PageArgs && !(Args?.prototype instanceof PageArgs)) return resolve;
  return (parent, args, request, services) =>
    relayPage(args as PageArgs, (page) => resolve(parent, page, request, services) as Promise<null>);
}

/** The fields that these files export, as providers for a module. Import each file with `import * as`. */
export const collectFields = (...files: readonly Readonly<Record<string, unknown>>[]): Type[] =>
  files.flatMap((file) => Object.values(file).flat()).filter(isResolver);

/** Fields that follow from other declarations, such as those of payloads. `GraphqlModule` provides them. */
export const derivedFields: Type[] = [];
