// Finds the names of the people, parties and joint actions that some data refers to.
import { uniq } from 'es-toolkit';
import type { VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import type { TitledDocument } from '@jointly/read-models';

/** Names by id. An erased name is null. What has no name, or is outside the permit, is absent. */
export type Names = ReadonlyMap<string, string | null>;

export const isJointAction = ({ topic }: TitledDocument): boolean =>
  topic !== 'PLAN' && topic !== 'PEOPLE' && topic !== 'RULES';

/** Whether a permit lets its holder know of a joint action. Clusters and networks are open to all. */
export const isNamedBy = ({ actions, end }: VisibleScope, one: TitledDocument): boolean =>
  !isJointAction(one) || (actions?.includes(one.id) !== false && (end === undefined || one.openedAt < end));

/** The names of all ids that occur anywhere in `data`. */
export async function loadNames(data: unknown, scope: VisibleScope, models: ReadModels) {
  const { directory, history } = models;
  const ids = uniq(JSON.stringify(data).match(/\b[a-z]+_[\w-]+/g) ?? []);
  const startingWith = (prefix: string) => ids.filter((id) => id.startsWith(prefix));
  const parties = await Promise.all([
    directory.enterprisesById(startingWith('enterprise_')),
    directory.personsById(startingWith('person_')),
    directory.suppliersById(startingWith('supplier_')),
  ]);
  const titled = await history.events.titledById(ids);
  return new Map<string, string | null>([
    ...parties.flat().map(({ id, name }) => [id, models.name(name)] as const),
    ...titled.filter((one) => isNamedBy(scope, one)).map(({ id, title }) => [id, title] as const),
  ]);
}
