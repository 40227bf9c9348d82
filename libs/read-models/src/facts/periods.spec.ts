import { memberId, PurchaseStory } from '@jointly/domain/testing';
import { days, later, type Instant } from '@jointly/kernel';
import { sum } from 'es-toolkit';
import type { ReadModels } from '../read-models';
import { Reader } from '../reader';
import { lookAt } from '../testing/look-at';
import { IndicatorQueries } from './queries';

const members = [memberId(1), memberId(2)];

const charged = (earlier?: PurchaseStory) =>
  new PurchaseStory({ wants: ['100', '200'] }, earlier?.world).demand().charge();

/** The first member pays when it is due, and the second 15 days late. */
function paid(story: PurchaseStory): PurchaseStory {
  story.wait(30).pay(members[0]!, 9_500_00);
  story.wait(15).pay(members[1]!, 19_000_00);
  return story;
}

const resultsOf = ({ periods }: ReadModels, from: Instant, until: Instant) =>
  periods.results({}, { from, until }, { monthEnds: [until], currency: 'ETB', members });

afterEach(() => jest.restoreAllMocks());

describe('The results of a period', () => {
  /** Earlier purchases are paid in time, and the last one more than a year later. */
  async function workAfter(earlierPurchases: number) {
    let last = charged();
    for (let count = 0; count < earlierPurchases; count++) last = charged(last);
    for (let count = 0; count < earlierPurchases; count++) last.pay(members[0]!, 9_500_00);
    for (let count = 0; count < earlierPurchases; count++) last.pay(members[1]!, 19_000_00);
    paid(last.wait(400));
    const { now } = last.world;
    return lookAt(last, async (models) => {
      const find = jest.spyOn(Reader.prototype, 'find');
      const fold = jest.spyOn(IndicatorQueries.prototype, 'facts');
      const { funnel } = await resultsOf(models, later(now, -days(200)), later(now, days(1)));
      const documents = sum(await Promise.all(find.mock.results.map(async ({ value }) => (await value).length)));
      const work = { invited: funnel.invited, documents, folds: fold.mock.calls.length };
      jest.restoreAllMocks();
      return work;
    });
  }

  it('are read from the same number of stored documents, however many earlier years there are', async () => {
    const first = await workAfter(0);
    expect(first).toEqual({ invited: 2, documents: 5, folds: 0 });
    expect(await workAfter(2)).toEqual(first);
  });

  it('stay as they were at the period’s end when a joint action goes on afterwards', async () => {
    const story = charged();
    story.wait(30).pay(members[0]!, 9_500_00);
    const from = later(story.world.now, -days(200));
    const until = later(story.world.now, days(1));
    // A payment for nothing moves the association's time past the end of the period.
    story.wait(5).pay(members[0]!, 1_00);
    const before = await lookAt(story, (models) => resultsOf(models, from, until));
    story.wait(10).pay(members[1]!, 19_000_00);
    expect(await lookAt(story, (models) => resultsOf(models, from, until))).toEqual(before);
    expect(before.tookPart.k).toBeGreaterThan(0);
  });
});

describe('Indicators over time', () => {
  it('are read from stored totals for the association, and are computed only once for a single member', async () => {
    const story = paid(charged());
    const past = later(story.world.now, -days(5));
    const future = later(story.world.now, days(5));
    await lookAt(story, async ({ indicators }) => {
      const fold = jest.spyOn(IndicatorQueries.prototype, 'facts');
      const fromTotals = await indicators.overTime({}, [past, future]);
      expect(fold).toHaveBeenCalledTimes(0);
      await indicators.overTime({ enterprise: memberId(1) }, [past, future]);
      await indicators.overTime({ enterprise: memberId(1) }, [past]);
      expect(fold).toHaveBeenCalledTimes(1);
      expect(await indicators.overTime({ start: later(past, -days(1_000)) }, [past, future])).toEqual(fromTotals);
    });
  });
});
