// Features register here how their entities are found by id.
import type { ReadModels } from '@jointly/installation';
import type { EntityType } from '../graphql/entity-types';
import { defineQuery, type QueryDefinition } from './queries';
import type { Viewer } from './viewer';

export type Found = { readonly id: string };

/** Entities by their ids, as the viewer may see them; null where there is none. */
export type ByIds = QueryDefinition<readonly string[], (Found | null)[]>;

/** A type of object that documents refer to, that payloads return and that `node` finds. */
export interface Entity {
  readonly type: EntityType;
  /** What its ids begin with: `purchase` for `purchase_…`. Absent for an interface. */
  readonly idPrefix?: string;
  readonly query: ByIds;
}

const byType = new Map<EntityType, Entity>();
const byPrefix = new Map<string, Entity>();

/** Registers the entities of a feature's module. @throws TypeError if a type or a prefix is taken */
export const RegisterEntities =
  (...entities: readonly Entity[]): ClassDecorator =>
  () => {
    for (const entity of entities) {
      const { type, idPrefix } = entity;
      if (byType.has(type) || (idPrefix && byPrefix.has(idPrefix)))
        throw new TypeError(`The entity ${type} or the prefix of its ids is registered twice.`);
      byType.set(type, entity);
      if (idPrefix) byPrefix.set(idPrefix, entity);
    }
  };

/** Read models that depend on what features register. */
type Later = () => readonly string[];

/** Makes an entity's query from the read models that it needs, and a function that finds what the viewer may see. */
export const byIds = (
  needed: readonly ({ readonly name: string } | Later)[],
  findVisible: (viewer: Viewer, ids: readonly string[], models: ReadModels) => Promise<readonly Found[]>,
): ByIds =>
  defineQuery({
    waitsFor: needed.map((one) => (typeof one === 'function' ? (one as Later) : one.name)),
    answer: async (viewer, ids: readonly string[], models): Promise<(Found | null)[]> => {
      const byId = new Map((await findVisible(viewer, ids, models)).map((found) => [found.id, found]));
      return ids.map((id) => byId.get(id) ?? null);
    },
  });

/** The query for entities of one type. Call it while answering, when all modules are loaded. */
export function entitiesByIds(type: EntityType): ByIds {
  const entity = byType.get(type);
  if (!entity) throw new TypeError(`No module registers the entity ${type}. Add it to @RegisterEntities.`);
  return entity.query;
}

/**
 * The type of an entity by its id. An account item has the id of what it is owed for, such as an invoice, a cost or a
 * guarantee. So all ids without a registered prefix are account items.
 */
export const typeOfId = (id: string): EntityType => byPrefix.get(id.slice(0, id.indexOf('_')))?.type ?? 'AccountItem';
