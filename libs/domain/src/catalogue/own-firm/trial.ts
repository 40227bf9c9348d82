// Simulates a decision in memory, to find out which members would gain by it. A trial folds the decision's events, and
// decides the commands that processes would send because of them. It collects all events, and all postings to accounts.
// If a trial needs a stream that is not loaded, it throws `LookupsMissing`. The caller loads it and tries again.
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
import { exemptCategories } from './exemptions';

/** The states of the streams that a command has looked up, by their names. */
export type Known = Record<string, StreamState>;

const aggregates = indexBy(
  kinds.flatMap((kind) => kind.aggregates),
  'category',
);

/** The commands that can change members' bills, by their types. `steps` approve and reject a command. */
export const billingCommands = indexBy(
  [...aggregates.values()]
    .filter(({ category }) => !exemptCategories.includes(category))
    .flatMap(({ commands }) => commands.flatMap((command) => [command, ...(command.steps ?? [])])),
  'type',
);

const processes = kinds.flatMap(({ process = [] }) => process);

/** Returns the states of the streams that the command would look up if it were sent. @throws LookupsMissing */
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

  /** @param followsAccounts whether postings to suppliers and buyers are also decided, rather than only noted */
  constructor(
    private readonly known: Known,
    private readonly followsAccounts: boolean,
  ) {}

  /** Folds the events of a command, and carries out what follows from them. @throws LookupsMissing */
  add(command: Command, stream: StreamId, state: unknown, decidedEvents: readonly DomainEvent[]): this {
    const aggregate = aggregates.get(parseStreamId(stream).category);
    const events = decidedEvents.map((event, index) => asRecorded(event, index, command, stream));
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

  /** Notes a posting to an account. Decides a further command and adds its events to the trial. */
  private carryOut({ type, association, data }: Consequence, index: number, cause: RecordedEvent, { now }: Command) {
    const posting = type === PostObligation.type ? (data as unknown as Obligation) : undefined;
    if (posting) this.obligations.push(posting);
    // An outsider's account can pass money on: a buyer's credit pays its bill, which releases the sellers' proceeds.
    // A posting to a member is the gain itself, so the accounts of thousands of members need not be loaded.
    const isFollowed = this.followsAccounts && posting?.party.kind === 'SUPPLIER';
    const definition: AnyCommandDefinition | undefined = isFollowed ? PostObligation : billingCommands.get(type);
    if (!definition) return;
    // Repricing a round's other baskets or allotting its other articles posts nothing, and can take many appends.
    if (cause.type === 'BasketRepriced' || cause.type === 'ArticleAllotted') return;
    const id = triedId(cause.eventId, index) as CommandId;
    const origin = { actor: systemActor, cause, correlationId: id, causationId: cause.eventId };
    const command = { type, association, id, now, occurredAt: now, data, ...origin };
    const stream = definition.stream(command);
    const state = this.states.get(stream) ?? lookUpFurther(this.known, { stream })['stream']?.state;
    const storedLookups = lookUpFor(definition, command, state, this.known);
    const decision = decide(definition, command, state, this.withSimulatedStates(storedLookups));
    this.add(command, stream, state, decision.events);
  }

  /** Returns the lookups with the trial's state for each stream that the trial has changed. */
  private withSimulatedStates(known: Known): Known {
    const triedLookups = { ...known };
    for (const [name, lookup] of Object.entries(known))
      triedLookups[name] = { ...lookup, state: this.states.get(lookup.stream) ?? lookup.state };
    return triedLookups;
  }
}

/**
 * Removes `invoiceAt` from the bill for using an asset, so that the trial posts the bill at once. With that field, the
 * bill would wait for the monthly invoice, and the trial would miss that it changes what the member owes.
 */
const asIfChargedAtOnce = (event: RecordedEvent): RecordedEvent =>
  event.type === 'UsageBilled' ? { ...event, data: omit(event.data, ['invoiceAt']) as RecordedEvent['data'] } : event;

/** The ids in a trial only have to differ from each other, so they need no hash. */
const triedId = (causeId: string, index: number): string => `${causeId}_${index}`;

/** Gives a decided event the form of a stored one, so that it can be folded. Revision, salt and authority are empty. */
function asRecorded(event: DomainEvent, index: number, command: Command, stream: StreamId): RecordedEvent {
  const { id: commandId, type, association, actor, now: recordedAt, occurredAt, correlationId, causationId } = command;
  const origin = { actor, command: type, commandId, correlationId, causationId };
  const metadata = { ...origin, authority: [], clock: 'controlled' as const, salt: '' };
  const position = { eventId: triedId(commandId, index) as EventId, stream, association, revision: 0 };
  return { occurredAt, ...event, ...position, recordedAt, metadata };
}
