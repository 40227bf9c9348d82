// Finds the names of the people, parties and joint actions that some data refers to.
import { filterAsync, uniq } from 'es-toolkit';
import type { VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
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

/** The names of all ids that occur anywhere in `data`. */
export async function loadNames(data: unknown, scope: VisibleScope, models: ReadModels) {
  const { directory, history } = models;
  const ids = uniq(JSON.stringify(data).match(idPattern) ?? []);
  const startingWith = (prefix: string) => ids.filter((id) => id.startsWith(prefix));
  const parties = await Promise.all([
    directory.enterprisesById(startingWith('enterprise_')),
    directory.personsById(startingWith('person_')),
    directory.suppliersById(startingWith('supplier_')),
  ]);
  const titled = await keepPermitted(await history.events.titledById(ids), scope, models);
  return new Map<string, string | null>([
    ...parties.flat().map(({ id, name }) => [id, models.name(name)] as const),
    ...titled.map(({ id, title }) => [id, title] as const),
  ]);
}
