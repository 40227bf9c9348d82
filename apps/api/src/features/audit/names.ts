// Finds the names of the people, parties and joint actions that some data refers to.
import { filterAsync } from 'es-toolkit';
import type { VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { isPartyId, isSealed } from '@jointly/kernel';
import type { TitledDocument } from '@jointly/read-models';
import { isFull } from '../../core/rights/inspect';
import { isOpenedBy } from '../../core/rights/permit';

/** Names by id. An erased name is null. What has no name, or is outside the permit, is absent. */
export type Names = ReadonlyMap<string, string | null>;

export const isJointAction = ({ topic }: TitledDocument): boolean =>
  topic !== 'PLAN' && topic !== 'PEOPLE' && topic !== 'RULES';

/** Keeps the joint actions that a permit opens. Clusters and networks are open to all. */
export const keepPermitted = (titled: readonly TitledDocument[], scope: VisibleScope, models: ReadModels) =>
  filterAsync(
    titled,
    async (subject) => !isJointAction(subject) || isFull(scope) || isOpenedBy(scope, subject.id, models),
  );

/** Matches anything that looks like an id: a lower-case prefix, "_" and the rest, as in "enterprise_4f2a". */
const idPattern = /\b[a-z]+_[\w-]+/g;

/** Collects the ids in all texts and names of fields, at any depth. */
function collectIds(data: unknown, ids: Set<string>): void {
  if (typeof data === 'string') {
    if (!data.includes('_') || ids.has(data)) return;
    for (const id of data.match(idPattern) ?? []) ids.add(id);
  } else if (Array.isArray(data)) {
    for (const entry of data) collectIds(entry, ids);
  } else if (typeof data === 'object' && !isSealed(data)) {
    for (const name in data) {
      collectIds(name, ids);
      collectIds((data as Record<string, unknown>)[name], ids);
    }
  }
}

/** The names of all ids that occur anywhere in `data`. */
export async function loadNames(data: unknown, scope: VisibleScope, models: ReadModels) {
  const { directory, history } = models;
  const foundIds = new Set<string>();
  collectIds(data, foundIds);
  const ids = [...foundIds];
  const startingWith = (prefix: string) => ids.filter((id) => id.startsWith(prefix));
  const parties = await Promise.all([
    directory.enterprisesById(startingWith('enterprise_')),
    directory.personsById(startingWith('person_')),
    directory.suppliersById(startingWith('supplier_')),
  ]);
  // Parties have no titles. An association chooses its own id, which may look like a party's.
  const otherIds = ids.filter((id) => !isPartyId(id) || id === models.association);
  const titled = await keepPermitted(await history.events.titledById(otherIds), scope, models);
  return new Map<string, string | null>([
    ...parties.flat().map(({ id, name }) => [id, models.name(name)] as const),
    ...titled.map(({ id, title }) => [id, title] as const),
  ]);
}
