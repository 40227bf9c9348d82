// Finds the people who get messages, and the telephone numbers and e-mail addresses at which they get them.

import { countBy, once } from 'es-toolkit';
import { lostPhoneStatus, type Contact } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import type { AssociationDocument, PersonDocument, SupplierDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { loadLeaving, loadPerson } from '../../core/queries/states';

/**
 * Lists the contacts at which a person or a supplier can get messages, the preferred one first.
 * @param excludedContacts the kinds of contact to leave out, such as those on which the person stopped messages
 */
export function contactsFor(
  { phone = null, email = null }: Pick<SupplierDocument, 'phone' | 'email'> | PersonDocument,
  excludedContacts: readonly Contact[],
  models: ReadModels,
) {
  // `name` decrypts every kind of personal text.
  const addresses = { PHONE: models.name(phone), EMAIL: models.name(email) };
  return models.contacts.flatMap((contact) => {
    const address = addresses[contact];
    return address && !excludedContacts.includes(contact) ? [{ contact, address }] : [];
  });
}

/** Nobody in an erased association gets a message or a code. */
export const loadUnlessErased = async (models: ReadModels): Promise<AssociationDocument | undefined> =>
  (await loadLeaving(models)).closed?.erasedAt ? undefined : models.directory.association();

/** Everybody who can get messages and codes. A duplicate that was joined to another entry gets none. */
export const listPeople = async ({ directory }: ReadModels): Promise<PersonDocument[]> =>
  (await directory.people()).filter(({ originalId }) => !originalId);

/**
 * Whether two people have reported that this person lost their phone, and the person can still object to the report.
 */
async function isPhoneReportedLost(person: PersonId, models: ReadModels) {
  const { lostPhone } = await loadPerson(person, models);
  return lostPhone !== undefined && lostPhoneStatus(lostPhone, models.clock.now()) === 'CONFIRMED';
}

export type Recipient = Awaited<ReturnType<typeof loadRecipient>>;

/**
 * Loads a person's state of messages, and the contacts to which their next message can go. `isWarned` is true while the
 * person's phone is reported as lost. The contacts then include those on which the person stopped messages.
 */
export async function loadRecipient(
  { lostPhoneIds = [] }: AssociationDocument,
  person: PersonDocument,
  models: ReadModels,
) {
  const state = await loadMessages(person.id, models);
  const isWarned = lostPhoneIds.includes(person.id) && (await isPhoneReportedLost(person.id, models));
  const unusableContacts = [
    ...(isWarned ? [] : state.choice.stopped),
    ...(await refusedContacts(person.id, state, models)),
  ];
  return { personId: person.id, state, isWarned, contacts: contactsFor(person, unusableContacts, models) };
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
