// What an event of any type says: its fields, its own date and its amount.
import { absoluteAmount, listChanges, type FieldChange } from '@jointly/domain';
import { orThrow, type Instant, type Money, type RecordedEvent } from '@jointly/kernel';
import { eventSchemas, topicOf } from '@jointly/read-models';

/** Fields that are not listed: how the event was recorded, its papers, and what follows from its other fields. */
const recordingFields =
  /^(consent|evidence|comparisonEvidence|paper|standing|matches|takings|movedDays|openChange|revisedItems|observed|recipientIds|awaits\w+)$/;

/** Matches the fields that show how a member voted, also on paper, or who somebody is. Nobody is shown these. */
const privateFields = /\.(comparison)?evidence\.|identity|legalId|\bchoice$/i;

export function listEventFields({ type, stream, data }: RecordedEvent): FieldChange[] {
  if (topicOf(stream) === 'ACCESS') return [];
  const shownData = Object.entries(data).filter(([field]) => !recordingFields.test(field));
  const schemas = orThrow(eventSchemas.get(type), 'the schema of an event');
  // `listChanges` compares two objects. Compared with an empty object, every field is listed as a change.
  const fields = listChanges({}, Object.fromEntries(shownData), schemas);
  return fields.filter(({ field }) => !privateFields.test(field));
}

const dateFields = ['paidAt', 'invoicedAt', 'incurredAt', 'weighedAt', 'heldAt', 'countedAt', 'receivedAt', 'datedAt'];

/** The date that the event itself names, such as that of a payment. */
export function happenedAt({ type, data, occurredAt }: RecordedEvent): Instant {
  if (type === 'JointActionRecorded') return data['happenedAt'] as Instant;
  const dateField = dateFields.find((field) => typeof data[field] === 'string');
  return dateField ? (data[dateField] as Instant) : occurredAt;
}

const amountFields = ['amount', 'total', 'cost', 'estimatedValue'];

/** Returns an event's main amount. An account item's amount loses its sign, since the summary says the direction. */
export function findAmount({ stream, data }: RecordedEvent): Money | null {
  // The `amount` of a recorded action lacks its costs and its tax.
  const fields = stream.startsWith('recordedAction-') ? ['total'] : amountFields;
  const amount = fields
    .map((field) => data[field] as Partial<Money> | undefined)
    .find((value) => value?.minor !== undefined) as Money | undefined;
  if (!amount) return null;
  return stream.startsWith('account-') ? absoluteAmount(amount) : amount;
}
