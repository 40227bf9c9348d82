import { uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd } from '@jointly/kernel';
import { hasEnded } from './has-ended';

/** The names of the people who represent each enterprise now. */
export async function loadDelegateNames(models: ReadModels): Promise<ReadonlyMap<string, readonly (string | null)[]>> {
  const mandates = await models.directory.mandates();
  const currentMandates = mandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
  const persons = await models.directory.personsById(uniq(currentMandates.map(({ personId }) => personId)));
  const names = new Map(persons.map(({ id, name: sealedName }) => [id, models.name(sealedName)]));
  const namesByEnterprise = new Map<string, (string | null)[]>();
  for (const { enterpriseId, personId } of currentMandates)
    getOrAdd(namesByEnterprise, enterpriseId, () => []).push(names.get(personId) ?? null);
  return namesByEnterprise;
}
