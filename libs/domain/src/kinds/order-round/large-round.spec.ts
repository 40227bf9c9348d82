import { range } from 'es-toolkit';
import { money } from '@jointly/kernel';
import { price } from '../../testing/cast';
import { article, RoundStory } from '../../testing/round-story';
import type { RoundData } from './events';
import { billingEvents, calculateRoundBills } from './rules/billing';
import { findFreePart } from './rules/free-goods';
import { memberBillEvents } from './rules/member-documents';
import { byArticle } from './evolve-hand-outs';

const codes = range(200).map((index) => `A${index}`);
const story = new RoundStory({ members: 9 });
const listed = codes.map((code) => article(code, '1.37', { taxRate: '0.06', priceAlone: price('2') }));
story.agreed(listed, { freight: money(1_000, story.currency) }).opened();
story.closedWith(...range(1, 10).map((quantity) => Object.fromEntries(codes.map((code) => [code, quantity]))));
story.ordered().received();

/** Decides the first append of a billing. Each calculation of a bill reads the first article's price alone once. */
function beginBilling() {
  const readPrice = jest.fn(() => price('2'));
  const articles = story.articles.set('A0', Object.defineProperty({ ...listed[0]! }, 'priceAlone', { get: readPrice }));
  const [first, ...documents] = billingEvents(
    story.round,
    articles,
    { account: { status: 'ABSENT' }, reserve: 0 },
    {
      billingId: 'billing_1',
      dueAt: story.world.now,
    },
  );
  const billing = { ...(first!.data as RoundData<'RoundBilled'>), done: documents.length };
  return { round: { ...story.round, billing }, articles, readPrice };
}

describe('A billing that takes several appends', () => {
  it('calculates each bill once', () => {
    const { round, articles, readPrice } = beginBilling();
    expect(memberBillEvents(round, articles)).toHaveLength(3);
    expect(calculateRoundBills(story.round, articles).bills).toHaveLength(9);
    expect(readPrice).toHaveBeenCalledTimes(9);
  });

  it('calculates the same remaining bills after a restart', () => {
    const { round, articles, readPrice } = beginBilling();
    const readAgain = { ...round, billing: structuredClone(round.billing) };
    expect(memberBillEvents(readAgain, articles)).toEqual(memberBillEvents(round, articles));
    expect(readPrice).toHaveBeenCalledTimes(9 + 2);
  });

  it('compares the remaining bills with a price alone that was corrected meanwhile', () => {
    const { round, articles } = beginBilling();
    const [eighth] = memberBillEvents(round, articles.set('A0', { ...listed[0]!, priceAlone: price('3') }));
    expect(eighth?.data).toMatchObject({ sums: { alone: 8 * (199 * 200 + 300) } });
  });

  it('shares free goods once, although each bill changes the round', () => {
    const free = byArticle([{ article: 'A0', quantity: '45', unitDecimals: 0 }]);
    const round = { ...story.round, receipt: { ...story.round.receipt!, free } };
    const part = findFreePart(round, story.members[1]!, 'A0');
    expect(part?.toFixed()).toBe('2');
    expect(findFreePart({ ...round, isUnbilled: false }, story.members[1]!, 'A0')).toBe(part);
  });
});
