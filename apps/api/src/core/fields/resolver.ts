// Generates the resolver class that Nest needs for a field. Features don't call this directly, but use `defineField`.
import { Dependencies, UseGuards, type CanActivate, type Type } from '@nestjs/common';
import * as nest from '@nestjs/graphql';
import type { TObject } from '@sinclair/typebox';
import { upperFirst } from 'es-toolkit';
import type { AllReadModels } from '@jointly/installation';
import type { RequestContext } from '../graphql/context';
import type { Interface } from '../graphql/types/interfaces';
import { toOutputType, type FieldType } from '../graphql/types/output';
import { checkArguments } from './check-arguments';
import { READ_MODELS } from '../installation/tokens';
import { Queries } from '../queries/queries.service';
import type { Ask } from '../queries/query';

/** The type that gets the field: a root type, or another type by its shape or its class. */
export type Parent = 'Query' | 'Mutation' | 'Subscription' | TObject | Interface;

/** Everything in the declaration of a field, except how its value is found. */
export interface Signature<Args> {
  readonly description: string;
  readonly type: FieldType;
  /** Fields of `Query` are always nullable: null stands for what the viewer may not see. */
  readonly nullable?: boolean;
  /** A class whose decorators describe and check the arguments. */
  readonly args?: Type<Args>;
  /** For filters that take any text: which texts mean something, and what to tell a client that sends another. */
  readonly knownValues?: Readonly<
    Record<string, { isKnown(this: void, value: string): boolean; readonly advice: string }>
  >;
  /** For a mutation: the type of its one argument, `input`. */
  readonly input?: Type;
  /** The cost, if it is more than reading a few documents; 100 is about one millisecond of one core. */
  readonly cost?: number;
  /** For a plain list that is costly to answer whole: the default and the largest value of its argument `first`. */
  readonly pageSize?: number;
  /** False for a connection that must not be read to its end for `totalCount`, since each entry takes much work. */
  readonly isCounted?: boolean;
  /** Set if the value is stored encrypted. Clients get its plain text. */
  readonly sealed?: true | undefined;
  readonly guard?: Type<CanActivate>;
}

/** The request in which a field is resolved. */
export interface FieldRequest {
  readonly context: RequestContext;
  /** Runs a query with the rights of the viewer. */
  readonly ask: Ask;
  /** Like `ask`, but with another context than the request's own. */
  readonly askIn: (context: RequestContext) => Ask;
  /** The read models of all associations. They check no rights, so prefer `ask`. */
  readonly models: AllReadModels;
}

/** The class by which a provider is injected. */
export type Provided<Instance = unknown> = abstract new (...dependencies: never[]) => Instance;

export type Resolve = (parent: object, args: object, request: FieldRequest, services: readonly unknown[]) => unknown;

const resolvers = new Set<unknown>();

export const isResolver = (value: unknown): value is Type => resolvers.has(value);

/** Returns a resolver class with one method, which validates the arguments and calls `resolve`. */
export function createResolver(
  parent: Parent,
  name: string,
  field: Signature<object> & { readonly inject?: readonly Provided[] },
  resolve: Resolve,
): Type {
  const { args: Args, cost, sealed, pageSize, guard, inject = [] } = field;
  const parentType = typeof parent === 'string' ? undefined : (toOutputType(parent) as Type);
  const resolverDecorator = parentType ? nest.Resolver(() => parentType) : nest.Resolver();

  @resolverDecorator
  @Dependencies(Queries, READ_MODELS, ...inject)
  class FieldResolver {
    readonly #resolve: (document: object, args: object, context: RequestContext) => unknown;

    constructor(queries: Queries, models: AllReadModels, ...services: unknown[]) {
      const askIn: FieldRequest['askIn'] = (context) => (query, queryArgs) => queries.ask(context, query, queryArgs);
      this.#resolve = (document, args, context) =>
        resolve(document, args, { context, models, ask: askIn(context), askIn }, services);
    }

    /** The class and its method have the field's name, so that stack traces show it. */
    @fieldDecorator(parent, name, field)
    @nest.Extensions({ cost, sealed, pageSize })
    [name](document: object, args: object, context: RequestContext): unknown {
      if (Args) checkArguments(Args, args);
      return this.#resolve(document, args, context);
    }
  }
  if (guard) UseGuards(guard)(FieldResolver);
  declareArguments(FieldResolver.prototype, name, field);
  resolvers.add(FieldResolver);
  return Object.defineProperty(FieldResolver, 'name', { value: upperFirst(name) });
}

/** Returns Nest's decorator `Query`, `Mutation`, `Subscription` or `ResolveField`, depending on the parent. */
function fieldDecorator(parent: Parent, name: string, field: Signature<object>): MethodDecorator {
  const type = toOutputType(field.type);
  const options = {
    name,
    description: field.description,
    nullable: parent === 'Query' || field.nullable === true,
  };
  return typeof parent === 'string' ? nest[parent](() => type, options) : nest.ResolveField(() => type, options);
}

/**
 * Decorates the parameters of the method as `(@Parent() document, @Args() args, @Context() context)`. A field without
 * arguments needs none of this: Nest then passes on GraphQL's own parameters, and calls the method without a wrapper.
 */
function declareArguments(prototype: object, method: string, { args, input }: Signature<object>): void {
  const type = input ?? args;
  if (!type) return;
  const argsDecorator = input ? nest.Args('input', { type: () => type }) : nest.Args({ type: () => type });
  nest.Parent()(prototype, method, 0);
  argsDecorator(prototype, method, 1);
  nest.Context()(prototype, method, 2);
}
