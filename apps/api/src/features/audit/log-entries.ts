// Turns events into entries of a history, as far as a permit covers them.
import { compact, mapAsync, memoize, uniqBy } from 'es-toolkit';
import { actionsOf, isOfNamedActions, type VisibleScope } from '@jointly/audit';
import { allEvents, associationStream, isWithin, type ActiveAssociation } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  EventRegistry,
  indexBy,
  readLeafBody,
  sealedAt,
  systemActor,
  type RecordedEvent,
  type SealedField,
} from '@jointly/kernel';
import { listedTopicOf, papersIn, topicOf, writeSentence } from '@jointly/read-models';
import { fieldLabel, showValues } from '../proposals/change-shapes';
import { findCountedAmounts } from './counted-amounts';
import { decisionsAround, findApprovedChange, withoutLaterUndoing, type NumberedEvent, type Step } from './decisions';
import { findAmount, happenedAt, listEventFields } from './event-content';
import type { LogEntry } from './log-entry-shapes';
import { withAmounts } from './minor-units';
import { loadNames } from './names';
import { shownFields } from './recorded-fields';

const registry = new EventRegistry(allEvents);
const mostDetails = 200;

/** One association's log, as far as somebody may read it. */
export interface VisibleLog {
  readonly scope: VisibleScope;
  readonly models: ReadModels;
}

/** An event in its current schema version. Undefined beyond the end of the log. */
export function eventNumbered(sequence: number, { association, log }: ReadModels) {
  const [row] = log.rows(association, sequence, sequence);
  return row && registry.upcast(readLeafBody(row.body));
}

export const isCovered = (event: RecordedEvent, scope: VisibleScope): boolean =>
  isWithin(scope, event.recordedAt) && isOfNamedActions(event, scope);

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
export async function logEntriesAt(
  sequences: readonly number[],
  log: VisibleLog,
  loaded = new LoadedEvents(log.models),
): Promise<LogEntry[]> {
  const { scope, models } = log;
  loaded.load(sequences);
  const events = sequences
    .map((sequence) => ({ sequence, event: loaded.get(sequence) }))
    .filter(({ event }) => isCovered(event, scope));
  // If no event led to a command, the command itself is the cause.
  const causeIds = events.flatMap(({ event: { metadata } }) =>
    metadata.causationId === metadata.commandId ? [] : metadata.causationId,
  );
  const causes = await models.history.mentions('EVENT', causeIds);
  const withSteps = await withDecisions(events, loaded, models);
  const related = withSteps.flatMap(({ steps, change }) => [...steps, ...change]);
  const surroundings = await loadSurroundings(
    uniqBy([...events, ...related], ({ sequence }) => sequence),
    log,
  );
  return mapAsync(withSteps, async ({ sequence, event, steps, change }) => {
    const proposals = steps.filter(({ as }) => as === 'OPENS').map((step) => step.event);
    const next = () => eventNumbered(sequence + 1, models);
    const { summary, values } = writeSentence(asEntered(event, change), {
      ...surroundings,
      proposal: proposals[0],
      next,
    });
    return Object.assign(describeContent(event, surroundings), {
      sequence,
      since: sequence,
      summary,
      values: showValues(
        values,
        ({ value }) => ({ text: value === null ? null : String(value as string | number | boolean) }),
        labelOf,
      ),
      ...(await findCountedAmounts(event, steps, models)),
      decisions: listShownSteps(sequence, steps, change).map(describeStep),
      papers: listPapers([event, ...proposals]),
      // An event that follows from a deadline names itself as its cause.
      causedBy:
        causes.find((cause) => cause.id === event.metadata.causationId && cause.sequence < sequence)?.sequence ?? null,
    });
  });
}

/** Sentences name only a few hundred fields. */
const labelOf = memoize(fieldLabel);

/** What the sentences of these events need. Of the sealed texts, only reasons, references and purposes are decrypted. */
export async function loadSurroundings(events: readonly NumberedEvent[], { scope, models }: VisibleLog) {
  const named = events.map(({ event }) => [event.data, event.metadata.actor, actionsOf(event)]);
  const names = await loadNames(named, scope, models);
  const { state } = await models.load<ActiveAssociation>(associationStream(models.association));
  const open = (field: string, sealed: SealedField, event: RecordedEvent) =>
    /^(reason|reference|purpose)$/.test(field) && !isConfidential(event)
      ? models.name(sealedAt(sealed, event))
      : undefined;
  return { names, nameOf: (id: string) => names.get(id), open, association: state };
}

