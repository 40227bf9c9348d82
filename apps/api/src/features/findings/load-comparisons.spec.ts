import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { loadComparisons } from './load-comparisons';

it('The comparisons get every overdue bill of a large book', async () => {
  const now = '2026-06-01T00:00:00.000Z';
  const dueAt = '2026-01-01T00:00:00.000Z';
  const bill = { inFavourOf: 'ASSOCIATION', partyId: 'enterprise_1', open: { minor: 1 }, dueAt, disputeId: null };
  const bills = Array.from({ length: 20_001 }, () => bill);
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
    comparisons: { ofPeriod: (request: object) => request },
  } as unknown as ReadModels;
  expect(await loadComparisons(viewer, {}, models)).toHaveProperty('overdue.bills.length', bills.length);
});
