// The history of the association, of a joint action or of a member, inside the viewer's permit.
import { actionsOf, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { earliest, latest, type Instant } from '@jointly/kernel';
import { directory, history, type EventFilter, type EventTopic } from '@jointly/read-models';
import { Fault, notFound } from '../../core/http/fault';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { matchesSearch } from '../../core/queries/search';
import type { Viewer } from '../../core/queries/viewer';
import { inspectOnce, scopeOf } from './inspect';
import { eventNumbered, isCovered, logEntriesAt } from './log-entries';
import { isJointAction, isNamedBy, namesIn } from './names';

export const waitsFor = [history.name, directory.name];

export interface EntriesAsked extends PageArgs {
  readonly aboutId?: string | null;
  readonly personId?: string | null;
  readonly topics?: readonly EventTopic[] | null;
  readonly type?: string | null;
  readonly start?: Instant | null;
  readonly end?: Instant | null;
  readonly latestFirst?: boolean | null;
}

/** The period is cut to that of the permit, so that no filter tells anything about events outside it. */
function filterOf({ aboutId, personId, topics, type, start, end }: EntriesAsked, scope: VisibleScope): EventFilter {
  return {
    about: aboutId ?? undefined,
    actor: personId ?? undefined,
    topic: topics ?? undefined,
    type: type ? [type] : undefined,
    start: start && scope.start ? latest(start, scope.start) : (start ?? scope.start),
    end: end && scope.end ? earliest(end, scope.end) : (end ?? scope.end),
  };
}

/** @throws Fault FORBIDDEN */
export const logEntries = defineQuery({
  waitsFor,
  answer: async (viewer, args: EntriesAsked, models) => {
    const { association } = viewer;
    const scope = await inspectOnce(viewer, { at: 'HISTORY', about: args.aboutId }, models);
    const filter = filterOf(args, scope);
    const request = { ...pageRequest(args), backward: Boolean(args.latestFirst) !== Boolean(args.backward) };
    const { entries: sequences, hasNextPage } = await models.history.events.find(filter, request);
    const entries = await logEntriesAt(sequences, { association, scope, models });
    const total = args.after ? null : await models.history.events.count(filter);
    return connectionOf({ entries, hasNextPage, total });
  },
});

/** @throws Fault FORBIDDEN, NOT_FOUND */
export const logEntry = defineQuery({
  waitsFor,
  answer: async (viewer, { sequence }: { readonly sequence: number }, models) => {
    const log = { association: viewer.association, scope: permittedScope(viewer), models };
    const event = eventNumbered(sequence, log);
    if (!event || !isCovered(event, log.scope)) throw notFound('event');
    const [entry] = await logEntriesAt([sequence], log);
    const about = log.scope.actions?.find((id) => JSON.stringify([actionsOf(event), event.data]).includes(id));
    await inspectOnce(viewer, { at: 'HISTORY', about: about ?? entry!.within?.id }, models);
    return entry!;
  },
});

/** @throws Fault FORBIDDEN */
export function permittedScope(viewer: Viewer): VisibleScope {
  const scope = scopeOf(viewer);
  if (!scope) throw new Fault('FORBIDDEN', 'Only coordinators, treasurers and auditors with a permit read the log.');
  return scope;
}

export const mostSubjects = 200;
const allMembers = { first: 100_000 };

export interface SubjectsAsked {
  readonly search?: string | null;
  readonly chosenId?: string | null;
}

/** What a history can be about, by name. @throws Fault FORBIDDEN */
export const auditSubjects = defineQuery({
  waitsFor,
  answer: async (viewer, { search, chosenId }: SubjectsAsked, models) => {
    const lists = await subjectsOf(permittedScope(viewer), models);
    const found = lists.map((all) => all.filter(({ name }) => matchesSearch(search, name)));
    const [actions, members, people] = lists.map((all, place) => [
      ...new Set([...all.filter(({ id }) => id === chosenId), ...found[place]!.slice(0, mostSubjects)]),
    ]);
    return { actions, members, people, isComplete: found.every(({ length }) => length <= mostSubjects) };
  },
});

async function subjectsOf(scope: VisibleScope, models: ReadModels) {
  const { events } = models.history;
  const actions = (await events.titled()).filter((one) => isJointAction(one) && isNamedBy(scope, one));
  const members = scope.actions ? [] : (await models.directory.enterprises(allMembers)).entries;
  const { start, end } = scope;
  const actors = await Promise.all((scope.actions ?? [undefined]).map((about) => events.actors({ about, start, end })));
  const byName = (all: { id: string; name: string | null }[]) =>
    all.sort((one, other) => (one.name ?? '').localeCompare(other.name ?? ''));
  return [
    actions.map(({ id, title }) => ({ id, name: title })),
    byName(members.map(({ id, name }) => ({ id, name: models.name(name) }))),
    byName([...(await namesIn(actors, scope, models))].map(([id, name]) => ({ id, name }))),
  ];
}
