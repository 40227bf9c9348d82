import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { loadComparisons } from './load-comparisons';

it.each([
  [20_000, true],
  [20_001, false],
])('The comparisons of a book with %i open bills say whether they are complete', async (length, isComplete) => {
  const now = '2026-06-01T00:00:00.000Z';
  const dueAt = '2026-01-01T00:00:00.000Z';
  const bill = { inFavourOf: 'ASSOCIATION', partyId: 'enterprise_1', open: { minor: 1 }, dueAt, disputeId: null };
  const bills = Array.from({ length }, () => bill);
  const rights = { seesMembers: true, isCoordinatorOrTreasurer: true };
  const viewer = { ...rights, withRightsIn: () => rights } as unknown as Viewer;
  const models = {
    clock: { now: () => now },
    accounts: {
      dueClock: () => ({ now, overdueBefore: now }),
      yearsOfBook: () => ({ openBefore: (_until: string, limit: number) => bills.slice(0, limit) }),
    },
    consortia: { consortia: () => ({ entries: [] }) },
    directory: { mandates: () => [] },
    comparisons: { ofPeriod: () => ({ isComplete: true }) },
  } as unknown as ReadModels;
  expect(await loadComparisons(viewer, {}, models)).toEqual({ isComplete });
});
