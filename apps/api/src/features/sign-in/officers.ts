import { uniq } from 'es-toolkit';
import { associationStream, grantsIn, isInForce, type AssociationState } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';

export async function loadRolesInForce({ association, load, clock }: ReadModels) {
  const { state } = await load<AssociationState>(associationStream(association));
  return grantsIn(state).filter((grant) => isInForce(grant, clock.now()));
}

/** The people who have a role now, in the order in which they got their first one. */
export async function loadOfficers(models: ReadModels) {
  const grants = await loadRolesInForce(models);
  const ids = uniq(grants.map(({ personId }) => personId));
  const people = await models.directory.personsById(ids);
  return ids.flatMap((id) => {
    const person = people.find((candidate) => candidate.id === id);
    const name = person && models.name(person.name);
    if (!name) return [];
    const grantsOfPerson = grants.filter(({ personId }) => personId === id);
    const roles = uniq(grantsOfPerson.map(({ role }) => role));
    return { id, name, roles, email: models.name(person.email), phone: models.name(person.phone) };
  });
}
