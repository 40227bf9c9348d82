import { days, later, type JsonObject, type PersonId } from '@jointly/kernel';
import {
  cda,
  committee,
  coordinator,
  delegateOf,
  memberId,
  morning,
  paper,
  PurchaseStory,
  supplierId,
  treasurer,
  verifier,
} from '../../../../testing';
import * as commands from '..';
import { derivePurchasePhase } from '../../state/phase';

const usual = { basis: 'STANDALONE', source: 'Price list', quotedAt: morning, evidence: paper } as const;

function declares(story: PurchaseStory, change: JsonObject = {}, actor: PersonId = coordinator) {
  const schedule = [{ from: '0', unitPrice: story.price('100') }];
  return story.tries(commands.DeclareBaseline, { ...usual, schedule, ...change }, actor);
}

function declared(story: PurchaseStory, change: JsonObject = {}): string {
  return (declares(story, change).events[0]!.data as { baselineId: string }).baselineId;
}

describe('the baseline price of a purchase', () => {
  it('is verified only once, by a verifier', () => {
    const story = new PurchaseStory().close();
    const baselineId = declared(story);
    expect(story.tries(commands.VerifyBaseline, { baselineId }).refusal?.code).toBe('NOT_PERMITTED');
    story.does(commands.VerifyBaseline, { baselineId }, verifier);
    expect(story.tries(commands.VerifyBaseline, { baselineId }, verifier).refusal?.code).toBe('ALREADY_VERIFIED');
  });

  it('must be verified before the first offer is recorded', () => {
    const story = new PurchaseStory().close();
    expect(() => story.offer()).toThrow('NO_BASELINE');
    story.baseline().offer();
    expect(declares(story).refusal?.code).toBe('BASELINES_ARE_FIXED');
  });

  it('can’t be verified or rejected once an offer is recorded', () => {
    const story = new PurchaseStory().close().baseline();
    const budget = declared(story, { basis: 'BUDGET' });
    const benchmark = declared(story, { basis: 'BENCHMARK' });
    story.does(commands.VerifyBaseline, { baselineId: benchmark }, verifier);
    story.offer();
    const verifying = story.tries(commands.VerifyBaseline, { baselineId: budget }, verifier);
    expect(verifying.refusal?.code).toBe('BASELINES_ARE_FIXED');
    const rejecting = story.tries(commands.RejectBaseline, { baselineId: benchmark, reason: 'Too high.' }, verifier);
    expect(rejecting.refusal?.code).toBe('BASELINES_ARE_FIXED');
  });

  it('is not verified by its declarer, even where that person is a verifier too', () => {
    const story = new PurchaseStory().close();
    story.grant(coordinator, 'VERIFIER');
    const baselineId = declared(story);
    expect(story.tries(commands.VerifyBaseline, { baselineId }).refusal?.code).toBe('SAME_PERSON');
  });

  it('can’t be verified while another baseline with the same basis is verified', () => {
    const story = new PurchaseStory().close().baseline();
    expect(() => story.baseline()).toThrow('BASIS_TAKEN');
    const baselineId = story.purchase.baselines.findKey(({ status }) => status === 'VERIFIED')!;
    story.does(commands.RejectBaseline, { baselineId, reason: 'The list is of last year.' }, verifier);
    expect(() => story.baseline()).not.toThrow();
  });

  it('can list the price that each member paid last', () => {
    const story = new PurchaseStory().close().baseline();
    const memberPrices = [{ enterpriseId: memberId(1), unitPrice: story.price('98.5') }];
    const lastPaid = { ...usual, basis: 'LAST_PAID' as const, memberPrices };
    expect(story.tries(commands.DeclareBaseline, lastPaid).refusal).toBeUndefined();
  });

  it.each<[string, JsonObject, string]>([
    ['a basis by member with a schedule', { basis: 'LAST_PAID' }, 'WRONG_BASELINE'],
    ['a price that is yet to be quoted', { quotedAt: later(morning, days(3)) }, 'OCCURRED_IN_THE_FUTURE'],
    ['another currency', { schedule: [{ from: '0', unitPrice: { amount: '9', currency: 'USD' } }] }, 'WRONG_CURRENCY'],
    ['a price of nothing', { schedule: [{ from: '0', unitPrice: { amount: '0', currency: 'ETB' } }] }, 'INVALID_INPUT'],
    [
      'tiers that do not ascend',
      {
        schedule: [
          { from: '100', unitPrice: { amount: '9', currency: 'ETB' } },
          { from: '100', unitPrice: { amount: '8', currency: 'ETB' } },
        ],
      },
      'TIERS_NOT_ASCENDING',
    ],
  ])('is refused for %s', (_what, change, code) => {
    expect(declares(new PurchaseStory().close(), change).refusal?.code).toBe(code);
  });
});

