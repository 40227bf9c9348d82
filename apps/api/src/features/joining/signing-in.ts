// Decides whether the approval of a request to join may also sign its sender in. It must never give a stranger the
// account of somebody who has a way to sign in already. This file also finds the firm's delegates, the people who
// already act for it, since they are asked before somebody new may do so.
import { difference, uniq } from 'es-toolkit';
import type { JoinDetails } from '@jointly/console-contract';
import {
  associationStream,
  daysToJoin,
  isWaitingRequest,
  listMandates,
  listOwnDelegates,
  maySignInByRequest,
  type AssociationState,
  type Mandate,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, type PersonId } from '@jointly/kernel';
import type { PersonDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { loadEnterprise, loadPerson } from '../../core/queries/states';
import { loadHeldOffices } from '../../core/rights/offices';
import { Viewer } from '../../core/rights/viewer';

async function listWhoUsedCode({ directory }: ReadModels): Promise<ReadonlySet<string>> {
  return new Set((await directory.allUsedCodes()).map(({ personId }) => personId));
}

/** Whether the person has a login, or has ever signed in with a code. */
async function hasSignedIn(person: PersonId, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const peopleWithCode = await viewer.once(listWhoUsedCode, '', () => listWhoUsedCode(models));
  return peopleWithCode.has(person) || (await loadPerson(person, models)).login !== undefined;
}

/** A person, and the enterprise for which they ask to act. It is absent for a firm that is not entered yet. */
export interface Asker {
  readonly personId: PersonId;
  readonly enterpriseId: string | undefined;
}

/**
 * Whether the approval of a request would sign its sender in as this person. Otherwise the person only gets the mandate
 * to act for the firm, and signs in as before.
 */
export async function getsSession(asker: Asker, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const { personId } = asker;
  const { state: association } = await models.load<AssociationState>(associationStream(models.association));
  if (!maySignInByRequest(personId, await loadPerson(personId, models), association)) return false;
  if (await hasSignedIn(personId, viewer, models)) return false;
  const offices = await loadHeldOffices(await Viewer.of(personId, models), models);
  return offices.length === 0 && !(await bypassesAnotherFirm(asker, viewer, models));
}

/**
 * Whoever is signed in as a person can act for all of that person's firms, but only the firm in the request is asked.
 * So a request must not sign in a network's elected leader, or somebody who also acts for another firm whose delegates
 * could have objected.
 */
async function bypassesAnotherFirm({ personId, enterpriseId }: Asker, viewer: Viewer, models: ReadModels) {
  const firmIds = uniq((await models.directory.mandatesOfPerson(personId)).map((mandate) => mandate.enterpriseId));
  const bypassed = await filterAsync(firmIds, async (firmId) => {
    const mandates = listMandates(await loadEnterprise(firmId, models)).filter(
      (mandate) => mandate.personId === personId && !mandate.endedAt && !isWaitingRequest(mandate),
    );
    if (mandates.some(({ isElected }) => isElected)) return true;
    if (mandates.length === 0 || firmId === enterpriseId) return false;
    return (await listSignedInDelegates({ enterpriseId: firmId, personId }, viewer, models)).length > 0;
  });
  return bypassed.length > 0;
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

/**
 * Lists the enterprise's former delegates who had signed in, and whose mandates ended in the last `daysToJoin` days.
 * One coordinator alone can end a mandate, and so keep its holder from refusing a request. So the second officer is
 * told.
 */
export async function listRemovedDelegates(enterpriseId: string, viewer: Viewer, models: ReadModels) {
  const now = models.clock.now();
  const enterprise = await loadEnterprise(enterpriseId, models);
  const ended = listMandates(enterprise).filter(
    ({ awaits, endedAt }) => !awaits && endedAt !== undefined && now < daysAfter(endedAt, daysToJoin),
  );
  const removed = difference(uniq(ended.map(({ personId }) => personId)), listOwnDelegates(enterprise, now));
  return filterAsync(removed, (person) => hasSignedIn(person, viewer, models));
}

/**
 * Lists the person's phone number and e-mail address in the register, if the request would replace them with others.
 */
export const listReplacedContacts = (person: PersonDocument | undefined, typed: JoinDetails, models: ReadModels) =>
  (['phone', 'email'] as const).flatMap((contact) => {
    const known = person && models.name(person[contact]);
    return known && typed[contact] && known !== typed[contact] ? known : [];
  });
