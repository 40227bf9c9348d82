import { uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd } from '@jointly/kernel';
import { hasEnded } from './has-ended';

/** The names of the people who represent each enterprise now. */
export async function loadDelegateNames(models: ReadModels): Promise<ReadonlyMap<string, readonly (string | null)[]>> {
  const mandates = await models.directory.mandates();
  const current = mandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
  const persons = await models.directory.personsById(uniq(current.map(({ personId }) => personId)));
  const names = new Map(persons.map(({ id, name: sealedName }) => [id, models.name(sealedName)]));
  const found = new Map<string, (string | null)[]>();
  for (const { enterpriseId, personId } of current)
    getOrAdd(found, enterpriseId, () => []).push(names.get(personId) ?? null);
  return found;
}
