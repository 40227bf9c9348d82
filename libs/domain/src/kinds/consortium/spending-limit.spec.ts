import {
  article,
  ConsortiumStory,
  etb,
  honey,
  kg,
  memberId,
  paper,
  price,
  RoundStory,
  rulesWith,
  SaleStory,
  takeExtra,
} from '../../testing';
import { RecordSaleDelivery, type SaleTerms } from '../joint-sale';
import { PlaceRoundOrder } from '../order-round';

const refused = 'NOT_APPROVED_BY_OWNER';
const withLimit = (value: string) => new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: value }) }).seats();

describe('A consortium’s order round', () => {
  /** The baskets cost 120. */
  function closedRound({ id, world }: ConsortiumStory): RoundStory {
    const round = new RoundStory({}, world);
    round.book = id;
    return round
      .agreed([article('MILK', '10')])
      .opened()
      .closedWith({ MILK: 4 }, { MILK: 8 });
  }

  it('is ordered above the officers’ limit only once a meeting has approved its costs', () => {
    const story = withLimit('100');
    const round = closedRound(story);
    expect(round.tries(PlaceRoundOrder, {}).refusal?.code).toBe(refused);
    story.decides({ subject: 'APPROVE_COSTS', actionId: round.round.roundId, amount: etb(20) });
    expect(round.tries(PlaceRoundOrder, {}).refusal).toBeUndefined();
  });

  it('refuses an invoice that raises its cost above the officers’ spending limit', () => {
    const round = closedRound(withLimit('132')).ordered().received();
    const invoicedAt = (birr: number) =>
      round.invoice({ lines: [{ article: 'MILK', unitPrice: price(String(birr)) }], total: etb(12 * birr) });
    expect([invoicedAt(12).refusal?.code, invoicedAt(11).refusal]).toEqual([refused, undefined]);
  });

  it('refuses an invoice for unlisted goods above the officers’ spending limit', () => {
    const round = closedRound(withLimit('132')).ordered().received();
    takeExtra(round, memberId(1), { ...honey, source: 'DELIVERY', quantity: '2' });
    expect(round.invoice().refusal?.code).toBe(refused);
  });
});

it.each([
  [{ advancesFrom: 'RESERVE', overpaid: 'KEPT' }, refused],
  [{ advancesFrom: 'RESERVE', overpaid: 'OWED' }, undefined],
  [{ advancesFrom: 'BUYER', overpaid: 'KEPT' }, undefined],
] as const)('A sale’s advances count against the limit only if the consortium can lose them: %j', (risk, code) => {
  const { id: book, world } = withLimit('130');
  const terms: Partial<SaleTerms> = { ...risk, advance: '0.5' };
  const sale = new SaleStory({ book, terms }, world).contracts(200);
  const delivery = { enterpriseId: memberId(1), grade: 'ordinary', weighedAt: world.now, evidence: paper };
  const codes = [100, 101].map((weight) => sale.tries(RecordSaleDelivery, { ...delivery, quantity: kg(weight) }));
  expect(codes.map(({ refusal }) => refusal?.code)).toEqual([undefined, code]);
});
