// Lets the server check its own log. Each stored event must match its hash, and the hashes must add up to the root of
// the Merkle tree that the server signs. A long log is checked over several requests.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Type } from '@sinclair/typebox';
import { instantSchema } from '@jointly/domain';
import { findFaultInRow, type LogRows, type LogTree } from '@jointly/event-store';
import {
  daysAfter,
  described,
  oncePerState,
  optional,
  orThrow,
  type AssociationId,
  type Instant,
} from '@jointly/kernel';
import { emptyFrontier, calculateTreeRoot, withLeaf, type Frontier } from '@jointly/merkle';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { inspectOnce } from '../../core/rights/inspect';

/** One request checks this many events at most, and lets other requests go first after each step. */
const maxEventsPerRequest = 25_000;
const eventsInStep = 500;

interface Progress {
  readonly startedAt: Instant;
  /** The hash tree of the events that have passed the check. */
  readonly tree: Frontier;
  /** The number of the event at which a fault was found. */
  readonly faultAt?: number;
}

/** Checks further events, from where the last check ended. Sets `faultAt` if an event or the tree's root is wrong. */
export async function continueCheck(
  log: Pick<LogRows, 'rows'>,
  storedTree: LogTree,
  startingProgress: Progress,
): Promise<Progress> {
  const { association, size, root } = storedTree;
  const lastSequence = Math.min(size, startingProgress.tree.size + maxEventsPerRequest);
  let { tree } = startingProgress;
  for (const row of log.rows(association, tree.size + 1, lastSequence)) {
    const isNextInOrder = row.sequence === tree.size + 1;
    if (!isNextInOrder || findFaultInRow(association, row)) break;
    tree = withLeaf(tree, row.leaf);
    if (tree.size % eventsInStep === 0) await nextTurn();
  }
  const hasStoppedEarly = tree.size < lastSequence;
  if (hasStoppedEarly) return { ...startingProgress, tree, faultAt: tree.size + 1 };
  const hasOtherRoot = tree.size === size && !Buffer.from(calculateTreeRoot(tree)).equals(root);
  return { ...startingProgress, tree, ...(hasOtherRoot && { faultAt: size }) };
}

/** Returns the progress of each association's check. `oncePerState` keeps one such map for each log, in memory only. */
const getProgressByAssociation = oncePerState((_log: LogRows) => new Map<AssociationId, Progress>());

const shape = defineDocument('LogCheck', 'How far the server has checked its own log. An export proves more.', {
  size: described(Type.Integer(), 'The number of events in the association’s log.'),
  checked: described(
    Type.Integer(),
    'The number of events, from the first on, that are in order and have their hashes.',
  ),
  faultAt: optional(Type.Integer(), 'The number of the event at which a fault showed. Null if none was found.'),
  startedAt: described(instantSchema, 'When the check began with the first event. It begins again after a day.'),
});

export const logCheck = defineField('Query', 'logCheck', {
  description:
    'Checks the order and the hashes of up to 25,000 more events, and their tree once all are checked. Ask again until `checked` is `size`. For coordinators, treasurers and auditors. Each look by an auditor is recorded.',
  type: shape,
  cost: 5_000,
  waitsFor: [],
  async answer(viewer, _args, models) {
    await inspectOnce(viewer, { at: 'CHECKPOINT', view: 'REPORT' }, models);
    const { association } = viewer;
    const { log, clock } = models;
    const progressByAssociation = getProgressByAssociation(log);
    const earlierProgress = progressByAssociation.get(association);
    const now = clock.now();
    const isRecent = earlierProgress !== undefined && now < daysAfter(earlierProgress.startedAt, 1);
    const startingProgress = isRecent ? earlierProgress : { startedAt: now, tree: emptyFrontier };
    const storedTree = orThrow(
      log.trees().find((tree) => tree.association === association),
      'the tree of the association',
    );
    const progress = startingProgress.faultAt
      ? startingProgress
      : await continueCheck(log, storedTree, startingProgress);
    progressByAssociation.set(association, progress);
    return {
      size: storedTree.size,
      checked: progress.tree.size,
      faultAt: progress.faultAt,
      startedAt: progress.startedAt,
    };
  },
});
