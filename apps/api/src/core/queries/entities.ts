// Finds things by their ids, for viewers who may see them.
import type { Type } from '@nestjs/common';
import { readModels } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { ChangedEntity } from '../commands/mutations';
import { fieldName } from '../graphql/field-name';
import { Node } from '../graphql/node.graphql';
import { entityType } from '../graphql/output';
import type { PayloadField } from '../graphql/payload';
import { notFound } from '../http/fault';
import type { EntityType } from '../graphql/entity-types';
import { IdArgs } from './arguments.graphql';
import { queryField } from './fields';
import { defineQuery, namesIn } from './queries';
import { byIds, entitiesByIds, typeOfId, type Entity, type Found } from './register-entities';
import type { Viewer } from './viewer';

/** Things of any type, each with the name of its type. */
export async function nodesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Found[]> {
  const load = async (__typename: ReturnType<typeof typeOfId>, idsOfType: readonly string[]): Promise<Found[]> => {
    const loaded = await entitiesByIds(__typename).answer(viewer, idsOfType, models);
    return loaded.flatMap((entity) => (entity ? [{ __typename, ...entity }] : []));
  };
  const types = [...new Set(ids.map(typeOfId))];
  const found = (
    await Promise.all(
      types.map((type) =>
        load(
          type,
          ids.filter((id) => typeOfId(id) === type),
        ),
      ),
    )
  ).flat();
  // The id of an account item can begin with that of its cause, as in `consortium_…_held`.
  const known = new Set(found.map(({ id }) => id));
  const others = ids.filter((id) => !known.has(id) && typeOfId(id) !== 'AccountItem' && /_.*_/.test(id));
  return others.length > 0 ? [...found, ...(await load('AccountItem', others))] : found;
}

export const nodeEntity: Entity = { type: 'Node', query: byIds(readModels, nodesShownTo) };

/** Anything by its id. @throws Fault NOT_FOUND */
const node = defineQuery({
  waitsFor: readModels.map(({ name }) => name),
  answer: async (viewer, { id }: IdArgs, models): Promise<object> => {
    const [found] = await nodesShownTo(viewer, [id], models);
    if (!found) throw notFound('thing');
    return found;
  },
});

export const nodeQuery = queryField('node', node, {
  type: Node as never,
  args: IdArgs,
  description: 'A thing by its id. Null if it does not exist or the viewer may not see it.',
});

/** The query for one thing by its id. */
export function entityQuery(type: EntityType, description: string): Type {
  const query = defineQuery({
    waitsFor: [() => namesIn(entitiesByIds(type).waitsFor)],
    answer: async (viewer, { id }: IdArgs, models): Promise<object> => {
      const [found] = await entitiesByIds(type).answer(viewer, [id], models);
      if (!found) throw notFound(type.replace(/\B[A-Z]/g, ' $&').toLowerCase());
      return found;
    },
  });
  return queryField(fieldName(type), query, { type: entityType(type), args: IdArgs, description });
}

/**
 * A payload's field for a thing that the mutation changed. Unless stated otherwise, it is the thing whose stream the
 * command decided on.
 */
export const changedEntity = (
  type: EntityType,
  idIn: (written: ChangedEntity) => string | undefined = ({ id }) => id,
): PayloadField => ({
  field: fieldName(type),
  type: () => entityType(type),
  read: async (written, ask) => {
    const id = idIn(written);
    return id === undefined ? null : (await ask(entitiesByIds(type), [id]))[0]!;
  },
});
