import { daysAfter } from '@jointly/kernel';
import { article, committee, memberId, price, RoundStory } from '../../../testing';
import { ApproveSupplyTerms, ProposeSupplyTerms, type Article } from '..';

const listed = (code: string, alone: string, amount = '8') => article(code, amount, { priceAlone: price(alone) });
const flour = listed('FLOUR', '12');
const salt = listed('SALT', '10');

/** Flour and salt are agreed with evidence. Each further list follows after so many days, without new evidence. */
function afterLists(lists: readonly Article[][], dayCount = 40): RoundStory {
  const story = new RoundStory().agreed([flour, salt]);
  for (const [index, articles] of lists.entries()) {
    story.world.now = daysAfter(story.world.now, dayCount);
    const { pricesAlone: _evidence, ...proposal } = story.proposal(articles);
    story.does(ProposeSupplyTerms, proposal);
    story.does(ApproveSupplyTerms, { version: index + 2 }, committee);
  }
  return story;
}

/** What a member's bill for one of each article is compared with. */
function comparison(story: RoundStory) {
  const basket = story
    .opened()
    .articles.map(() => 1)
    .toObject();
  const { basis, bills } = story.closedWith(basket).ordered().received().billed().round;
  return [basis, bills.get(memberId(1))?.sums.alone];
}

describe('The prices for buying alone in a new version without new evidence', () => {
  const dearSalt = listed('SALT', '11');

  it.each<[string, Article[][], number]>([
    ['only the terms are new', [[flour, salt]], 22_00],
    ['an article leaves', [[flour]], 12_00],
    ['an article leaves and comes back', [[flour], [flour, salt]], 22_00],
    ['the supplier changes a price', [[flour, listed('SALT', '10', '9')]], 22_00],
    ['an article is added', [[flour, salt, listed('OIL', '50')]], 22_00],
    ['a price alone is lowered', [[flour, listed('SALT', '9')]], 21_00],
    ['a price alone is raised', [[flour, dearSalt]], 12_00],
    [
      'a raised price is proposed twice',
      [
        [flour, dearSalt],
        [flour, dearSalt],
      ],
      12_00,
    ],
    ['an article gets another unit', [[flour, { ...salt, unit: 'pinch' }]], 12_00],
  ])('still count as proven for the articles that had evidence if %s', (_change, lists, alone) => {
    expect(comparison(afterLists(lists))).toEqual(['STANDALONE', alone]);
  });

  it('count only as a benchmark if the earlier evidence covers none of the new prices', () => {
    expect(comparison(afterLists([[dearSalt]]))).toEqual(['BENCHMARK', 11_00]);
  });

  it('count only as a benchmark if the terms are extended on evidence that is over a year old', () => {
    expect(comparison(afterLists([[flour], [flour]], 200))).toEqual(['BENCHMARK', 12_00]);
  });

  it('all count as proven again once new evidence is given', () => {
    expect(comparison(afterLists([[flour, dearSalt]]).agreed([flour, dearSalt]))).toEqual(['STANDALONE', 23_00]);
  });
});
