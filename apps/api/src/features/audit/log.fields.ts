// The history of the association, of a joint action or of a member, inside the viewer's permit.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync, uniq } from 'es-toolkit';
import { listPermitIds, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { described, earliest, latest, orThrow, type Instant } from '@jointly/kernel';
import {
  defineDocument,
  directory,
  eventSchemas,
  eventTopicSchema,
  history,
  wholeList,
  type EventFilter,
  type EventTopic,
} from '@jointly/read-models';
import { listLateSequences, withLateEvents } from '../../core/rights/late-entries';
import { IntArg, OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { forbidden, notFound } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { matchesSearch } from '../../core/lists/search';
import type { Viewer } from '../../core/rights/viewer';
import { findVisibleScope, inspectOnce } from '../../core/rights/inspect';
import { findEventByNumber, isCovered, loadLogEntries } from './log-entries';
import { logEntryShape, subjectShape, underPermit } from './log-entry-shapes';
import { isJointAction, keepPermitted, loadNames } from './names';

export const waitsFor = [history, directory];

const onlyOfficers = 'Only coordinators, treasurers and auditors with a permit read the log.';

class EntriesArgs extends PageArgs {
  @OptionalArg(ID, 'Only those about this joint action, member or other thing. Absent for the whole association.')
  aboutId?: string | null;

  @OptionalArg(ID, 'Only what this person recorded or decided.')
  personId?: string | null;

  @OptionalArg([eventTopicSchema], 'Only these kinds of event. Absent for all.')
  topics?: EventTopic[] | null;

  @SearchArg('Only events of this type, such as "InvoiceRecorded".')
  type?: string | null;

  @OptionalArg(DateTime, 'Only what was recorded from this time on.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only what was recorded before this time.')
  end?: Instant | null;

  @OptionalArg(Boolean, 'Whether only what people did is listed, without the events that follow from it or from time.')
  withoutBookkeeping?: boolean | null;

  @OptionalArg(Boolean, 'Whether the list begins with the latest event.')
  descending?: boolean | null;

  @OptionalArg(Boolean, 'Whether the list begins with the latest event.')
  latestFirst?: boolean | null;
}

/** Converts the arguments to a filter. Its period is cut to the permit's, so that it reveals nothing outside that. */
function toEventFilter({ aboutId, personId, topics, type, start, end }: EntriesArgs, scope: VisibleScope): EventFilter {
  const startWithinPermit = start ? latest(start, scope.start ?? start) : scope.start;
  const endWithinPermit = end ? earliest(end, scope.end ?? end) : scope.end;
  return {
    about: aboutId ?? undefined,
    actor: personId ?? undefined,
    topic: topics ?? undefined,
    type: type ? [type] : undefined,
    start: startWithinPermit,
    end: endWithinPermit,
    late: scope.lateEvents && { sequences: listLateSequences(scope), end: end ?? undefined },
  };
}

/** @throws Fault FORBIDDEN */
export const logEntries = defineField('Query', 'logEntries', {
  description: `Events with their figures, approvers and papers, the oldest first. Only the first page has a \`totalCount\`. Events outside a permit are left out. A permit that names joint actions needs one of them as \`aboutId\`. Members use \`JointAction.myHistory\`. ${underPermit}`,
  type: connectionType(logEntryShape),
  args: EntriesArgs,
  isCounted: false,
  knownValues: {
    type: { isKnown: (type) => eventSchemas.has(type), advice: 'Use a type of docs/reference/events.md.' },
  },
  cost: 3_000,
  waitsFor,
  async answer(viewer, args, models) {
    if (!findVisibleScope(viewer))
      throw forbidden(`${onlyOfficers} A member reads its own entries in \`JointAction.myHistory\`.`);
    const scope = await inspectOnce(viewer, { at: 'HISTORY', about: args.aboutId }, models);
    const filter = { ...toEventFilter(args, scope), withoutBookkeeping: args.withoutBookkeeping };
    const isDescending = Boolean(args.descending ?? args.latestFirst);
    // A descending list that is read from its end is in ascending order again.
    const readsLatestFirst = isDescending !== Boolean(args.backward);
    const request = { ...pageRequest(args), backward: readsLatestFirst };
    const { entries: sequences, hasNextPage } = await models.history.events.find(filter, request);
    const entries = await loadLogEntries(sequences, { scope, models });
    const total = args.after ? null : await models.history.events.count(filter);
    return pageToConnection({ entries, hasNextPage, total });
  },
});

class EntryArgs {
  @IntArg('The number of the event in the association’s log.', 1, 2 ** 31 - 1)
  sequence!: number;
}

/** @throws Fault FORBIDDEN, NOT_FOUND */
export const logEntry = defineField('Query', 'logEntry', {
  description: `One event by its number. Null if there is none, or if it is outside the permit. ${underPermit}`,
  type: logEntryShape,
  args: EntryArgs,
  cost: 600,
  waitsFor,
  async answer(viewer, { sequence }, models) {
    const log = { scope: await withLateEvents(permittedScope(viewer), models), models };
    const event = findEventByNumber(sequence, models);
    if (!event || !isCovered(event, log.scope)) throw notFound('event');
    const entries = await loadLogEntries([sequence], log);
    const entry = orThrow(entries[0], 'the entry of an event that the viewer may read');
    // Each access by an auditor is recorded with what it is about, and a permit for named joint actions allows only
    // those. So the access is recorded under the permitted joint action that the event mentions, if there is one.
    const isMentioned = (id: string): boolean => JSON.stringify([listPermitIds(event), event.data]).includes(id);
    const permittedId = log.scope.actions?.find(isMentioned);
    await inspectOnce(viewer, { at: 'HISTORY', about: permittedId ?? entry.within?.id }, models);
    return entry;
  },
});

/** @throws Fault FORBIDDEN */
export function permittedScope(viewer: Viewer): VisibleScope {
  const scope = findVisibleScope(viewer);
  if (!scope) throw forbidden(onlyOfficers);
  return scope;
}

const maxSubjects = 200;

const subjectListSchema = (description: string) => described(Type.Array(subjectShape), description);

const subjectsShape = defineDocument(
  'AuditSubjects',
  `What a history can be filtered by; ${maxSubjects} of each at most.`,
  {
    actions: subjectListSchema('The joint actions that the viewer may audit, the newest first.'),
    members: subjectListSchema('Enterprises by name. Empty under a permit that names joint actions.'),
    people: subjectListSchema('People who recorded something that the viewer may read, by name.'),
    isComplete: described(Type.Boolean(), 'False if a list was cut short. Then search for a name.'),
  },
);

class SubjectsArgs {
  @SearchArg('Only names that contain these words.')
  search?: string | null;

  @OptionalArg(ID, 'An id that is listed whatever the search is.')
  chosenId?: string | null;
}

/** What a history can be about, by name. @throws Fault FORBIDDEN */
export const auditSubjects = defineField('Query', 'auditSubjects', {
  description: 'The names of joint actions, members and people. Null for viewers who may not read the log.',
  type: subjectsShape,
  args: SubjectsArgs,
  cost: 3_000,
  waitsFor,
  async answer(viewer, args, models) {
    const lists = await listSubjects(permittedScope(viewer), models);
    const actions = searchSubjects(lists.actions, args);
    const members = searchSubjects(lists.members, args);
    const people = searchSubjects(lists.people, args);
    return {
      actions: actions.shown,
      members: members.shown,
      people: people.shown,
      isComplete: actions.isComplete && members.isComplete && people.isComplete,
    };
  },
});

interface Subject {
  readonly id: string;
  readonly name: string | null;
}

/** Returns the subjects that match the search. The subject `chosenId` comes first, even if it does not match. */
function searchSubjects(list: readonly Subject[], { search, chosenId }: SubjectsArgs) {
  const chosen = list.filter(({ id }) => id === chosenId);
  const matches = list.filter(({ name }) => matchesSearch(search, name));
  return { shown: uniq([...chosen, ...matches.slice(0, maxSubjects)]), isComplete: matches.length <= maxSubjects };
}

const sortByName = (list: Subject[]): Subject[] =>
  list.sort((first, second) => (first.name ?? '').localeCompare(second.name ?? ''));

async function listSubjects(scope: VisibleScope, models: ReadModels) {
  const { events } = models.history;
  const actions = await keepPermitted((await events.titled()).filter(isJointAction), scope, models);
  const members = scope.actions ? [] : (await models.directory.enterprises(wholeList)).entries;
  const { start, end } = scope;
  // If the permit names no joint actions, one query without `about` finds the actors of the whole log.
  const aboutAnything = undefined;
  const actors = await mapAsync(scope.actions ?? [aboutAnything], (about) => events.actors({ about, start, end }));
  const actorNames = await loadNames(actors, scope, models);
  return {
    actions: actions.map(({ id, title }) => ({ id, name: title })),
    members: sortByName(members.map(({ id, name }) => ({ id, name: models.name(name) }))),
    people: sortByName([...actorNames].map(([id, name]) => ({ id, name }))),
  };
}
