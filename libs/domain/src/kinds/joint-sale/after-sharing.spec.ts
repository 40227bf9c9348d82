import { etb, kg, memberId, paper, SaleStory } from '../../testing';
import { CorrectSalePromise, ExcuseSalePromise, RecordSaleCost } from './commands';

const ofFirst = { enterpriseId: memberId(1), evidence: paper };
const listCosts = ({ sale }: SaleStory) => [1, 2].map((n) => sale.credits.get(memberId(n))?.share?.costs.minor);

/** The first member delivers half of its promise, and so bears the buyer's deduction of 30. */
function shareWithShortfall(): SaleStory {
  const story = new SaleStory().contracts(100, 100);
  story.does(RecordSaleCost, { what: 'Shortfall', amount: etb(30), borneBy: 'SHORT', evidence: paper });
  story.judges(story.sends(story.delivers(1, 50), story.delivers(2, 100)), 150);
  story.ends().buyerPays().shares();
  return story;
}

describe('After the proceeds of a sale are shared', () => {
  it.each([
    ['a corrected promise', CorrectSalePromise, { promised: [{ grade: 'ordinary', quantity: kg(50) }] }],
    ['an excuse', ExcuseSalePromise, { cause: 'WEATHER', isExcused: true }],
  ])('%s asks for a new sharing, in which all bear the shortfall', (_title, command, input) => {
    const story = shareWithShortfall();
    expect(listCosts(story)).toEqual([30_00, 0]);
    story.confirms(story.does(command as never, { ...ofFirst, ...input }));
    expect(story.sale.shared).toBeUndefined();
    story.shares();
    expect(listCosts(story)).toEqual([10_00, 20_00]);
  });

  it('a corrected delivery changes the payouts', () => {
    const story = new SaleStory().contracts(100, 100);
    const wrong = story.delivers(1, 150);
    story.judges(story.sends(wrong, story.delivers(2, 100)), 200);
    story.ends().buyerPays().shares();
    expect(story.owes(memberId(1))).toBeLessThan(story.owes(memberId(2)));
    story.delivers(1, 100, { corrects: wrong });
    story.shares();
    expect(story.owes(memberId(1))).toBe(story.owes(memberId(2)));
  });
});
