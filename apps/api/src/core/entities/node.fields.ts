// Finds things of any type by their ids, for viewers who may see them.
import { flatMapAsync } from 'es-toolkit';
import { groupBy, idsOf } from '@jointly/kernel';
import { readModels } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Node } from '../graphql/types/interfaces';
import { notFound } from '../http/fault';
import { IdArgs } from '../fields/general.args';
import { entityQuery, getEntityQuery, typeOfId, type Entity, type Identified } from './entity-registry';
import { defineField } from '../fields/define-field';
import type { Viewer } from '../rights/viewer';

/** Matches an id with at least two underscores. */
const compoundId = /_.*_/;

/** Loads the things with these ids that the viewer may see. Each has the name of its type in `__typename`. */
export async function nodesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Identified[]> {
  const load = async (__typename: string, idsOfType: readonly string[]): Promise<Identified[]> => {
    const loaded = await getEntityQuery(__typename).answer(viewer, idsOfType, models);
    return loaded.flatMap((entity) => (entity ? [{ __typename, ...entity }] : []));
  };
  const idsByType = [...groupBy(ids, typeOfId)];
  const nodes = await flatMapAsync(idsByType, ([type, idsOfType]) => load(type, idsOfType));
  // The id of an account item can begin with the id of its cause, as in `consortium_…_held`. Its prefix then suggests
  // the wrong type. So such an id is tried again as an account item if nothing was found.
  const foundIds = new Set(idsOf(nodes));
  const itemIds = ids.filter((id) => !foundIds.has(id) && typeOfId(id) !== 'AccountItem' && compoundId.test(id));
  return itemIds.length > 0 ? [...nodes, ...(await load('AccountItem', itemIds))] : nodes;
}

/** Registers `Node` itself, for fields such as `subjectId` that can refer to a thing of any type. */
export const nodeEntity: Entity = {
  shape: Node,
  linkedAs: ['subject', 'original', 'duplicate'],
  query: entityQuery(readModels, nodesShownTo),
};

export const node = defineField('Query', 'node', {
  description: 'A thing by its id. Null if it does not exist or the viewer may not see it.',
  type: Node,
  args: IdArgs,
  waitsFor: readModels,
  async answer(viewer, { id }, models): Promise<Identified> {
    const [found] = await nodesShownTo(viewer, [id], models);
    if (!found) throw notFound('thing');
    return found;
  },
});
