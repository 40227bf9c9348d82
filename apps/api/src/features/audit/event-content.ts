// What an event of any type says: its fields, its own date and its amount.
import { absoluteAmount, listChanges, type FieldChange } from '@jointly/domain';
import type { Instant, Money, RecordedEvent } from '@jointly/kernel';
import { eventSchemas, topicOf } from '@jointly/read-models';

/** Fields that are not listed: how the event was recorded, its papers, and what follows from its other fields. */
const aboutRecording = /^(consent|evidence|paper|standing|matches|takings|observed|awaits\w+)$/;

/** Nobody is shown how a member voted, also on paper, or how somebody signs in. */
const isPrivate = /\.evidence\.|identity|legalId|\bchoice$/i;

export function listEventFields({ type, stream, data }: RecordedEvent): FieldChange[] {
  if (topicOf(stream) === 'ACCESS') return [];
  const shown = Object.entries(data).filter(([field]) => !aboutRecording.test(field));
  return listChanges({}, Object.fromEntries(shown), eventSchemas.get(type)!).filter(
    ({ field }) => !isPrivate.test(field),
  );
}

const dateFields = ['paidAt', 'invoicedAt', 'incurredAt', 'weighedAt', 'heldAt', 'countedAt', 'receivedAt', 'datedAt'];

/** The date that the event itself names, such as that of a payment. */
export const happenedAt = ({ data, occurredAt }: RecordedEvent): Instant =>
  (dateFields.map((field) => data[field]).find((at) => typeof at === 'string') as Instant | undefined) ?? occurredAt;

/** An event's main amount. That of an account item loses its sign, since the summary says the direction in words. */
export function findAmount({ stream, data }: RecordedEvent): Money | null {
  const found = ['amount', 'total', 'cost', 'estimatedValue']
    .map((field) => data[field] as Partial<Money> | undefined)
    .find((one) => one?.minor !== undefined) as Money | undefined;
  return found && stream.startsWith('account-') ? absoluteAmount(found) : (found ?? null);
}
