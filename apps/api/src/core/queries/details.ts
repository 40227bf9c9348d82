import type { Type } from '@nestjs/common';
import { Context, Extensions, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import type { TObject } from '@sinclair/typebox';
import type { RequestContext } from '../graphql/context';
import { shownField } from '../graphql/output';
import { Queries, type QueryDefinition } from './queries';

interface Listed {
  readonly id: string;
}
type Details = Readonly<Record<string, unknown>>;

/**
 * Adds to a type of the API the fields that lists do not need. `query` reads all of them together, once for each thing
 * in a request, and only if a client asks for one of them.
 */
export function detailsOf(parentType: Type, shape: TObject, query: QueryDefinition<{ id: string }, object>): Type {
  @Resolver(() => parentType)
  class DetailsResolver {
    constructor(private readonly queries: Queries) {}

    details({ id }: Listed, context: RequestContext): Promise<Details> {
      return this.queries.ask(context, query, { id }) as Promise<Details>;
    }
  }
  // The fields follow from the shape, so their methods are added here, and the decorators are called as functions.
  const prototype = DetailsResolver.prototype;
  for (const name of Object.keys(shape.properties)) {
    const read = async function (this: DetailsResolver, of: Listed, context: RequestContext): Promise<unknown> {
      return (await this.details(of, context))[name];
    };
    const method = { value: read, configurable: true, writable: true };
    Object.defineProperty(prototype, name, method);
    const { type, options } = shownField(shape, name);
    if (shape.properties[name]!.sealed) Extensions({ sealed: true })(prototype, name, method);
    ResolveField(name, type as () => Type, options)(prototype, name, method);
    Parent()(prototype, name, 0);
    Context()(prototype, name, 1);
  }
  return Object.defineProperty(DetailsResolver, 'name', { value: `${shape.title}Details` });
}