describe('the age of a baseline', () => {
  it.each([
    ['STANDALONE', 30],
    ['LAST_PAID', 365],
  ])('with the basis %s is at most %d days', (basis, oldest) => {
    const story = new PurchaseStory().close();
    const at = (age: number) => {
      const memberPrices = [{ enterpriseId: memberId(1), unitPrice: story.price('98') }];
      const schedule = [{ from: '0', unitPrice: story.price('98') }];
      const prices = basis === 'LAST_PAID' ? { memberPrices } : { schedule };
      const declaration = { ...usual, basis: basis as 'LAST_PAID', quotedAt: later(morning, days(-age)), ...prices };
      return story.tries(commands.DeclareBaseline, declaration).refusal?.code;
    };
    expect(at(oldest)).toBeUndefined();
    expect(at(oldest + 1)).toBe('BASELINE_TOO_OLD');
  });
});

describe('a supplier’s offer', () => {
  const offers = (story: PurchaseStory, change: JsonObject = {}, actor = coordinator) => {
    const tiers = [{ from: '1', unitPrice: story.price('95') }];
    const offer = { supplierId, tiers, charges: [], expiresAt: later(story.world.now, days(9)), evidence: paper };
    return story.tries(commands.RecordOffer, { ...offer, ...change }, actor);
  };

  it('can’t be recorded while demand is open', () => {
    expect(offers(new PurchaseStory().demand().baseline()).refusal?.code).toBe('DEMAND_STILL_OPEN');
  });

  it('may be recorded by a cluster development agent, and by no treasurer', () => {
    const story = new PurchaseStory().close().baseline();
    expect(offers(story, {}, cda).refusal).toBeUndefined();
    expect(offers(story, {}, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('is refused after an award', () => {
    expect(offers(new PurchaseStory().award()).refusal?.code).toBe('ALREADY_AWARDED');
  });

  it.each<[string, JsonObject, string]>([
    ['an unknown supplier', { supplierId: 'supplier_none' }, 'NOT_FOUND'],
    ['a validity that is over', { expiresAt: morning }, 'OFFER_EXPIRED'],
    [
      'goods among the charges',
      { charges: [{ kind: 'GOODS', amount: { minor: 5, currency: 'ETB' } }] },
      'GOODS_ARE_NO_CHARGE',
    ],
    [
      'a negative charge',
      { charges: [{ kind: 'FEE', amount: { minor: -5, currency: 'ETB' } }] },
      'AMOUNT_NOT_POSITIVE',
    ],
    ['a minimum order in another unit', { minimumOrder: { value: '5', unit: 't' } }, 'WRONG_UNIT'],
  ])('is refused for %s', (_what, change, code) => {
    expect(offers(new PurchaseStory().close().baseline(), change).refusal?.code).toBe(code);
  });
});

describe('a direct award of a purchase to a supplier’s offer', () => {
  const reason = 'The only supplier with enough seed.';
  const proposed = (story = new PurchaseStory()) => {
    const offerId = story.close().baseline().offer();
    story.does(commands.AwardDirectly, { offerId, reason });
    return { story, offerId };
  };

  it('becomes binding once another person has approved it', () => {
    const { story } = proposed();
    expect(derivePurchasePhase(story.state)).toBe('AWARDED');
    expect(story.tries(commands.ApproveAward, {}).refusal?.code).toBe('SAME_PERSON');
    story.does(commands.ApproveAward, {}, committee);
    expect(derivePurchasePhase(story.state)).toBe('COMMITTING');
    expect(story.tries(commands.ApproveAward, {}, committee).refusal?.code).toBe('ALREADY_APPROVED');
  });

  it('needs as many approvals as the association’s rules require, each by a different person', () => {
    const { story } = proposed(new PurchaseStory({ rules: { awardApprovals: 2 } }));
    story.does(commands.ApproveAward, {}, committee);
    expect(derivePurchasePhase(story.state)).toBe('AWARDED');
    expect(story.tries(commands.ApproveAward, {}, committee).refusal?.code).toBe('ALREADY_APPROVED');
  });

  it('is refused if the purchase is awarded already', () => {
    const { story, offerId } = proposed();
    expect(story.tries(commands.AwardDirectly, { offerId, reason }).refusal?.code).toBe('ALREADY_AWARDED');
  });

  it('needs only one approval up to the cost limit for direct awards, and the full number above it', () => {
    const at = (minor: number) => {
      const rules = { directAwardLimit: { minor, currency: 'ETB' }, awardApprovals: 3 };
      return proposed(new PurchaseStory({ rules })).story.purchase.award?.approvalsOutstanding;
    };
    expect([at(54_000_00), at(53_999_99)]).toEqual([1, 3]);
  });

  it('is refused for an expired offer, and the expiry is recorded', () => {
    const story = new PurchaseStory();
    const offerId = story.close().baseline().offer();
    story.wait(20);
    const { refusal, events } = story.tries(commands.AwardDirectly, { offerId, reason });
    expect(refusal?.code).toBe('OFFER_EXPIRED');
    expect(events.slice(-1)).toMatchObject([{ type: 'OfferExpired', data: { offerId } }]);
  });

  it('lapses if its offer expires before approval, and another award can be made', () => {
    const { story } = proposed();
    story.wait(20);
    expect(story.tries(commands.ApproveAward, {}, committee).refusal?.code).toBe('OFFER_EXPIRED');
    const offerId = story.offer();
    expect(story.tries(commands.AwardDirectly, { offerId, reason }).refusal).toBeUndefined();
  });

  it('stays valid after its offer expires, if it was approved in time', () => {
    const story = new PurchaseStory().award().wait(25);
    expect(() => story.commitmentOf(memberId(1), '100')).not.toThrow();
  });

  it('is refused after a change of terms until demand is closed again', () => {
    const story = new PurchaseStory();
    const offerId = story.close().baseline().offer();
    story.does(commands.ChangeTerms, { terms: { ...story.terms, minimumMembers: 3 }, termsVersion: 1 });
    expect(story.tries(commands.AwardDirectly, { offerId, reason }).refusal?.code).toBe('DEMAND_STILL_OPEN');
  });

  it('is refused for an unknown offer', () => {
    const story = new PurchaseStory().close().baseline();
    expect(story.tries(commands.AwardDirectly, { offerId: 'offer_none', reason }).refusal?.code).toBe('NOT_FOUND');
  });

  it('can be rejected by another person with a reason, which allows another award or new terms', () => {
    const { story, offerId } = proposed();
    const rejects = (actor: PersonId) =>
      story.tries(commands.RejectAward, { reason: 'Too dear.' }, actor).refusal?.code;
    expect(rejects(treasurer)).toBe('NOT_PERMITTED');
    expect(rejects(committee)).toBeUndefined();
    expect(derivePurchasePhase(story.state)).toBe('TENDERING');
    expect(story.tries(commands.AwardDirectly, { offerId, reason }).refusal).toBeUndefined();
    rejects(committee);
    const terms = { ...story.terms, minimumMembers: 3 };
    expect(story.tries(commands.ChangeTerms, { terms, termsVersion: 1 }).refusal).toBeUndefined();
  });

  it('is refused for an offer that was made under other terms', () => {
    const story = new PurchaseStory();
    const offerId = story.close().baseline().offer();
    story.does(commands.ChangeTerms, { terms: { ...story.terms, minimumMembers: 3 }, termsVersion: 1 });
    const renewed = { enterpriseId: memberId(3), quantity: story.kg(300), termsVersion: 2 };
    story.does(commands.RegisterDemand, renewed, delegateOf(memberId(3)));
    story.does(commands.CloseDemand, {});
    expect(story.tries(commands.AwardDirectly, { offerId, reason }).refusal?.code).toBe('OFFER_VOID');
    expect(story.tries(commands.AwardDirectly, { offerId: story.offer(), reason }).refusal).toBeUndefined();
  });

  it('refuses a member’s commitment whose value alone exceeds the cost limit for direct awards', () => {
    const rules = { directAwardLimit: { minor: 60_000_00, currency: 'ETB' }, awardApprovals: 2 };
    const story = new PurchaseStory({ rules }).award();
    const enterpriseId = memberId(1);
    const maximumLandedUnitPrice = story.price('200');
    const commits = (quantity: number) => {
      const commitment = { enterpriseId, quantity: story.kg(quantity), maximumLandedUnitPrice, termsVersion: 1 };
      return story.tries(commands.MakeCommitment, commitment, delegateOf(enterpriseId)).refusal?.code;
    };
    expect(commits(9_000)).toBe('DIRECT_AWARD_LIMIT_EXCEEDED');
    expect(commits(600)).toBeUndefined();
  });
});
