import * as rounds from '.';
import { article, basketLines, memberId, RoundStory } from '../../testing';
import { calculateCorrectedOrder } from './rules/corrected-basket';

const withEggs = (figures: Partial<rounds.Article>) =>
  new RoundStory().agreed([article('EGGS', '3', figures), article('SALT', '1')]).opened();
const listShares = ({ round }: RoundStory) =>
  [1, 2].map((member) => rounds.allottedTo(round, memberId(member), 'EGGS'));

describe('An article of which members want 10 and 6', () => {
  const baskets = [
    { EGGS: 10, SALT: 1 },
    { EGGS: 6, SALT: 1 },
  ] as const;

  it.each([
    [{ limit: '10' }, '10', ['6', '4']],
    [{ limit: '10', caseSize: '4' }, '8', ['5', '3']],
    [{ limit: '17', caseSize: '10' }, '10', ['6', '4']],
    [{ limit: '4.2', unitDecimals: 3, step: '0.5', caseSize: '0.5' }, '4', ['2', '2']],
    [{ limit: '3', caseSize: '4' }, '0', ['0', '0']],
    [{ limit: '0' }, '0', ['0', '0']],
    [{ limit: '20' }, '16', ['10', '6']],
  ])('with %j is ordered %s times, even if it is rounded up', (figures, ordered, shares) => {
    const story = withEggs(figures).closedWith(...baskets);
    story.does(rounds.PlaceRoundOrder, { roundUp: ['EGGS'] });
    expect([rounds.getOrderedQuantity(story.round, 'EGGS'), listShares(story)]).toEqual([ordered, shares]);
    expect(story.received().billed().owes(memberId(2))).toBe(Number(shares[1]) * 3_00 + 1_00);
    expect(story.facts('committed').map(({ binding }) => binding)).toEqual([true, true]);
  });

  it('gets the limit of newer prices without asking members again', () => {
    const story = withEggs({}).closedWith(...baskets);
    story
      .agreed([article('EGGS', '3', { limit: '8' }), article('SALT', '1')])
      .does(rounds.TakeNewerPrices, { version: 2 });
    expect(listShares(story.ordered())).toEqual(['5', '3']);
  });

  it('stays within its limit if a basket is corrected after the order', () => {
    const story = withEggs({ limit: '10' })
      .closedWith(...baskets)
      .ordered();
    const correction = { enterpriseId: memberId(2), lines: basketLines({ EGGS: 40 }) };
    const { lines } = calculateCorrectedOrder(story.round, story.articles, correction);
    expect(lines[0]).toMatchObject({ article: 'EGGS', quantity: '10' });
  });
});

describe('A basket of 60 counts as 10', () => {
  it.each([
    ['stays', '10', '10'],
    ['replaces a higher one', '100', '10'],
  ])('if the limit of 10 %s', (_title, first, limit) => {
    const story = withEggs({ limit: first }).closedWith({ EGGS: 60 }, { EGGS: 5 }, { EGGS: 3 });
    story.agreed([article('EGGS', '3', { limit })]).does(rounds.TakeNewerPrices, { version: 2 });
    expect(story.round.baskets.get(memberId(1))).toMatchObject({ goods: 30_00, limit: 30_00 });
    expect(listShares(story.ordered())).toEqual(['5', '3']);
  });

  it('if the limit of 10 is lifted after the member saw its highest cost', () => {
    const story = withEggs({ limit: '10' }).closedWith({ EGGS: 60 }, { EGGS: 5 });
    story.agreed([article('EGGS', '3')]).does(rounds.TakeNewerPrices, { version: 2 });
    expect(listShares(story.ordered())).toEqual(['10', '5']);
  });
});

describe('A supplier’s own fee', () => {
  const rice = [article('RICE', '10')];
  const opened = (terms: Partial<rounds.SupplyTerms>) =>
    new RoundStory({ rules: { purchaseFee: '0.02' } }).agreed(rice, terms).opened();

  it.each([
    [{ fee: '0.1' }, 110_00],
    [{ fee: '0' }, 100_00],
    [{}, 102_00],
  ])('of %j gives a bill of %d, where the usual fee is 0.02', (terms, bill) => {
    expect(opened(terms).closedWith({ RICE: 10 }).ordered().received().billed().owes(memberId(1))).toBe(bill);
  });

  it('changes only for rounds that open later', () => {
    const story = opened({ fee: '0.1' }).agreed(rice, { fee: '0.2' });
    story.does(rounds.TakeNewerPrices, { version: 2 });
    expect([story.round.fee, story.round.terms.fee, story.opened().round.fee]).toEqual(['0.1', '0.1', '0.2']);
  });
});
