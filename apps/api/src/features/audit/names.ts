// Finds the names of the people, parties and joint actions that some data refers to.
import { filterAsync } from 'es-toolkit';
import type { VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { isSealed } from '@jointly/kernel';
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

export const isPartyId = (id: string): boolean => /^(enterprise|person|supplier)_/.test(id);

/** Collects the texts and the names of fields that may contain an id, at any depth. */
function collectTexts(data: unknown, texts: Set<string>): void {
  if (typeof data === 'string') {
    if (data.includes('_')) texts.add(data);
  } else if (Array.isArray(data)) {
    for (const entry of data) collectTexts(entry, texts);
  } else if (typeof data === 'object' && !isSealed(data)) {
    for (const name in data) {
      collectTexts(name, texts);
      collectTexts((data as Record<string, unknown>)[name], texts);
    }
  }
}

/** The names of all ids that occur anywhere in `data`. */
export async function loadNames(data: unknown, scope: VisibleScope, models: ReadModels) {
  const { directory, history } = models;
  const texts = new Set<string>();
  collectTexts(data, texts);
  const ids = [...new Set([...texts].join(' ').match(idPattern))];
  const startingWith = (prefix: string) => ids.filter((id) => id.startsWith(prefix));
  const parties = await Promise.all([
    directory.enterprisesById(startingWith('enterprise_')),
    directory.personsById(startingWith('person_')),
    directory.suppliersById(startingWith('supplier_')),
  ]);
  const otherIds = ids.filter((id) => !isPartyId(id) || id === models.association);
  const titled = await keepPermitted(await history.events.titledById(otherIds), scope, models);
  return new Map<string, string | null>([
    ...parties.flat().map(({ id, name }) => [id, models.name(name)] as const),
    ...titled.map(({ id, title }) => [id, title] as const),
  ]);
}