const personWhoActed = ({ metadata: { actor } }: RecordedEvent) => (actor === systemActor ? null : actor);

/** What people tell a mediator, and what the register knows of a person, is not for an audit. */
const isConfidential = ({ stream }: RecordedEvent): boolean => ['DISPUTES', 'ACCESS'].includes(topicOf(stream));

function describeContent(event: RecordedEvent, surroundings: Awaited<ReturnType<typeof loadSurroundings>>) {
  const { names, open, association } = surroundings;
  // The joint action or cluster that the event belongs to.
  const id = actionsOf(event).findLast((one) => names.has(one) && !/^(enterprise|person|supplier)_/.test(one));
  return {
    type: event.type,
    topic: listedTopicOf(event),
    amount: findAmount(event),
    within: id === undefined ? null : { id, name: names.get(id)! },
    recordedAt: event.recordedAt,
    happenedAt: happenedAt(event),
    recordedById: personWhoActed(event),
    reliedOn: listAuthority(event),
    // Lists don't ask for these two, which are most of the work.
    get details() {
      const currency = findAmount(event)?.currency ?? association.currency;
      const fields = withAmounts(listEventFields(event).slice(0, mostDetails), currency);
      return shownFields(fields, names, (field, sealed) => open(field, sealed, event));
    },
    get detailCount(): number {
      return this.details.length + Math.max(0, listEventFields(event).length - mostDetails);
    },
  };
}

export const listAuthority = ({ metadata }: RecordedEvent): string[] =>
  metadata.authority.map(({ stream, revision }) => `${stream} up to ${revision}`);

const stepNames = {
  OPENS: 'PROPOSED',
  APPROVES: 'APPROVED',
  CHECKS: 'CHECKED',
  REJECTS: 'REJECTED',
  ENDS: 'REJECTED',
} as const;

/**
 * A decision is shown whole, also if its approval came after the permit's period. `change` has the steps of the change
 * that an event carries out, if one waited for a second person.
 */
async function withDecisions(events: readonly NumberedEvent[], loaded: LoadedEvents, models: ReadModels) {
  const approvals = events.map((numbered) => findApprovedChange(numbered, models));
  const decisions = await decisionsAround([...events, ...compact(approvals)], models);
  loaded.load([...decisions.values()].flat().map(({ sequence }) => sequence));
  const stepsOf = (numbered: NumberedEvent | undefined): Step[] => {
    const steps = (numbered && decisions.get(numbered.sequence)) ?? [];
    return steps.map(({ as, sequence }) => ({ as, sequence, event: loaded.get(sequence) }));
  };
  return events.map((numbered, index) => ({
    ...numbered,
    steps: stepsOf(numbered),
    change: stepsOf(approvals[index]),
  }));
}

/** An approver's command records a change, but its sentence names the person who entered it. */
const asEntered = (event: RecordedEvent, [proposal]: readonly Step[]): RecordedEvent =>
  proposal && !/Approved$/.test(event.type)
    ? { ...event, metadata: { ...event.metadata, actor: proposal.event.metadata.actor } }
    : event;

function listShownSteps(sequence: number, steps: readonly Step[], change: readonly Step[]): Step[] {
  // The system books an approved cost. That is no second approval.
  const own = withoutLaterUndoing(steps, sequence).filter(
    ({ event }) => event.type !== 'ItemPosted' || personWhoActed(event),
  );
  const approvalId = change.at(-1)?.event.metadata.commandId;
  const isLater = (step: Step) => step.sequence > sequence && step.event.metadata.commandId !== approvalId;
  return change.length > 0 ? [...change, ...own.filter(isLater)] : own;
}

const describeStep = ({ as, sequence, event }: Step) => ({
  step: stepNames[as],
  sequence,
  personId: personWhoActed(event),
  recordedAt: event.recordedAt,
});

function listPapers(citing: readonly RecordedEvent[]) {
  const papers = citing
    .filter((one) => !isConfidential(one))
    .flatMap((one) => papersIn(one.data).map(({ uri, sha256 }) => ({ uri: sealedAt(uri, one), sha256 })));
  return [...indexBy(papers, 'sha256').values()];
}
