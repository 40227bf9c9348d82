import { countBy, once } from 'es-toolkit';
import { lostPhoneStatus, type Contact } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import type { AssociationDocument, PersonDocument, SupplierDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { loadPerson } from '../../core/queries/states';

/** The contacts to which messages for a person or supplier are sent, the preferred one first, without stopped ones. */
export function contactsFor(
  { phone = null, email = null }: Pick<SupplierDocument, 'phone' | 'email'> | PersonDocument,
  stopped: readonly Contact[],
  models: ReadModels,
) {
  // `name` decrypts every kind of personal text.
  const addresses = { PHONE: models.name(phone), EMAIL: models.name(email) };
  return models.contacts.flatMap((contact) => {
    const address = addresses[contact];
    return address && !stopped.includes(contact) ? [{ contact, address }] : [];
  });
}

/** Everybody who can get messages and codes. A duplicate that was joined to another entry gets none. */
export const listPeople = async ({ directory }: ReadModels): Promise<PersonDocument[]> =>
  (await directory.people()).filter(({ originalId }) => !originalId);

/** Whether two people say that the person has lost their phone, and the person can still object. */
async function isPhoneReportedLost(person: PersonId, models: ReadModels) {
  const { lostPhone } = await loadPerson(person, models);
  return lostPhone !== undefined && lostPhoneStatus(lostPhone, models.clock.now()) === 'CONFIRMED';
}

export type Recipient = Awaited<ReturnType<typeof loadRecipient>>;

/**
 * A person with the contacts to which their next message can go. A person who `isWarned` that their phone is reported
 * lost gets it at all contacts, even at those on which they stopped messages.
 */
export async function loadRecipient(
  { lostPhoneIds = [] }: AssociationDocument,
  person: PersonDocument,
  models: ReadModels,
) {
  const state = await loadMessages(person.id, models);
  const isWarned = lostPhoneIds.includes(person.id) && (await isPhoneReportedLost(person.id, models));
  const unusable = [...(isWarned ? [] : state.choice.stopped), ...(await refusedContacts(person.id, state, models))];
  return { personId: person.id, state, isWarned, contacts: contactsFor(person, unusable, models) };
}

/**
 * Returns a function that says whether several of these people share a telephone number or an e-mail address. Their
 * contacts are decrypted at its first call.
 */
export function sharedAddresses(people: readonly PersonDocument[], models: ReadModels): (address: string) => boolean {
  const countAddresses = once(() =>
    countBy(
      people.flatMap((person) => contactsFor(person, [], models)),
      (contact) => contact.address,
    ),
  );
  return (address) => (countAddresses()[address] ?? 0) > 1;
}
