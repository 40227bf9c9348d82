import { NestFactory } from '@nestjs/core';
import { GraphQLSchemaBuilderModule, GraphQLSchemaFactory } from '@nestjs/graphql';
import type { Type } from '@nestjs/common';
import { lexicographicSortSchema, printSchema, type GraphQLSchema } from 'graphql';
import { AppModule } from '../app.module';
import { completeObjectTypes } from '../core/graphql/types/output';
import { completeSchema } from '../core/graphql/execution/complete-schema';
import { listDerivedFields } from '../core/graphql/derived-fields';

/**
 * The classes among a module's imports or providers. Factories and values are left out, since they hold no resolvers.
 */
const listClasses = (module: Type, list: 'imports' | 'providers'): Type[] =>
  ((Reflect.getMetadata(list, module) ?? []) as unknown[]).filter(
    (entry): entry is Type => typeof entry === 'function',
  );

/** The classes that the modules provide, with all resolvers among them. */
export const listProviders = (): Type[] => [
  ...listClasses(AppModule, 'imports').flatMap((module) => listClasses(module, 'providers')),
  ...listDerivedFields(),
];

/** The schema, in an order that does not depend on the order of the code. */
export async function buildSortedSchema(): Promise<GraphQLSchema> {
  const providers = listProviders();
  const builder = await NestFactory.createApplicationContext(GraphQLSchemaBuilderModule, { logger: ['error'] });
  completeObjectTypes();
  const schema = await builder.get(GraphQLSchemaFactory).create([...providers]);
  await builder.close();
  return lexicographicSortSchema(completeSchema(schema));
}

export const schemaText = async (): Promise<string> => `${printSchema(await buildSortedSchema())}\n`;
