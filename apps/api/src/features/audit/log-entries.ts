// Turns events into the entries of a history for an audit, as far as a permit covers them. An entry has a sentence, the
// event's amounts and papers, and the "steps" of its decision: who proposed it, and who approved or rejected it.
//
// Some commands only propose a "change", which waits for a second person. The approver's command then records the
// approval and the events that carry the change out. The entries of those events show the steps of the change.
import { compact, mapAsync, memoize, uniqBy } from 'es-toolkit';
import {
  describeStep,
  isCoveredLate,
  listPermitIds,
  listShownSteps,
  isOfNamedActions,
  personWhoActed,
  withProposerAsActor,
  type DecidingStep,
  type NumberedEvent,
  type VisibleScope,
} from '@jointly/audit';
import { allEvents, associationStream, isWithin, type ActiveAssociation, type TypedValue } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  EventRegistry,
  isPartyId,
  isSealed,
  orThrow,
  readLeafBody,
  sealedAt,
  type RecordedEvent,
  type SealedField,
} from '@jointly/kernel';
import { chooseListedTopic, findCitedPapers, topicOf, writeSentence } from '@jointly/read-models';
import { fieldLabel, showValues } from '../proposals/change-shapes';
import { findCountedAmounts } from './counted-amounts';
import { loadDecisionSteps, loadApprovedChange } from './decisions';
import { findAmount, happenedAt, listEventFields } from './event-content';
import type { LogEntry } from './log-entry-shapes';
import { withAmounts } from './minor-units';
import { loadNames } from './names';
import { shownFields } from './recorded-fields';

const registry = new EventRegistry(allEvents);
const maxDetails = 200;

/** One association's log, as far as somebody may read it. */
export interface VisibleLog {
  readonly scope: VisibleScope;
  readonly models: ReadModels;
}

/** An event in its current schema version. Undefined beyond the end of the log. */
export function findEventByNumber(sequence: number, { association, log }: ReadModels) {
  const [row] = log.rows(association, sequence, sequence);
  return row && registry.upcast(readLeafBody(row.body));
}

/** Returns an event that a read model refers to. It throws if the log lacks the event. */
export const requireEvent = (sequence: number, models: ReadModels): RecordedEvent =>
  orThrow(findEventByNumber(sequence, models), 'an event of the log');

/** Whether a permit's scope covers the event, both by its period and by the joint actions that it names. */
export const isCovered = (event: RecordedEvent, scope: VisibleScope): boolean =>
  (isWithin(scope, event.recordedAt) && isOfNamedActions(event, scope)) || isCoveredLate(event, scope);

/** Reads the events that one answer needs: many in one query, and each only once. */
export class LoadedEvents {
  private readonly events = new Map<number, RecordedEvent>();

  constructor(private readonly models: ReadModels) {}

  load(sequences: readonly number[]): void {
    const { association, log } = this.models;
    const missing = sequences.filter((sequence) => !this.events.has(sequence));
    for (const { sequence, body } of log.numbered(association, missing))
      this.events.set(sequence, registry.upcast(readLeafBody(body)));
  }

  get(sequence: number): RecordedEvent {
    if (!this.events.has(sequence)) this.load([sequence]);
    const event = this.events.get(sequence);
    if (!event) throw new Error(`The log has no event ${sequence}.`);
    return event;
  }
}

/** The entries of these events, without those that the permit does not cover. */
export async function loadLogEntries(
  sequences: readonly number[],
  log: VisibleLog,
  loadedEvents = new LoadedEvents(log.models),
): Promise<LogEntry[]> {
  const { scope, models } = log;
  loadedEvents.load(sequences);
  const events = sequences
    .map((sequence) => ({ sequence, event: loadedEvents.get(sequence) }))
    .filter(({ event }) => isCovered(event, scope));
  // If no event led to a command, the command itself is the cause.
  const causeIds = events
    .map(({ event }) => event.metadata)
    .filter(({ causationId, commandId }) => causationId !== commandId)
    .map(({ causationId }) => causationId);
  const causes = await models.history.mentions('EVENT', causeIds);
  const eventsWithSteps = await loadDecisions(events, loadedEvents, models);
  const stepEvents = eventsWithSteps.flatMap(({ steps, change }) => [...steps, ...change]);
  const surroundings = await loadSurroundings(
    uniqBy([...events, ...stepEvents], ({ sequence }) => sequence),
    log,
  );
  return mapAsync(eventsWithSteps, async (decided) => {
    const { sequence, event, steps } = decided;
    const next = () => findEventByNumber(sequence + 1, models);
    // An event that follows from a deadline names itself as its cause, so only earlier events count.
    const cause = causes.find((mention) => mention.id === event.metadata.causationId && mention.sequence < sequence);
    // `Object.assign` keeps the getters of `EntryDetails`. A spread would lose them.
    return Object.assign(
      new EntryDetails(event, surroundings),
      describeContent(decided, surroundings, next),
      await findCountedAmounts(event, steps, models),
      { causedBy: cause?.sequence ?? null },
    );
  });
}

