import { testAssociation } from '@jointly/domain/testing';
import { FoldInParts, folds } from '@jointly/indicators';
import { History } from '../history';
import { entriesOf, purchase } from '../testing/story-log';
import { recomputePeriod, type PeriodSource } from './server';

const entries = entriesOf(purchase().world.log);
const sequence = entries.length;

/** Its read models have no figures. */
const source: PeriodSource = {
  association: testAssociation,
  log: { rows: (_association, from, to) => entries.slice(from - 1, to) },
  indicators: { time: async () => ({ sequence }), memberships: async () => new FoldInParts(folds.memberships).state },
  results: { lines: async () => [], backing: async () => null },
  directory: { mandates: async () => [] },
  accounts: { books: async () => ({ sequence, balances: [] }) },
};

describe('Recomputing a period on the server', () => {
  afterEach(() => jest.restoreAllMocks());

  it('reads the log once, and folds no event twice', async () => {
    const reading = jest.spyOn(source.log, 'rows');
    const folding = jest.spyOn(History.prototype, 'add');

    const result = await recomputePeriod(source, {});

    expect(result?.period?.figures).toContainEqual(
      expect.objectContaining({ figure: 'actions', recomputed: 1, shown: 0 }),
    );
    expect(reading).toHaveBeenCalledTimes(1);
    const foldedIds = new Set(folding.mock.calls.map(([event]) => event.eventId));
    expect(folding).toHaveBeenCalledTimes(foldedIds.size);
  });

  it('reports a posting that misstates the open amount of a bill', async () => {
    const rows = entries.map((entry) => ({ ...entry, body: entry.body.replaceAll(/"open":\d+/g, '"open":7') }));

    const result = await recomputePeriod({ ...source, log: { rows: () => rows } }, {});

    expect(result?.remarks[0]?.says).toContain('it leaves 7 minor units');
  });
});
