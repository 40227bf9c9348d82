import { checkpointKey, formatNoteKey, shortCheckpoint, signCheckpoint } from '@jointly/audit';
import { factsOfFigure } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { facts, history, type HistoryEntry } from '@jointly/read-models';
import type { Connection } from '../../core/graphql/connection.graphql';
import { notFound } from '../../core/http/fault';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { entriesAt } from './history';
import { inspect } from './inspect';

/** What happened to a thing or a person, the oldest first. @throws Fault FORBIDDEN */
export const historyOf = defineQuery({
  waitsFor: [history.name],
  answer: async (viewer, args: PageArgs & { readonly id: string }, models): Promise<Connection<HistoryEntry>> => {
    // `inspect` records what an auditor looks at, and returns what the auditor's permit allows to see.
    const visibleScope = await inspect(viewer, { at: 'HISTORY', about: args.id }, models);
    const page = await models.history.about(args.id, pageRequest(args));
    // `since` is the number of an event in the log.
    const numbers = page.entries.map(({ since }) => since);
    return connectionOf({ ...page, entries: await entriesAt(numbers, visibleScope, models) });
  },
});

export interface FigureAsked extends PageArgs {
  readonly figure: keyof typeof factsOfFigure;
  readonly enterpriseId?: string | null;
  readonly actionId?: string | null;
}

/** The events behind a figure, the oldest first. @throws Fault FORBIDDEN */
export const eventsOfFigure = defineQuery({
  waitsFor: [facts.name, history.name],
  answer: async (viewer, args: FigureAsked, models): Promise<Connection<HistoryEntry>> => {
    const { figure, enterpriseId, actionId } = args;
    const visibleScope = await inspect(viewer, { at: 'FIGURES', about: actionId ?? enterpriseId }, models);
    const only = {
      ...(enterpriseId && { enterprise: enterpriseId as EnterpriseId }),
      ...(actionId && { action: actionId }),
    };
    const page = await models.indicators.sources(factsOfFigure[figure], only, pageRequest(args));
    return connectionOf({ ...page, entries: await entriesAt(page.entries, visibleScope, models) });
  },
});

/** A signed checkpoint of the association's log. @throws Fault FORBIDDEN */
export const checkpoint = defineQuery({
  waitsFor: [],
  answer: async (viewer, _args: object, models) => {
    await inspect(viewer, { at: 'CHECKPOINT' }, models);
    const { log, signingKey } = models;
    // The events of each association are hashed in a Merkle tree of their own.
    const tree = log.trees().find(({ association }) => association === viewer.association);
    if (!tree) throw notFound('association');
    const { logId, restoreEpoch: epoch } = log.identity;
    return {
      size: tree.size,
      note: signCheckpoint({ ...tree, logId, epoch }, signingKey),
      onPaper: shortCheckpoint(tree),
      key: formatNoteKey(checkpointKey(logId, signingKey)),
    };
  },
});
