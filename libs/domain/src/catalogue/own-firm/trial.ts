// Tries a decision without recording it: its events, the commands that follow from them in joint actions, and what all
// these would post to accounts.
import { omit } from 'es-toolkit';
import {
  decide,
  indexBy,
  lookUpFurther,
  parseStreamId,
  systemActor,
  type AnyCommandDefinition,
  type Command,
  type CommandId,
  type DomainEvent,
  type EventId,
  type RecordedEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { PostObligation } from '../../accounts/commands/post-obligation';
import type { Obligation } from '../../accounts/rules/obligation';
import type { Consequence } from '../../framework/process-manager';
import { kinds } from '../kinds';

export type Known = Record<string, StreamState>;

/**
 * The streams whose events lead to members' bills. Entries in accounts, runs of dues and disputes always take two
 * people, and have their own rules about who has an interest.
 */
const categories = [
  'bulkPurchase',
  'orderRound',
  'sharedAsset',
  'jointSale',
  'campaign',
  'consortium',
  'funding',
  'sharingOut',
];

const billingAggregates = indexBy(
  kinds.flatMap(({ aggregates }) => aggregates).filter(({ category }) => categories.includes(category)),
  'category',
);

export const billingCommands = indexBy(
  [...billingAggregates.values()].flatMap(({ commands }) =>
    commands.flatMap((command) => [command, ...(command.steps ?? [])]),
  ),
  'type',
);

const processes = kinds.flatMap(({ process = [] }) => process);

/** What the command would look up if it were sent. @throws LookupsMissing */
export const lookUpFor = (definition: AnyCommandDefinition, command: Command, state: unknown, known: Known): Known =>
  lookUpFurther(known, {
    ...definition.lookups?.(command),
    ...definition.lookupsOf?.(state, command.association, command.data),
  });

/** An event of a trial, with the states of its stream before and after it. */
export interface TriedEvent {
  readonly event: RecordedEvent;
  readonly before: unknown;
  readonly after: unknown;
}

export class Trial {
  readonly events: TriedEvent[] = [];
  readonly obligations: Obligation[] = [];
  private readonly states = new Map<StreamId, unknown>();

  constructor(private readonly known: Known) {}

  /** Folds the events of a command, and carries out what follows from them. @throws LookupsMissing */
  add(command: Command, stream: StreamId, state: unknown, decided: readonly DomainEvent[]): this {
    const aggregate = billingAggregates.get(parseStreamId(stream).category);
    const events = decided.map((event, index) => asRecorded(event, index, command, stream));
    this.states.set(stream, state);
    for (const event of events) {
      const before = this.states.get(stream);
      const after: unknown = aggregate?.evolve(before, event);
      this.states.set(stream, after);
      this.events.push({ event, before, after });
    }
    for (const event of events) {
      const consequences = processes.flatMap(({ react }) => react(asIfChargedAtOnce(event)));
      for (const [index, consequence] of consequences.entries()) this.carryOut(consequence, index, event, command);
    }
    return this;
  }

  /** Notes a posting to an account, or decides a further command and adds its events to the trial. */
  private carryOut({ type, association, data }: Consequence, index: number, cause: RecordedEvent, { now }: Command) {
    if (type === PostObligation.type) this.obligations.push(data as unknown as Obligation);
    const definition = billingCommands.get(type);
    // Repricing the other baskets of a round posts nothing, and can take hundreds of appends.
    if (!definition || cause.type === 'BasketRepriced') return;
    const id = triedId(cause.eventId, index) as CommandId;
    const origin = { actor: systemActor, cause, correlationId: id, causationId: cause.eventId };
    const command = { type, association, id, now, occurredAt: now, data, ...origin };
    const stream = definition.stream(command);
    const state = this.states.get(stream) ?? lookUpFurther(this.known, { stream })['stream']?.state;
    const known = this.asTried(lookUpFor(definition, command, state, this.known));
    this.add(command, stream, state, decide(definition, command, state, known).events);
  }

  /** Streams that the trial has changed are looked up with these changes. */
  private asTried(known: Known): Known {
    const tried = { ...known };
    for (const [name, lookup] of Object.entries(known))
      tried[name] = { ...lookup, state: this.states.get(lookup.stream) ?? lookup.state };
    return tried;
  }
}

/** A bill that waits for its monthly invoice posts nothing yet, but it changes what the member will owe. */
const asIfChargedAtOnce = (event: RecordedEvent): RecordedEvent =>
  event.type === 'UsageBilled' ? { ...event, data: omit(event.data, ['invoiceAt']) as RecordedEvent['data'] } : event;

/** The ids in a trial only have to differ from each other, so they need no hash. */
const triedId = (causeId: string, index: number): string => `${causeId}_${index}`;

/** An event that is only folded and never stored. So its revision, salt and authority are empty values. */
function asRecorded(event: DomainEvent, index: number, command: Command, stream: StreamId): RecordedEvent {
  const { id: commandId, type, association, actor, now: recordedAt, occurredAt, correlationId, causationId } = command;
  const origin = { actor, command: type, commandId, correlationId, causationId };
  const metadata = { ...origin, authority: [], clock: 'controlled' as const, salt: '' };
  const place = { eventId: triedId(commandId, index) as EventId, stream, association, revision: 0 };
  return { occurredAt, ...event, ...place, recordedAt, metadata };
}
