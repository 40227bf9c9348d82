// Makes the queries and fields of the API.
import type { Type } from '@nestjs/common';
import { Args, ArgsType, Context, Parent, Query, ResolveField, Resolver } from '@nestjs/graphql';
import { Costs } from '../graphql/cost';
import type { RequestContext } from '../graphql/context';
import { checkArguments } from '../graphql/validate';
import { PageArgs } from './arguments.graphql';
import { Queries, type QueryDefinition } from './queries';
import { relayPage } from './relay';

@ArgsType()
class NoArgs {}

interface Field<Args> {
  readonly type: Type | [Type];
  readonly args?: Type<Args>;
  readonly description: string;
  readonly nullable?: boolean;
  /** The cost, if it is more than reading a few documents; 100 is about one millisecond of one core. */
  readonly cost?: number;
}

/** The cost of a query that names none. */
const usualCost = 20;

/** Checks the arguments, and asks for the answer or for one page of it. */
function answer<Asked extends object>(type: Type<Asked>, args: Asked, ask: (args: Asked) => Promise<object | null>) {
  checkArguments(type, args);
  const isPaged = Object.is(type, PageArgs) || type.prototype instanceof PageArgs;
  return isPaged ? relayPage(args as Asked & PageArgs, ask as () => Promise<null>) : ask(args);
}

/**
 * Makes a query of the API. The answer is null if there is nothing that the viewer may see. The method has the query's
 * name, so that stack traces show it.
 */
export function queryField<Asked extends object>(
  name: string,
  query: QueryDefinition<NoInfer<Asked>, object | null>,
  { type, args: Asked = NoArgs as Type<Asked>, cost = usualCost, ...options }: Field<Asked>,
): Type {
  @Resolver()
  class QueryField {
    constructor(private readonly queries: Queries) {}

    @Query(() => type, { name, ...options, nullable: true })
    @Costs(cost)
    async [name](@Args({ type: () => Asked }) args: Asked, @Context() context: RequestContext): Promise<object | null> {
      return await answer(Asked, args, (asked) => this.queries.ask(context, query, asked));
    }
  }
  return QueryField;
}

/**
 * Makes a field with a query and arguments of its own, for a type such as a joint action. The query also uses roles
 * that the viewer has only for this one thing.
 */
export function fieldOf<Asked extends object>(
  thing: Type,
  name: string,
  query: QueryDefinition<NoInfer<Asked> & { id: string }, object | null>,
  { type, args: Asked = NoArgs as Type<Asked>, cost = usualCost, ...options }: Field<Asked>,
): Type {
  const inThing: typeof query = {
    ...query,
    answer: async (viewer, asked, models) => query.answer(await viewer.within(asked.id), asked, models),
  };

  @Resolver(() => thing)
  class ThingField {
    constructor(private readonly queries: Queries) {}

    @ResolveField(name, () => type, options)
    @Costs(cost)
    async [name](
      @Parent() { id }: { readonly id: string },
      @Args({ type: () => Asked }) args: Asked,
      @Context() context: RequestContext,
    ): Promise<object | null> {
      return await answer(Asked, args, (asked) => this.queries.ask(context, inThing, { ...asked, id }));
    }
  }
  return ThingField;
}
