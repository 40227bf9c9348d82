import { daysAfter } from '@jointly/kernel';
import { ComparisonQueries, facts } from '@jointly/read-models';
import { withReadModels } from './figures';
import { playHistory, tours } from './history';

it.each(Object.entries(tours))(
  'The review’s comparisons have whole amounts after the tour "%s"',
  async (_name, tour) => {
    const { world } = playHistory(tour);
    const { members, gaps, baselines, isComplete } = await withReadModels(world, [facts], (open) =>
      new ComparisonQueries(open(facts)).ofPeriod({
        period: { periodStartsAt: null, periodEndsAt: null },
        knowledge: {},
        overdue: { asOf: world.now, bills: [] },
        now: daysAfter(world.now, 60),
        mandates: [],
        loadMemberships: async () => [],
      }),
    );
    const amounts = [...members, ...gaps].flatMap(({ got, billed }) => [got, billed]);
    expect([...amounts, ...baselines.map(({ saving }) => saving)].filter((minor) => !Number.isInteger(minor))).toEqual(
      [],
    );
    expect(isComplete).toBe(true);
  },
);
