// Finds out who has a way to sign in already. A request never signs such a person in, and they are asked before somebody
// else may act for their firm.
import {
  associationStream,
  listOwnDelegates,
  maySignInByRequest,
  type AssociationState,
  type Mandate,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { PersonId } from '@jointly/kernel';
import { filterAsync } from '../../core/queries/filter-async';
import { loadEnterprise, loadPerson } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

async function listWhoUsedCode({ directory }: ReadModels): Promise<ReadonlySet<string>> {
  return new Set((await directory.allUsedCodes()).map(({ personId }) => personId));
}

/** Whether the person has a login, or has ever signed in with a code. */
async function hasSignedIn(person: PersonId, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const peopleWithCode = await viewer.once(listWhoUsedCode, '', () => listWhoUsedCode(models));
  return peopleWithCode.has(person) || (await loadPerson(person, models)).login !== undefined;
}

/** Whether the approval of a request would sign its sender in as this person. Otherwise it gives only the mandate. */
export async function getsSession(person: PersonId, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const { state: association } = await models.load<AssociationState>(associationStream(models.association));
  const isAllowed = maySignInByRequest(person, await loadPerson(person, models), association);
  return isAllowed && !(await hasSignedIn(person, viewer, models));
}

/** The enterprise's other delegates who have signed in. They have a day to refuse a request. */
export async function listSignedInDelegates(
  { enterpriseId, personId }: { readonly enterpriseId: string } & Partial<Pick<Mandate, 'personId'>>,
  viewer: Viewer,
  models: ReadModels,
): Promise<PersonId[]> {
  const delegates = listOwnDelegates(await loadEnterprise(enterpriseId, models), models.clock.now());
  return filterAsync(delegates, async (delegate) => delegate !== personId && hasSignedIn(delegate, viewer, models));
}
