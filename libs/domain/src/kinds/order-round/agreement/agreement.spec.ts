import { days, later } from '@jointly/kernel';
import * as rounds from '..';
import { supplyAgreementStream } from '../../../framework/streams';
import {
  article,
  committee,
  coordinator,
  etb,
  idIn,
  oilCluster,
  price,
  RoundStory,
  supplierId,
  testAssociation,
  treasurer,
} from '../../../testing';

const salt = article('SALT', '5');
const agreementIn = ({ world, named }: RoundStory) =>
  world.state<rounds.Agreement>(supplyAgreementStream(testAssociation, named.agreementId));
const opening = (story: RoundStory, number = 1) =>
  story.tries(rounds.OpenOrderRound, { number, clusterId: oilCluster, closesAt: later(story.world.now, days(3)) });

describe('a price list', () => {
  const imported = (story: RoundStory, articles: rounds.Article[], more = {}) =>
    story.tries(rounds.ImportPriceList, { supplierId, articles, isLast: true, ...more });

  it('can be used in supply terms only after its last part is imported, and then accepts no more articles', () => {
    const story = new RoundStory();
    const priceListId = idIn(imported(story, [salt], { isLast: false }), 'priceListId');
    const proposal = { ...story.proposal([salt]), priceListId };
    expect(story.tries(rounds.ProposeSupplyTerms, proposal).refusal?.code).toBe('PRICE_LIST_INCOMPLETE');
    expect(imported(story, [salt], { priceListId }).refusal).toMatchObject({ values: { code: 'SALT', row: 2 } });
    imported(story, [article('OIL', '9')], { priceListId });
    expect(story.tries(rounds.ProposeSupplyTerms, proposal).refusal).toBeUndefined();
    expect(imported(story, [article('TEA', '2')], { priceListId }).refusal?.code).toBe('PRICE_LIST_COMPLETE');
  });

  it('takes 10,000 articles, and names that limit when more follow', () => {
    const story = new RoundStory();
    const part = (number: number) => Array.from({ length: 500 }, (_, index) => article(`A${number}-${index}`, '1'));
    const priceListId = idIn(imported(story, part(0), { isLast: false }), 'priceListId');
    for (let number = 1; number < 20; number++) imported(story, part(number), { priceListId, isLast: false });
    expect(imported(story, [salt], { priceListId }).refusal).toMatchObject({
      code: 'PRICE_LIST_TOO_LONG',
      values: { most: 10_000 },
    });
  });

  it('stores names, units and sections without the blanks around them', () => {
    const { events } = imported(new RoundStory(), [{ ...salt, name: '\uFEFFSalt ', unit: ' bag', section: 'Dry\t' }]);
    expect(events[0]!.data['articles']).toMatchObject([{ name: 'Salt', unit: 'bag', section: 'Dry' }]);
  });

  const tier = (from: string, amount: string) => ({ from, unitPrice: price(amount) });
  it.each<[string, Partial<rounds.Article>, string]>([
    ['a case that is no whole number of steps', { step: '2', caseSize: '5' }, 'ARTICLE_SIZES_WRONG'],
    ['a step of half a piece', { step: '0.5' }, 'ARTICLE_SIZES_WRONG'],
    ['a first price that does not apply from zero', { tiers: [tier('6', '4')] }, 'ARTICLE_TIERS_WRONG'],
    ['a price that rises with the quantity', { tiers: [tier('0', '4'), tier('6', '5')] }, 'ARTICLE_TIERS_WRONG'],
    ['a price alone in another currency', { priceAlone: { amount: '5', currency: 'EUR' } }, 'WRONG_CURRENCY'],
  ])('is refused with %s', (_what, wrong, code) => {
    const { refusal, events } = imported(new RoundStory(), [salt, article('OIL', '4', wrong)]);
    expect([refusal?.code, refusal?.field?.slice(0, 10), events]).toEqual([code, 'articles.1', []]);
  });
});

