// What an event of any type says: its fields, its sentence and its own date. All of it follows from its declaration.
import type { TObject } from '@sinclair/typebox';
import {
  absoluteAmount,
  allEvents,
  describeEvent,
  describeRules,
  isAboutRules,
  listChanges,
  type AccountEvent,
  type ActiveAssociation,
  type FieldChange,
  type TypedValue,
} from '@jointly/domain';
import { formatFigure, systemActor, type Instant, type Money, type RecordedEvent } from '@jointly/kernel';
import { classifyItem, topicOf } from '@jointly/read-models';
import { fieldLabel } from '../proposals/change-shapes';
import type { Names } from './names';

const schemas = new Map(allEvents.map(({ type, schema }) => [type, (schema as TObject).properties]));

/** Fields that are not listed: how the event was recorded, its papers, and what follows from its other fields. */
const aboutRecording = /^(consent|evidence|paper|standing|matches|takings|observed|awaits\w+)$/;

/** Nobody is shown how a member voted, or how somebody signs in. */
const isPrivate = ({ type, stream }: RecordedEvent, field: string): boolean =>
  topicOf(stream) === 'ACCESS' || /identity|legalId/i.test(field) || (type === 'BallotCast' && field === 'choice');

export function listEventFields(event: RecordedEvent): FieldChange[] {
  const shown = Object.entries(event.data).filter(([field]) => !aboutRecording.test(field) && !isPrivate(event, field));
  return listChanges({}, Object.fromEntries(shown), schemas.get(event.type) ?? {}).filter(
    ({ field }) => !/\.evidence\./.test(field),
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

interface Context {
  readonly names: Names;
  readonly association: ActiveAssociation;
  /** The event after it in the log. */
  readonly next: () => RecordedEvent | undefined;
}

const erased = 'somebody whose name was erased';

/** What happened, in a sentence with its parties and figures, and without the person who recorded it. */
export function summarize(event: RecordedEvent, { names, association, next }: Context): string {
  const nameOf = (id: string): string => (names.has(id) ? (names.get(id) ?? erased) : id);
  if (event.type === 'ItemEntered' || event.type === 'ItemPosted') return itemSummary(event, nameOf);
  if (event.type === 'LogInspected') return inspectionSummary(event, nameOf);
  const described = describeEvent(
    // With the system as its actor, the sentence does not name who recorded it.
    { ...event, metadata: { ...event.metadata, actor: systemActor } },
    nameOf,
    event.type === 'CommitmentWithdrawn' ? next() : undefined,
  );
  // An event without a sentence of its own is described as "A member …". The member's name is put in here.
  const member = names.get(event.data['enterpriseId'] as string);
  const sentence = member ? described.replace(/^(A member|An enterprise)(?=[ ’])/, () => member) : described;
  if (isAboutRules(event))
    return `${sentence} ${describeRules(event, association).replace(/\b[a-z]+[A-Z]\w+/g, (rule) => fieldLabel(rule).toLowerCase())}`;
  const figures = listEventFields(event)
    // Without their name, the prices that a member would pay alone would read as those of its commitment.
    .filter(({ field }) => !field.startsWith('baselines'))
    .flatMap(({ field, after }) =>
      after.filter((one) => (after.length === 1 && one.field === field) || one.type === 'UNIT_PRICE'),
    )
    .flatMap((value) => describeValue(value, names, sentence) ?? []);
  return figures.length > 0
    ? `${sentence.slice(0, -1)}: ${figures.slice(0, 4).join(', ')}${figures.length > 4 ? ' …' : '.'}`
    : sentence;
}

/** A party or a figure. Undefined for other values, and for those that the sentence has already. */
function describeValue({ field, type, value }: TypedValue, names: Names, sentence: string): string | undefined {
  const isParty = type === 'REFERENCE' && /^(enterprise|supplier|person)_/.test(value as string);
  const isFigure = (type === 'MONEY' && (value as Money).minor !== 0) || type === 'UNIT_PRICE' || type === 'QUANTITY';
  const words = isParty ? names.get(value as string) : isFigure && formatFigure(value as never);
  if (!words || sentence.includes(words)) return undefined;
  return isParty ? words : `${fieldLabel(field).toLowerCase()} ${words}`;
}

const itemNames: Readonly<Record<string, string>> = {
  CHARGE: 'bill',
  ADVANCED: 'cost',
  PAYMENT_IN: 'payment received',
  PAYMENT_OUT: 'payment made',
  OPENING: 'opening balance',
  SMALL_DIFFERENCE: 'small difference',
  EXCHANGE_DIFFERENCE: 'exchange difference',
};

/** The summary of an account item in a treasurer's words, such as "bill", in place of the event's kind and sign. */
function itemSummary(event: RecordedEvent, nameOf: (id: string) => string): string {
  const { type, data } = event as RecordedEvent<Extract<AccountEvent, { type: 'ItemEntered' | 'ItemPosted' }>>;
  const kind = classifyItem(data);
  const name = itemNames[kind] ?? kind.toLowerCase().replace('_', '-');
  const amount = formatFigure(absoluteAmount(data.amount));
  const account = data.party.kind === 'BOOK' ? '' : ` on the account of ${nameOf(data.party.id)}`;
  return `${type === 'ItemEntered' ? 'Entered' : 'Booked'}${account}: ${name}, ${amount}.`;
}

const lookedAt: Readonly<Record<string, string>> = {
  HISTORY: 'the history',
  FIGURES: 'the indicators',
  RECORDS: 'the records',
  CHECKPOINT: 'a checkpoint',
  REPLAY: 'an earlier state',
  TRACE: 'the savings and their papers',
  FINDINGS: 'the findings',
  EXPORT: 'an export',
  REPORT: 'the report',
};

function inspectionSummary({ data }: RecordedEvent, nameOf: (id: string) => string): string {
  const { personId, at, view, about } = data as Record<'personId' | 'at', string> & { view?: string; about?: string };
  const whole = at === 'RECORDS' ? 'the books' : 'the association';
  return `${nameOf(personId)} looked at ${lookedAt[view ?? at]} of ${about ? nameOf(about) : whole}.`;
}
