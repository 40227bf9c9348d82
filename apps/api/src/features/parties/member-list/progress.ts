// How far the imports of lists of members are. Only the server that carries one out knows, and only until it stops.
import { EventEmitter } from 'node:events';
import { Type, type Static } from '@sinclair/typebox';
import { LRUCache } from 'lru-cache';
import { described, enumSchema } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import type { MutationContext } from '../../../core/commands/mutations';
import { objectType } from '../../../core/graphql/output';
import { Fault } from '../../../core/http/fault';
import { queryField } from '../../../core/queries/fields';
import { defineQuery } from '../../../core/queries/queries';

const shape = defineDocument('MemberImport', 'How far `registerEnterprises` has come with a list of members.', {
  status: described(
    enumSchema('MemberImportStatus', 'Whether a list of members is still being imported.', {
      RUNNING: 'Its rows are being entered.',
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

type Progress = Readonly<Static<typeof shape>>;
export type Counts = Omit<Progress, 'status'>;

const keyOf = (association: string, personOrRequest: string): string => `${association} ${personOrRequest}`;

/** The latest import of each person, with the idempotency key of its request. */
const latest = new LRUCache<string, Progress & { readonly request: string }>({ max: 1_000, ttl: 86_400_000 });
/** For each person who is importing: the end of their last import. */
const turns = new Map<string, Promise<unknown>>();
const reports = new EventEmitter().setMaxListeners(0);

/**
 * Runs an import when the person's earlier ones are over. So a list that is sent twice is compared with a register that
 * has all of it, and not with half a row. The import calls `report` when it begins to record, and as it goes on.
 */
export function inTurn<Result>(work: MutationContext, run: (report: (counts: Counts) => void) => Promise<Result>) {
  const person = keyOf(work.association, work.actor);
  const start = () => reported(work, run);
  const turn = turns.get(person)?.then(start, start) ?? start();
  turns.set(person, turn);
  return turn.finally(() => turns.get(person) === turn && turns.delete(person));
}

async function reported<Result>(
  { association, actor, idempotencyKey: request }: MutationContext,
  run: (report: (counts: Counts) => void) => Promise<Result>,
): Promise<Result> {
  const person = keyOf(association, actor);
  const before = latest.get(person);
  // A repeated request finds nothing to do. What the first one did is still the answer.
  if (before?.request === request && before.status === 'DONE') return run(() => undefined);
  try {
    return await run((counts) => {
      latest.set(person, { ...counts, request, status: 'RUNNING' });
      reports.emit(keyOf(association, request));
    });
  } finally {
    const last = latest.get(person);
    if (last?.status === 'RUNNING')
      latest.set(person, { ...last, status: last.done === last.total ? 'DONE' : 'STOPPED' });
  }
}

/** Calls `listener` while the request with this idempotency key records rows. Returns the function that ends this. */
export function onImporting(association: string, idempotencyKey: string, listener: () => void): () => void {
  const key = keyOf(association, idempotencyKey);
  reports.on(key, listener);
  return () => void reports.off(key, listener);
}

const ownImport = defineQuery({
  waitsFor: [],
  answer: async (viewer, _args: object) => {
    if (!viewer.holds('COORDINATOR')) throw new Fault('FORBIDDEN', 'Only coordinators can import a list of members.');
    return latest.get(keyOf(viewer.association, viewer.person)) ?? null;
  },
});

export const memberImport = queryField('memberImport', ownImport, {
  type: objectType(shape),
  description:
    'How far the viewer’s latest list of several members is, from the moment that all its rows are checked. Null if this server has imported none for them since it started, or for a day.',
});
