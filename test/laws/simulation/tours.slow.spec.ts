// All checks of the tours are in this file, so that each tour is played once.
import { mapValues, memoize, once, union, uniq } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import { ComparisonQueries, facts } from '@jointly/read-models';
import { listPostings } from './books';
import { listNeedlessReasons, listUnplayed } from './commands';
import { withReadModels } from './figures';
import { actionStories } from './forgeries/action-stories';
import { allowedForgeries, forgeAll } from './forgeries/forge-all';
import { registerStories } from './forgeries/register-stories';
import { playHistory, tours, type History } from './history';
import { cheapLaws, laws, quickLaws } from './laws';
import { periodReplay } from './laws/period-replay';
import { listRemarksOfAudit } from './laws/verdict';
import { findBreach } from './search';
import { isLongRun } from '../../support/harness/long-run';

const playOnce = memoize((tour: History) => playHistory(tour));
const forkTour = (tour: History) => playOnce(tour).fork();

/** One tour checks every law in CI. */
function chooseLaws(tourName: string) {
  if (tourName === 'all kinds') return laws;
  if (!isLongRun) return cheapLaws;
  return tourName === 'record' ? laws : union(quickLaws, [periodReplay]);
}

describe('The simulation', () => {
  it('runs every command that changes money or a reported figure successfully at least once', () => {
    const plays = Object.values(tours).map(forkTour);
    expect(listUnplayed(plays)).toEqual([]);
    expect(listNeedlessReasons(plays)).toEqual([]);
  });

  it('records the money of a consortium’s joint actions in the consortium’s accounts, never in the association’s', () => {
    const postings = listPostings(forkTour(tours['business']!).world);
    const ofBusiness = postings.filter(({ action }) => action && action.kind !== 'consortium');
    const kinds = ['bulkPurchase', 'orderRound', 'sharedAsset', 'jointSale', 'campaign'];
    expect(uniq(ofBusiness.map(({ action }) => action?.kind))).toEqual(kinds);
    expect(ofBusiness.filter(({ book }) => book === undefined)).toEqual([]);
  });
});

describe.each(Object.entries(tours))('The scripted tour of %s', (name, tour) => {
  it('breaks no law', async () => {
    expect((await findBreach(tour, chooseLaws(name), forkTour))?.report).toBeUndefined();
  });

  it('leaves whole amounts in the review’s comparisons', async () => {
    const { world } = forkTour(tour);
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
  });
});

describe('The verifier', () => {
  const stories = mapValues({ ...registerStories, ...actionStories }, (play) => once(play));

  it.each(Object.entries(stories))('has no objection to the honest story "%s"', (name, play) => {
    // An auditor is always told of an erasure that rests on a record.
    const notes = name === 'repeatedErasure' ? [expect.stringContaining('rests on the operator’s record')] : [];
    expect(listRemarksOfAudit(play().log)).toEqual(notes);
  });

  it('finds a fault in every type of command if its actor or its metadata is forged', () => {
    const storyWorlds = Object.values(stories).map((play) => play());
    const tourWorlds = Object.values(tours).map((tour) => forkTour(tour).world);
    expect(forgeAll([...storyWorlds, ...tourWorlds])).toEqual({ notForged: [], passed: allowedForgeries });
  });
});
