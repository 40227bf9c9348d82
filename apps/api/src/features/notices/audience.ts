// Finds who gets a message for a notice. The preview and the mutation both ask here, so they agree.
import { flatMapAsync, mapAsync, uniq, uniqBy } from 'es-toolkit';
import { actsFor } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { PersonId } from '@jointly/kernel';
import { loadEnterprise, requireAssociation } from '../../core/queries/states';
import { listPeople, loadRecipient } from '../messages/people';
import { chooseNoticeContact } from '../messages/notices';
import { listParticipants } from './participants';

async function listDelegates(member: string, models: ReadModels): Promise<PersonId[]> {
  const enterprise = await loadEnterprise(member, models);
  if (enterprise.status === 'ABSENT') return [];
  const people = uniq(Array.from(enterprise.mandates.values(), ({ personId }) => personId));
  return people.filter((person) => actsFor(enterprise, person, models.clock.now()));
}

/** Lists those of the people whom a message can reach, each with the contact that it goes to. */
async function listReachable(personIds: ReadonlySet<string>, models: ReadModels) {
  const association = await requireAssociation(models);
  const people = (await listPeople(models)).filter(({ id }) => personIds.has(id));
  return flatMapAsync(people, async (person) => {
    const contact = chooseNoticeContact(await loadRecipient(association, person, models));
    return contact ? [{ personId: person.id, ...contact }] : [];
  });
}

export async function loadAudience(actionId: string | undefined, models: ReadModels) {
  const memberIds = await listParticipants(actionId, models);
  const members = await mapAsync(memberIds, async (id) => ({ id, delegates: await listDelegates(id, models) }));
  const reachable = await listReachable(new Set(members.flatMap(({ delegates }) => delegates)), models);
  const reachableIds = new Set(reachable.map(({ personId }) => personId));
  const unreached = members.filter(({ delegates }) => !delegates.some((person) => reachableIds.has(person)));
  return {
    members,
    unreachedIds: unreached.map(({ id }) => id),
    // People who share a telephone get one text message. Each mail has its reader's own links.
    recipients: uniqBy(reachable, ({ personId, contact, address }) => (contact === 'PHONE' ? address : personId)),
  };
}
