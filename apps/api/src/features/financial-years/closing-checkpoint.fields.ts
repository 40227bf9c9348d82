// The checkpoint that is printed on the statement of a closed year. A checkpoint is the signed size and root hash of
// the log's hash tree. It is taken at the year's closing, so every print of the statement has the same checkpoint. It
// also tells the officers of a consortium nothing about what the association did later.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Type } from '@sinclair/typebox';
import { shortCheckpoint, signCheckpoint } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { described } from '@jointly/kernel';
import { emptyFrontier, calculateTreeRoot, withLeaf } from '@jointly/merkle';
import { defineDocument } from '@jointly/read-models';
import { LRUCache } from 'lru-cache';
import { defineField } from '../../core/fields/define-field';
import { requireYear } from './annual-statement.fields';
import { waitsFor } from './book-years';
import { AnnualStatementArgs } from './year.args';

const closingCheckpointShape = defineDocument(
  'ClosingCheckpoint',
  'A signed statement of what the log contained when a year was closed.',
  {
    note: described(Type.String(), 'The signed checkpoint, against which `jointly audit verify` checks a log.'),
    onPaper: described(Type.String(), 'A short form: the number of events and 32 characters.'),
  },
);

const leavesBetweenPauses = 500;

/**
 * Computes the root hash of the first `size` events, since the log stores only its latest root. The loop pauses
 * regularly, so that other requests are answered meanwhile.
 */
async function computeRootAt(size: number, { association, log }: ReadModels): Promise<Uint8Array> {
  let tree = emptyFrontier;
  for (const { leaf, sequence } of log.rows(association, 1, size)) {
    tree = withLeaf(tree, leaf);
    if (sequence % leavesBetweenPauses === 0) await nextTurn();
  }
  return calculateTreeRoot(tree);
}

/** Caches the roots. `forceFetch` gets the function that computes a missing root as its `context`. */
const roots = new LRUCache<string, Uint8Array, () => Promise<Uint8Array>>({
  max: 1000,
  fetchMethod: (_key, _stale, { context: compute }) => compute(),
});

/** @throws Fault FORBIDDEN, BAD_USER_INPUT, NOT_FOUND */
export const closingCheckpoint = defineField('Query', 'closingCheckpoint', {
  description: 'The checkpoint to print on the statement of a closed year. Null if the year has no closing of its own.',
  type: closingCheckpointShape,
  args: AnnualStatementArgs,
  cost: 500,
  waitsFor,
  async answer(viewer, args, models) {
    const { closing } = await requireYear(viewer, args, models);
    if (!closing) return null;
    const { association } = models;
    const size = closing.sequence;
    const { logId, restoreEpoch: epoch } = models.log.identity;
    const key = [logId, epoch, association, size].join(' ');
    const tree = { size, root: await roots.forceFetch(key, { context: () => computeRootAt(size, models) }) };
    return {
      note: signCheckpoint({ ...tree, association, logId, epoch }, models.signingKey),
      onPaper: shortCheckpoint(tree),
    };
  },
});
