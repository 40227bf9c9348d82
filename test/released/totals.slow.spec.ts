import { earlyReleases, releasedData } from './release';
import { figuresOfAll } from './totals';

describe.each(earlyReleases)('The running totals of the data of release %s', (release) => {
  it('equal the figures that are computed from all facts', async () => {
    const { byTotals, byFacts } = await figuresOfAll(releasedData(release));
    expect(byTotals.length).toBeGreaterThan(100);
    expect(byTotals).toEqual(byFacts);
  });
});
