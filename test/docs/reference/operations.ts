// The API's queries, mutations and subscriptions, each with its subject and its refusals.
import { lowerFirst, upperFirst } from 'es-toolkit';
import { getNamedType, isInputObjectType, type GraphQLField, type GraphQLSchema } from 'graphql';
import { allAggregates, allCommands } from '@jointly/domain';
import { AppModule } from '../../../apps/api/src/app.module';
import { isResolver } from '../../../apps/api/src/core/fields/resolver';
import { listDerivedFields } from '../../../apps/api/src/core/graphql/derived-fields';
import { givenByAll } from './listed';
import { RefusalFinder } from './refusals';
import { subjectOf } from './subjects';

type Class = { readonly name: string; readonly prototype: Record<string, object> };
type Root = 'Query' | 'Mutation' | 'Subscription';

export interface Operation {
  readonly root: Root;
  readonly field: GraphQLField<unknown, unknown>;
  readonly subject: string;
  readonly refusals: readonly string[];
}

const listed = (of: object, list: string): Class[] =>
  ((Reflect.getMetadata(list, of) ?? []) as unknown[]).filter((one): one is Class => typeof one === 'function');

export function operationsOf(schema: GraphQLSchema): Operation[] {
  const provided = [
    ...listed(AppModule, 'imports').flatMap((module) =>
      listed(module, 'providers').map((one) => [one, module] as const),
    ),
    ...listDerivedFields().map((one) => [one, undefined] as const),
  ].filter(([one]) => isResolver(one));
  const finder = new RefusalFinder();
  const types = {
    Query: schema.getQueryType(),
    Mutation: schema.getMutationType(),
    Subscription: schema.getSubscriptionType(),
  };
  const operations = (Object.keys(types) as Root[]).flatMap((root) =>
    Object.values(types[root]!.getFields()).map((field): Operation => {
      const [resolver, module] = provided.find(([{ prototype }]) => resolves(prototype[field.name], root))!;
      const about = module?.name.replace(/Module$/, '') ?? categoryOf(field.name) ?? getNamedType(field.type).name;
      const refusals = root === 'Mutation' ? refusalsOf(field, resolver, finder) : [];
      return { root, field, subject: subjectOf(lowerFirst(about)), refusals };
    }),
  );
  finder.close();
  return operations;
}

const resolves = (method: object | undefined, root: Root): boolean =>
  method !== undefined && Reflect.getMetadata('graphql:resolver_type', method) === root;

const categoryOf = (mutation: string): string | undefined =>
  allAggregates.find(({ commands }) => commands.some(({ type }) => type === upperFirst(mutation)))?.category;

function refusalsOf({ name, args }: Operation['field'], resolver: Class, finder: RefusalFinder): string[] {
  // `decide` sends the step that a proposal names, so its code does not lead to them.
  const commands = allCommands.filter(({ type, isStep }) => (name === 'decide' ? isStep : type === upperFirst(name)));
  const services = listed(resolver, 'design:paramtypes').filter((one) => !['Queries', 'Mutations'].includes(one.name));
  const input = getNamedType(args[0]!.type);
  const hasTime = isInputObjectType(input) && 'occurredAt' in input.getFields();
  const starts = [resolver, ...commands, hasTime && 'OCCURRED_IN_THE_FUTURE'];
  return finder.reachedFrom(starts, services).filter((code) => !givenByAll.includes(code));
}
