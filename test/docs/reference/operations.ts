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

/** A resolver class, and the Nest module that provides it. A resolver that is derived from a command has no module. */
interface Provided {
  readonly resolver: Class;
  readonly module?: Class;
}

/** Reads the classes that a decorator has stored on its target, such as the `providers` of a module. */
function readClasses(target: object, metadataKey: string): Class[] {
  const entries = (Reflect.getMetadata(metadataKey, target) ?? []) as unknown[];
  return entries.filter((entry): entry is Class => typeof entry === 'function');
}

function listResolvers(): Provided[] {
  const ofModules = readClasses(AppModule, 'imports').flatMap((module) =>
    readClasses(module, 'providers').map((resolver) => ({ resolver, module })),
  );
  const derived = listDerivedFields().map((resolver) => ({ resolver }));
  return [...ofModules, ...derived].filter(({ resolver }) => isResolver(resolver));
}

export function operationsOf(schema: GraphQLSchema): Operation[] {
  const resolvers = listResolvers();
  const finder = new RefusalFinder();
  const types = {
    Query: schema.getQueryType(),
    Mutation: schema.getMutationType(),
    Subscription: schema.getSubscriptionType(),
  };
  const operations = (Object.keys(types) as Root[]).flatMap((root) =>
    Object.values(types[root]!.getFields()).map((field): Operation => {
      const { resolver, module } = resolvers.find((provided) =>
        resolves(provided.resolver.prototype[field.name], root),
      )!;
      const topic = module?.name.replace(/Module$/, '') ?? categoryOf(field.name) ?? getNamedType(field.type).name;
      const refusals = root === 'Mutation' ? findRefusals(field, resolver, finder) : [];
      return { root, field, subject: subjectOf(lowerFirst(topic)), refusals };
    }),
  );
  finder.close();
  return operations;
}

const resolves = (method: object | undefined, root: Root): boolean =>
  method !== undefined && Reflect.getMetadata('graphql:resolver_type', method) === root;

const categoryOf = (mutation: string): string | undefined =>
  allAggregates.find(({ commands }) => commands.some(({ type }) => type === upperFirst(mutation)))?.category;

function findRefusals({ name, args }: Operation['field'], resolver: Class, finder: RefusalFinder): string[] {
  // `decide` sends the step that a proposal names, so its code does not lead to them.
  const commands = allCommands.filter(({ type, isStep }) => (name === 'decide' ? isStep : type === upperFirst(name)));
  const injected = readClasses(resolver, 'design:paramtypes');
  const services = injected.filter((service) => !['Queries', 'Mutations'].includes(service.name));
  const input = getNamedType(args[0]!.type);
  const hasTime = isInputObjectType(input) && 'occurredAt' in input.getFields();
  const starts = [resolver, ...commands, hasTime && 'OCCURRED_IN_THE_FUTURE'];
  return finder.reachedFrom(starts, services).filter((code) => !givenByAll.includes(code));
}
