// The paid part of a bill is observed at once, and the rest when the days of grace are over.
import { bills, PurchaseStory } from '../../testing';
import { member, passDays, trustIn } from '../trust.fixture';

/** After six punctual months with bills of 100, a bill is ten days overdue. This much of it was paid in time. */
function payPart(billed: number, paid: number): PurchaseStory {
  const story = new PurchaseStory();
  for (const id of ['one', 'two', 'three', 'four', 'five', 'six']) {
    bills(story, member, 100_00, 0, id);
    story.pay(member, 100_00);
    passDays(story, 31);
  }
  bills(story, member, billed, 0, 'last');
  if (paid > 0) story.pay(member, paid);
  passDays(story, 10);
  return story;
}

const readFigure = (story: PurchaseStory) => Number(trustIn(story).expected);

describe.each([100_00, 10_000_00])('A payment of 1 for a bill of %i cents', (billed) => {
  it('earns at most its share of the usual month, and no good record', () => {
    const unpaid = trustIn(payPart(billed, 0));
    const story = payPart(billed, 1_00);
    const gain = readFigure(story) - Number(unpaid.expected);
    expect(gain).toBeGreaterThan(0);
    expect(gain).toBeLessThan(0.01 / (Number(unpaid.evidence) + 2));
    expect(trustIn(story)).toMatchObject({ goodRecord: false, overdue: 1, commitments: { k: 6, n: 7 } });
  });

  it('does not prevent the fall at the end of the grace', () => {
    const story = payPart(billed, 1_00);
    expect(readFigure(story)).toBeGreaterThan(0.9);
    passDays(story, 21);
    expect(readFigure(story)).toBeLessThan(0.85);
  });
});
