import { pick, range, uniq } from 'es-toolkit';
import { listPostings } from './books';
import { listNeedlessReasons, listUnplayed } from './commands';
import { playHistory, tours } from './history';
import { laws, quickLaws } from './laws';
import { findBreach, trySeed } from './search';

describe('The simulation', () => {
  it('runs every command that changes money or a reported figure successfully at least once', () => {
    const plays = Object.values(tours).map((tour) => playHistory(tour));
    expect(listUnplayed(plays)).toEqual([]);
    expect(listNeedlessReasons(plays)).toEqual([]);
  });

  it('records the money of a consortium’s joint actions in the consortium’s accounts, never in the association’s', () => {
    const postings = Object.values(pick(tours, ['business'])).flatMap((tour) => listPostings(playHistory(tour).world));
    const ofBusiness = postings.filter(({ action }) => action && action.kind !== 'consortium');
    const kinds = ['bulkPurchase', 'orderRound', 'sharedAsset', 'jointSale', 'campaign'];
    expect(uniq(ofBusiness.map(({ action }) => action?.kind))).toEqual(kinds);
    expect(ofBusiness.filter(({ book }) => book === undefined)).toEqual([]);
  });

  it.each(Object.entries(tours))('finds no broken invariant in the scripted tour of %s', async (name, tour) => {
    const finding = await findBreach(tour, ['all kinds', 'record'].includes(name) ? laws : quickLaws);
    expect(finding?.report).toBeUndefined();
  });

  it.each(range(1, 13))('finds no broken invariant in the random history of seed %i', async (seed) => {
    expect(await trySeed(seed, seed === 1 ? laws : quickLaws)).toBeUndefined();
  });
});
