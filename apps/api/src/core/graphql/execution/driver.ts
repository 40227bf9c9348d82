import { orThrow } from '@jointly/kernel';
import { Inject } from '@nestjs/common';
import { GraphQLSchemaFactory, type GqlModuleOptions } from '@nestjs/graphql';
import { ResolversExplorerService } from '@nestjs/graphql/dist/services/resolvers-explorer.service.js';
import { MercuriusDriver } from '@nestjs/mercurius';
import { lexicographicSortSchema, type GraphQLFieldResolver, type GraphQLSchema } from 'graphql';
import { completeObjectTypes } from '../types/output';
import { listObjectTypes } from './object-types';

type Resolver = GraphQLFieldResolver<unknown, unknown>;
type ExploredResolver = Resolver | { readonly subscribe: Resolver };
type Resolvers = Readonly<Record<string, Readonly<Record<string, ExploredResolver>> | undefined>>;

/** Unwraps a resolver that Nest has found. A subscription's method returns the present value, as a query's does. */
const toResolver = (explored: ExploredResolver): Resolver => ('subscribe' in explored ? explored.subscribe : explored);

/**
 * Builds the schema and adds the resolvers to its fields. Nest's own driver prints the schema, parses it and builds it
 * again to add them, which takes a sixth of a server's start.
 */
export class SchemaDriver extends MercuriusDriver {
  @Inject(GraphQLSchemaFactory) private readonly schemas!: GraphQLSchemaFactory;
  @Inject(ResolversExplorerService) private readonly explorer!: ResolversExplorerService;

  override async generateSchema({ transformSchema }: GqlModuleOptions): Promise<GraphQLSchema> {
    completeObjectTypes();
    // Mercurius checks the schema, and one check is enough.
    const schema = await this.schemas.create(this.explorer.getAllCtors(), { skipCheck: true });
    const resolvers = this.explorer.explore() as Resolvers;
    for (const type of listObjectTypes(schema)) {
      // A type inherits the resolvers of its interfaces, and its own resolvers override those.
      const inherited = type.getInterfaces().map(({ name }) => resolvers[name]);
      const fieldResolvers = Object.assign({}, ...inherited, resolvers[type.name]) as NonNullable<Resolvers[string]>;
      for (const [name, field] of Object.entries(type.getFields()))
        if (fieldResolvers[name]) field.resolve = toResolver(fieldResolvers[name]);
    }
    const transform = orThrow(transformSchema, 'the option transformSchema');
    return lexicographicSortSchema(await transform(schema));
  }
}
