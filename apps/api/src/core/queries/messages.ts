// Loads from the log how a person can be reached.
import { messagesStream, type Contact, type MessagesState } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { loadPerson, stateLoader } from './states';

/** The newest message to a person or a supplier, and how they want to be reached. */
export const loadMessages = stateLoader<MessagesState>(messagesStream);

/** Lists the kinds of contact (e-mail, phone) to which delivery was refused, unless they were entered again since. */
export async function refusedContacts(
  person: PersonId,
  { refusedAt }: MessagesState,
  models: ReadModels,
): Promise<Contact[]> {
  if (!refusedAt) return [];
  const { contacts } = await loadPerson(person, models);
  return (Object.keys(refusedAt) as Contact[]).filter((contact) => {
    const refusalTime = refusedAt[contact];
    const enteredAt = contacts?.known[contact]?.since ?? '';
    return refusalTime !== undefined && refusalTime >= enteredAt;
  });
}
