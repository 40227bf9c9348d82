import type { LogRow } from '@jointly/event-store';
import { associationId, instant } from '@jointly/kernel';
import { emptyFrontier, hashLeaf, calculateTreeRoot, withLeaf } from '@jointly/merkle';
import { continueCheck } from './log-check.fields';

const association = associationId('reop');
const start = { startedAt: instant('2026-01-05T08:00:00Z'), tree: emptyFrontier };

function rowOf(sequence: number, minor = 100): LogRow {
  const body = `[{"association":"reop","revision":${sequence},"stream":"s","v":1},{"data":${minor},"eventId":"e"}]`;
  return { sequence, body, revision: sequence, stream: 's', eventId: 'e', leaf: hashLeaf(body) } as LogRow;
}

const rowsOf = (count: number): LogRow[] => Array.from({ length: count }, (_, index) => rowOf(index + 1));

const treeOf = (rows: readonly LogRow[]) => ({
  association,
  size: rows.length,
  root: calculateTreeRoot(rows.map(({ leaf }) => leaf).reduce(withLeaf, emptyFrontier)),
});

const logOf = (storedRows: readonly LogRow[]) => ({
  *rows(_association: string, from = 1, to = Infinity) {
    yield* storedRows.filter(({ sequence }) => from <= sequence && sequence <= to);
  },
});

it('continueCheck verifies 25,000 events in one call, and the rest in the next', async () => {
  const rows = rowsOf(25_001);
  const log = logOf(rows);
  const tree = treeOf(rows);
  const first = await continueCheck(log, tree, start);
  const second = await continueCheck(log, tree, first);
  expect([first.tree.size, second.tree.size, second.faultAt]).toEqual([25_000, 25_001, undefined]);
});

it.each([
  ['a changed event', [{ ...rowOf(2, 999), leaf: rowOf(2).leaf }], 2],
  ['a missing event', [], 2],
  ['a changed event with a new hash', [rowOf(2, 999)], 3],
])('continueCheck, which verifies the event log, reports %s', async (_, second, faultAt) => {
  const log = logOf([rowOf(1), ...second, rowOf(3)]);
  expect(await continueCheck(log, treeOf(rowsOf(3)), start)).toMatchObject({ faultAt });
});
