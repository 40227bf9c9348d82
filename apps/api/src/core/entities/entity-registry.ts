// The types that have ids of their own. Each module registers its own with `@RegisterEntities`.
import type { TObject } from '@sinclair/typebox';
import type { ReadModels } from '@jointly/installation';
import { indexBy, orThrow } from '@jointly/kernel';
import type { Interface } from '../graphql/types/interfaces';
import type { QueryDefinition, WaitsFor } from '../queries/query';
import type { Viewer } from '../rights/viewer';

export type Identified = { readonly id: string };

/** The shape of an entity's documents, or an interface that stands for several types. */
export type EntityShape = TObject | Interface;

/** Answers with one entity for each id, as the viewer may see it; null where there is none. */
export type EntityQuery = QueryDefinition<readonly string[], (Identified | null)[]>;

/** A type of object that documents refer to, that payloads return and that `node` finds. */
export interface Entity {
  readonly shape: EntityShape;
  /** The interface that the type implements besides `Node`. */
  readonly is?: Interface;
  /** What its ids begin with: `purchase` for `purchase_…`. Absent for an interface. */
  readonly idPrefix?: string;
  /**
   * The names by which documents refer to this type. With `purchase`, the API shows the fields `purchaseId` and
   * `purchaseIds` as the purchases themselves. The default is `idPrefix`.
   */
  readonly linkedAs?: readonly string[];
  readonly query: EntityQuery;
  /** If this is set, `Query` gets a field with this description that finds one entity by id, such as `bulkPurchase`. */
  readonly description?: string;
}

const byType = new Map<string, Entity>();
const typesByPrefix = new Map<string, string>();
const typesByLink = new Map<string, string>();

/** The name of its type in the API, such as "BulkPurchase". */
export const typeName = (shape: EntityShape): string =>
  typeof shape === 'function' ? shape.name : orThrow(shape.title, 'the title of a shape');

/** Registers an entity. @throws TypeError if its type, its prefix or one of its links is taken */
export function addEntity(entity: Entity): void {
  const { shape, idPrefix, linkedAs = idPrefix ? [idPrefix] : [] } = entity;
  const type = typeName(shape);
  setOnce(byType, type, entity);
  if (idPrefix) setOnce(typesByPrefix, idPrefix, type);
  for (const link of linkedAs) setOnce(typesByLink, link, type);
}

function setOnce<Value>(map: Map<string, Value>, key: string, value: Value): void {
  if (map.has(key)) throw new TypeError(`Two entities are registered under "${key}".`);
  map.set(key, value);
}

/**
 * Finds a registered entity by the name of its type. The registry is complete only when all modules are loaded, so
 * don't call this lookup or the following ones while a module is loading.
 */
export const findEntityType = (type: string): Entity | undefined => byType.get(type);

/** The query for the entities of a type. @throws TypeError if no module registers it */
export function getEntityQuery(type: string | EntityShape): EntityQuery {
  const name = typeof type === 'string' ? type : typeName(type);
  const entity = byType.get(name);
  if (!entity) throw new TypeError(`No module registers the entity ${name}. Add it to @RegisterEntities.`);
  return entity.query;
}

/** The type that a document's field refers to, by the field's name without "Id". */
export const typeOfLink = (link: string): string | undefined => typesByLink.get(link);

/**
 * The type of an entity by its id. An account item has the id of what it is owed for, such as an invoice, a cost or a
 * guarantee. So all ids without a registered prefix are account items.
 */
export const typeOfId = (id: string): string => typesByPrefix.get(id.slice(0, id.indexOf('_'))) ?? 'AccountItem';

/** Makes an entity's query from a function that returns what the viewer may see, in any order. */
export const entityQuery = (
  waitsFor: WaitsFor,
  findVisible: (viewer: Viewer, ids: readonly string[], models: ReadModels) => Promise<readonly Identified[]>,
): EntityQuery => ({
  waitsFor,
  async answer(viewer, ids, models) {
    const byId = indexBy(await findVisible(viewer, ids, models), 'id');
    return ids.map((id) => byId.get(id) ?? null);
  },
});
