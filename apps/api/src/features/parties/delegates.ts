import { uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, indexBy } from '@jointly/kernel';
import { hasEnded } from './has-ended';

/** The people who represent an enterprise now, each with that enterprise. */
export async function loadDelegates(models: ReadModels) {
  const mandates = await models.directory.mandates();
  const currentMandates = mandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
  const persons = await models.directory.personsById(uniq(currentMandates.map(({ personId }) => personId)));
  const personsById = indexBy(persons, 'id');
  return currentMandates.map(({ enterpriseId, personId }) => ({ enterpriseId, person: personsById.get(personId) }));
}

/** The names of the people who represent each enterprise now. */
export async function loadDelegateNames(models: ReadModels): Promise<ReadonlyMap<string, readonly (string | null)[]>> {
  const namesByEnterprise = new Map<string, (string | null)[]>();
  for (const { enterpriseId, person } of await loadDelegates(models))
    getOrAdd(namesByEnterprise, enterpriseId, () => []).push(models.name(person?.name ?? null));
  return namesByEnterprise;
}
