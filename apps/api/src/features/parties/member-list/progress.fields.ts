// Runs the imports of member lists one after another in each association, and reports their progress. The progress is
// kept in memory. So only the server that runs an import knows it, and forgets it when it stops.
import { EventEmitter } from 'node:events';
import { Type, type Static } from '@sinclair/typebox';
import { LRUCache } from 'lru-cache';
import type { Position } from '@jointly/event-store';
import { described, enumSchema } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import type { MutationContext } from '../../../core/commands/handler';
import { forbidden } from '../../../core/http/fault';
import { defineField } from '../../../core/fields/define-field';

const shape = defineDocument('MemberImport', 'How far `registerEnterprises` has come with a list of members.', {
  status: described(
    enumSchema('MemberImportStatus', 'Whether a list of members is still being imported.', {
      RUNNING: 'Its rows are being entered, or the lists of members don’t show all of them yet.',
      DONE: 'All its rows are done.',
      STOPPED: 'Some of its rows could not be entered. Sending the list again completes it, or names the reason.',
    }),
    'Whether it is over.',
  ),
  total: described(Type.Integer(), 'The number of rows in the list.'),
  done: described(Type.Integer(), 'The number of rows that are done, including those that changed nothing.'),
  entered: described(Type.Integer(), 'The number of new members so far.'),
  updated: described(Type.Integer(), 'The number of members in the register whose details were changed so far.'),
});

/** The progress of one import. `written` is the position in the log that the finished rows have reached. */
type Progress = Readonly<Static<typeof shape> & { written?: Position | undefined }>;
export type Counts = Omit<Progress, 'status'>;

const importKey = (association: string, personOrRequest: string): string => `${association} ${personOrRequest}`;

/** The latest import of each person, with the idempotency key of its request. It is kept for a day. */
const latestImports = new LRUCache<string, Progress & { readonly request: string }>({ max: 1_000, ttl: 86_400_000 });
/** For each association with a running import: the promise of the last import in its queue. */
const turns = new Map<string, Promise<unknown>>();
/** Emits an event whenever an import reports progress. The event's name is the `importKey` of the request. */
const reports = new EventEmitter().setMaxListeners(0);

/**
 * Runs an import after the association's earlier imports have ended. So a list that is sent twice is compared with a
 * register that already has all its rows. The import calls `report` when it begins to record, and as it goes on.
 */
export function inTurn<Result>(work: MutationContext, run: (report: (counts: Counts) => void) => Promise<Result>) {
  const { association } = work;
  const start = () => runWithProgress(work, run);
  const previousTurn = turns.get(association);
  // The import starts whether the previous one succeeds or fails.
  const turn = previousTurn ? previousTurn.then(start, start) : start();
  turns.set(association, turn);
  return turn.finally(() => {
    // The entry is removed only if no later import has queued behind this one.
    if (turns.get(association) === turn) turns.delete(association);
  });
}

async function runWithProgress<Result>(
  { association, actor, idempotencyKey: request }: MutationContext,
  run: (report: (counts: Counts) => void) => Promise<Result>,
): Promise<Result> {
  const personKey = importKey(association, actor);
  const previousImport = latestImports.get(personKey);
  // A repeated request finds nothing to do. Its progress is ignored, so that the counts of the first request stay.
  if (previousImport?.request === request && previousImport.status === 'DONE') return run(() => undefined);
  try {
    return await run((counts) => {
      latestImports.set(personKey, { ...counts, request, status: 'RUNNING' });
      reports.emit(importKey(association, request));
    });
  } finally {
    const progress = latestImports.get(personKey);
    if (progress?.status === 'RUNNING')
      latestImports.set(personKey, { ...progress, status: progress.done === progress.total ? 'DONE' : 'STOPPED' });
  }
}

/**
 * Calls `listener` whenever the request with this idempotency key reports progress. Returns a function to unsubscribe.
 */
export function onImporting(association: string, idempotencyKey: string, listener: () => void): () => void {
  const key = importKey(association, idempotencyKey);
  reports.on(key, listener);
  return () => void reports.off(key, listener);
}

export const ownImport = defineField('Query', 'memberImport', {
  description:
    'How far the viewer’s latest list of several members is, from the moment that all its rows are checked. Null if this server has imported none for them since it started, or for a day.',
  type: shape,
  waitsFor: [],
  async answer(viewer, _args, { status }): Promise<Progress | null> {
    if (!viewer.holds('COORDINATOR')) throw forbidden('Only coordinators can import a list of members.');
    const progress = latestImports.get(importKey(viewer.association, viewer.person));
    if (!progress) return null;
    // The import counts as running until the directory has all its rows, since the next page lists all members.
    const isDirectoryUpToDate = status.position(directory.name) >= (progress.written ?? 0n);
    return isDirectoryUpToDate ? progress : { ...progress, status: 'RUNNING' };
  },
});
