// Turns events into entries of a history, as far as a permit covers them.
import { mapAsync } from 'es-toolkit';
import { actionsOf, isOfNamedActions, type VisibleScope } from '@jointly/audit';
import { allEvents, associationStream, isWithin, type ActiveAssociation } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { EventRegistry, indexBy, readLeafBody, sealedAt, systemActor, type RecordedEvent } from '@jointly/kernel';
import { papersIn, topicOf } from '@jointly/read-models';
import { decisionsAround } from './decisions';
import { findAmount, happenedAt, listEventFields, summarize } from './event-content';
import type { LogEntry } from './log-entry-shapes';
import { loadNames, type Names } from './names';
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

/** The entries of these events, without those that the permit does not cover. */
export async function logEntriesAt(sequences: readonly number[], log: VisibleLog): Promise<LogEntry[]> {
  const { scope, models } = log;
  const events = sequences
    .map((sequence) => ({ sequence, event: eventNumbered(sequence, models)! }))
    .filter(({ event }) => isCovered(event, scope));
  const named = events.map(({ event }) => [event.data, actionsOf(event)]);
  const causeIds = events.map(({ event }) => event.metadata.causationId);
  const [names, causes, { state }] = await Promise.all([
    loadNames(named, scope, models),
    models.history.mentions('EVENT', causeIds),
    models.load<ActiveAssociation>(associationStream(models.association)),
  ]);
  return mapAsync(events, async ({ sequence, event }) => ({
    ...describeContent(event, names, log),
    ...(await findDecisionsAndPapers(sequence, event, log)),
    sequence,
    since: sequence,
    summary: summarize(event, { names, association: state, next: () => eventNumbered(sequence + 1, models) }),
    // An event that follows from a deadline names itself as its cause.
    causedBy: causes.find((one) => one.id === event.metadata.causationId && one.sequence < sequence)?.sequence ?? null,
  }));
}

const personWhoActed = ({ metadata: { actor } }: RecordedEvent) => (actor === systemActor ? null : actor);

/** What people tell a mediator, and what the register knows of a person, is not for an audit. */
const isConfidential = ({ stream }: RecordedEvent): boolean => ['DISPUTES', 'ACCESS'].includes(topicOf(stream));

function describeContent(event: RecordedEvent, names: Names, { models }: VisibleLog) {
  // The joint action or cluster that the event belongs to.
  const id = actionsOf(event).findLast((one) => names.has(one) && !/^(enterprise|person|supplier)_/.test(one));
  const fields = listEventFields(event);
  // Of the sealed texts, only reasons, references and purposes are decrypted.
  const details = shownFields(fields.slice(0, mostDetails), names, (field, sealed) =>
    /^(reason|reference|purpose)$/.test(field) && !isConfidential(event)
      ? models.name(sealedAt(sealed, event))
      : undefined,
  );
  return {
    type: event.type,
    topic: topicOf(event.stream),
    amount: findAmount(event),
    within: id === undefined ? null : { id, name: names.get(id)! },
    recordedAt: event.recordedAt,
    happenedAt: happenedAt(event),
    recordedById: personWhoActed(event),
    details,
    detailCount: details.length + Math.max(0, fields.length - mostDetails),
  };
}

const stepNames = {
  OPENS: 'PROPOSED',
  APPROVES: 'APPROVED',
  CHECKS: 'CHECKED',
  REJECTS: 'REJECTED',
  ENDS: 'REJECTED',
} as const;

async function findDecisionsAndPapers(sequence: number, event: RecordedEvent, log: VisibleLog) {
  const steps = (await decisionsAround({ sequence, event }, log.models))
    .map((step) => ({ ...step, event: eventNumbered(step.sequence, log.models)! }))
    .filter((step) => isCovered(step.event, log.scope));
  const citing = [event, ...steps.filter(({ as }) => as === 'OPENS').map((step) => step.event)];
  const papers = citing
    .filter((one) => !isConfidential(one))
    .flatMap((one) => papersIn(one.data).map(({ uri, sha256 }) => ({ uri: sealedAt(uri, one), sha256 })));
  return {
    decisions: steps.map(({ as, sequence, event }) => ({
      step: stepNames[as],
      sequence,
      personId: personWhoActed(event),
      recordedAt: event.recordedAt,
    })),
    papers: [...indexBy(papers, 'sha256').values()],
  };
}