describe('a supply agreement', () => {
  it('allows rounds once it has as many approvals as an award of its ceiling would need', () => {
    const story = new RoundStory({ rules: { awardApprovals: 2 } });
    story.grant(treasurer, 'AWARD_COMMITTEE');
    story.does(rounds.ProposeSupplyTerms, story.proposal([salt]));
    const approve = (by = coordinator) => story.tries(rounds.ApproveSupplyTerms, { version: 1 }, by).refusal?.code;
    expect([approve(), approve(committee), approve(committee)]).toEqual(['SAME_PERSON', undefined, 'ALREADY_APPROVED']);
    expect(opening(story).refusal?.code).toBe('NO_AGREED_PRICES');
    approve(treasurer);
    expect(opening(story).events[0]!.data).toMatchObject({ reference: 'MILL-1', version: 1, basis: 'STANDALONE' });
  });

  it('keeps its approved version in force when a newer proposal is replaced or rejected', () => {
    const story = new RoundStory().agreed([salt]);
    story.does(rounds.ProposeSupplyTerms, story.proposal([article('SALT', '6')]));
    story.does(rounds.ProposeSupplyTerms, story.proposal([article('SALT', '7')]));
    expect(story.tries(rounds.ApproveSupplyTerms, { version: 2 }, committee).refusal?.code).toBe('NOT_FOUND');
    story.does(rounds.RejectSupplyTerms, { version: 3, reason: 'Too dear.' }, committee);
    expect(agreementIn(story)).toMatchObject({ versions: 3, approved: { version: 1 }, proposed: undefined });
  });

  it('needs a reason for a ceiling above the limit for sealed bids', () => {
    const story = new RoundStory({ rules: { sealedBidsAbove: etb(1000) } });
    const proposal = story.proposal([salt], { ceiling: etb(1000.01) });
    expect(story.tries(rounds.ProposeSupplyTerms, proposal).refusal?.code).toBe('CEILING_NEEDS_REASON');
    expect(story.tries(rounds.ProposeSupplyTerms, { ...proposal, reason: 'The only mill.' }).refusal).toBeUndefined();
  });

  it('marks the prices for buying alone as a mere benchmark if their evidence is older than 30 days', () => {
    const story = new RoundStory();
    const pricesAlone = { quotedAt: later(story.world.now, -days(31)), evidence: story.paper };
    story.does(rounds.ProposeSupplyTerms, { ...story.proposal([salt]), pricesAlone });
    expect(agreementIn(story).proposed?.basis).toBe('BENCHMARK');
  });

  it('can’t be approved by an officer who declared an interest in the supplier, until another officer records its end', () => {
    const story = new RoundStory();
    story.does(rounds.ProposeSupplyTerms, story.proposal([salt]));
    story.does(rounds.StateSupplierInterest, { reason: 'My uncle owns it.' }, committee);
    const approve = () => story.tries(rounds.ApproveSupplyTerms, { version: 1 }, committee).refusal?.code;
    const ending = { personId: committee, reason: 'He sold it.' };
    expect(approve()).toBe('CONFLICT_OF_INTEREST');
    expect(story.tries(rounds.EndSupplierInterest, ending, committee).refusal?.code).toBe('SAME_PERSON');
    story.does(rounds.EndSupplierInterest, ending);
    expect(approve()).toBeUndefined();
  });

  it('takes no orders after its end, until new terms are approved', () => {
    const story = new RoundStory().agreed([salt]).opened().closedWith({ SALT: 1 });
    story.does(rounds.EndSupplyAgreement, { reason: 'Bad salt.' });
    expect(opening(story, 2).refusal?.code).toBe('AGREEMENT_ENDED');
    expect(story.tries(rounds.PlaceRoundOrder, {}).refusal?.code).toBe('AGREEMENT_ENDED');
    expect(opening(story.agreed([salt]), 2).refusal).toBeUndefined();
  });

  it('numbers its rounds without gaps, and uses no number twice', () => {
    const story = new RoundStory().agreed([salt]);
    const codes = [2, 1, 1, 2].map((number) => opening(story, number).refusal?.code);
    expect(codes).toEqual(['NOT_THE_NEXT_ROUND', undefined, 'NOT_THE_NEXT_ROUND', undefined]);
  });

  it('refuses an order that takes the last year’s uncancelled orders above its spending ceiling', () => {
    const terms = { ceiling: etb(100), freight: etb(10) };
    const story = new RoundStory().agreed([salt], terms).opened().closedWith({ SALT: 10 }).ordered();
    const next = (pieces: number) => story.opened().closedWith({ SALT: pieces }).tries(rounds.PlaceRoundOrder, {});
    expect(next(7).refusal).toMatchObject({ code: 'ABOVE_CEILING', values: { total: etb(105) } });
    expect(next(6).refusal).toBeUndefined();
    story.does(rounds.CancelOrderRound, { reason: 'No truck.' });
    expect(next(6).refusal).toBeUndefined();
    story.world.now = later(story.world.now, days(365));
    story.agreed([salt], terms);
    expect(next(18).refusal).toBeUndefined();
    expect(story.world.startOver()).toEqual([]);
  });
});

it('Freight by weight needs a weight for every article that is not sold by the kilogram', () => {
  const story = new RoundStory();
  const propose = (oil: Partial<rounds.Article>) => {
    const list = [article('RICE', '1', { unit: 'kg' }), article('OIL', '1', { unit: 'l', ...oil })];
    return story.tries(rounds.ProposeSupplyTerms, story.proposal(list, { freight: etb(10), freightBy: 'WEIGHT' }))
      .refusal;
  };
  expect([propose({}), propose({ weight: '0.9' })]).toMatchObject([
    { code: 'WEIGHT_MISSING', values: { name: 'oil' } },
    undefined,
  ]);
});
