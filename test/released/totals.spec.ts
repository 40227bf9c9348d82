import { releasedData, releases } from './release';
import { figuresOfAll } from './totals';

describe.each(releases)('The running totals of the data of commit %s', (release) => {
  it('are what all parts in joint actions add up to', async () => {
    const { byTotals, byFacts } = await figuresOfAll(releasedData(release));
    expect(byTotals.length).toBeGreaterThan(100);
    expect(byTotals).toEqual(byFacts);
  });
});