function describeContent(
  { sequence, event, steps, change }: Awaited<ReturnType<typeof loadDecisions>>[number],
  surroundings: LoadedSurroundings,
  next: () => RecordedEvent | undefined,
) {
  const proposals = steps.filter(({ as }) => as === 'OPENS').map((step) => step.event);
  const toldEvent = withProposerAsActor(event, change);
  const { summary, values } = writeSentence(toldEvent, { proposal: proposals[0], next, ...surroundings });
  return {
    sequence,
    since: sequence,
    type: event.type,
    topic: chooseListedTopic(event),
    summary,
    values: showValues(values, showAsText, labelOf),
    amount: findAmount(event),
    within: findWithin(event, surroundings),
    recordedAt: event.recordedAt,
    happenedAt: happenedAt(event),
    recordedById: personWhoActed(event),
    decisions: listShownSteps(sequence, steps, change).map(describeStep),
    papers: listPapers([event, ...proposals]),
  };
}

function showAsText({ value }: TypedValue) {
  const plainValue = value as string | number | boolean | null;
  return { text: plainValue === null ? null : String(plainValue) };
}

/** Sentences name only a few hundred fields, so all their labels can be cached. */
const labelOf = memoize(fieldLabel);

/** These are the only sealed texts that are decrypted for an audit. */
const decryptedFields = ['reason', 'reference', 'purpose'];

/** Loads what the sentences of these events need: names, the association, and a way to open sealed texts. */
export async function loadSurroundings(events: readonly NumberedEvent[], { scope, models }: VisibleLog) {
  const dataWithIds = events.map(({ event }) => [event.data, event.metadata.actor, listPermitIds(event)]);
  const names = await loadNames(dataWithIds, scope, models);
  const { state } = await models.load<ActiveAssociation>(associationStream(models.association));
  const open = (field: string, sealed: SealedField, event: RecordedEvent) =>
    decryptedFields.includes(field) && !isConfidential(event) ? models.name(sealedAt(sealed, event)) : undefined;
  return { names, nameOf: (id: string) => names.get(id), open, association: state };
}

/** Whether the event's texts and papers are hidden from audits: those of disputes and of people's access. */
const isConfidential = ({ stream }: RecordedEvent): boolean => ['DISPUTES', 'ACCESS'].includes(topicOf(stream));

type LoadedSurroundings = Awaited<ReturnType<typeof loadSurroundings>>;

/** The joint action or cluster that the event belongs to. */
function findWithin(event: RecordedEvent, { names }: LoadedSurroundings) {
  const id = listPermitIds(event).findLast((candidateId) => names.has(candidateId) && !isPartyId(candidateId));
  return id === undefined ? null : { id, name: names.get(id) ?? null };
}

/**
 * The fields that take most of the work, and that lists don't ask for. They are getters of a class, since those of a
 * plain object keep their event in memory until the next full garbage collection.
 */
class EntryDetails {
  constructor(
    private readonly event: RecordedEvent,
    private readonly surroundings: LoadedSurroundings,
  ) {}

  get details() {
    const { event } = this;
    const { names, open, association } = this.surroundings;
    const currency = findAmount(event)?.currency ?? association.currency;
    const fields = withAmounts(listEventFields(event).slice(0, maxDetails), currency);
    return shownFields(fields, names, (field, sealed) => open(field, sealed, event));
  }

  get detailCount(): number {
    return this.details.length + Math.max(0, listEventFields(this.event).length - maxDetails);
  }

  get reliedOn(): string[] {
    return listAuthority(this.event);
  }
}

/** Lists the streams from which the actor's right to act was read, each with its revision at that time. */
export const listAuthority = ({ metadata }: RecordedEvent): string[] =>
  metadata.authority.map(({ stream, revision }) => `${stream} up to ${revision}`);

/**
 * Adds `steps` and `change` to each event. `steps` are those of the event's own decision. `change` has the steps of the
 * approved change that the event carries out, if any. Steps after the permit's period are included.
 */
async function loadDecisions(events: readonly NumberedEvent[], loadedEvents: LoadedEvents, models: ReadModels) {
  const approvals = events.map((numberedEvent) => loadApprovedChange(numberedEvent, models));
  const decisions = await loadDecisionSteps([...events, ...compact(approvals)], models);
  loadedEvents.load([...decisions.values()].flat().map(({ sequence }) => sequence));
  const listSteps = (numberedEvent: NumberedEvent | undefined): DecidingStep[] => {
    const steps = (numberedEvent && decisions.get(numberedEvent.sequence)) ?? [];
    return steps.map(({ as, sequence }) => ({ as, sequence, event: loadedEvents.get(sequence) }));
  };
  return events.map((numberedEvent, index) => ({
    sequence: numberedEvent.sequence,
    event: numberedEvent.event,
    steps: listSteps(numberedEvent),
    change: listSteps(approvals[index]),
  }));
}

/** Earlier releases left the address in a waiting correction of an offer unsealed. Its approval cites the paper again. */
function listPapers(events: readonly RecordedEvent[]) {
  const papers = new Map<string, LogEntry['papers'][number]>();
  for (const event of events) {
    if (isConfidential(event)) continue;
    for (const { uri, sha256 } of findCitedPapers(event.data))
      if (isSealed(uri)) papers.set(sha256, { uri: sealedAt(uri, event), sha256 });
  }
  return [...papers.values()];
}
