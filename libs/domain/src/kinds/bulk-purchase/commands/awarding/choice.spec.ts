import { days, later, type PersonId } from '@jointly/kernel';
import { cda, committee, coordinator, idIn, memberId, paper, PurchaseStory, supplierId } from '../../../../testing';
import * as commands from '..';
import { calculatePurchaseOutlook } from '../../rules/outlook';
import { derivePurchasePhase } from '../../state/phase';

/** The members want 600 kg, which cost 700 each alone. */
const priced = (): PurchaseStory => {
  const story = new PurchaseStory().close();
  return story.baseline([{ from: '0', unitPrice: story.price('700') }]);
};

function offered(story: PurchaseStory, price: string, freight: number, validDays = 20): string {
  const tiers = [{ from: '1', unitPrice: story.price(price) }];
  const charges = freight > 0 ? [{ kind: 'FREIGHT' as const, amount: story.money(freight) }] : [];
  const expiresAt = later(story.world.now, days(validDays));
  return idIn(story.does(commands.RecordOffer, { supplierId, tiers, charges, expiresAt, evidence: paper }), 'offerId');
}

const reason = 'It delivers a week earlier.';

describe('The choice of an offer', () => {
  it('needs a reason if another offer costs less with freight, but not if the cheapest is chosen', () => {
    const story = priced();
    const lowestPrice = offered(story, '590', 600 * 350_00);
    const best = offered(story, '630', 600 * 10_00);
    const chooses = (offerId: string, more = {}) => story.tries(commands.AwardDirectly, { offerId, ...more });
    expect(chooses(lowestPrice).refusal).toMatchObject({ code: 'NOT_THE_BEST_OFFER', field: 'reason' });
    expect(chooses(lowestPrice, { reason }).events).toMatchObject([{ data: { offerId: lowestPrice, reason } }]);
    story.does(commands.RejectAward, { reason: 'Too expensive.' }, committee);
    expect(chooses(best).refusal).toBeUndefined();
  });

  it('is refused to an officer with a conflict of interest, until another officer ends that conflict', () => {
    const story = priced();
    const offerId = offered(story, '630', 0);
    story.does(commands.StateConflictOfInterest, { reason: 'The owner is my brother.' });
    const choosing = () => story.tries(commands.AwardDirectly, { offerId }).refusal?.code;
    const ending = (personId: PersonId, actor: PersonId) =>
      story.tries(commands.EndConflictOfInterest, { personId, reason: 'He sold the firm.' }, actor).refusal?.code;
    expect(choosing()).toBe('CONFLICT_OF_INTEREST');
    expect(ending(coordinator, coordinator)).toBe('SAME_PERSON');
    expect(ending(committee, cda)).toBe('NOT_FOUND');
    expect(ending(coordinator, cda)).toBeUndefined();
    expect(choosing()).toBeUndefined();
  });
});

describe('Withdrawing an award', () => {
  const awarded = () => {
    const story = priced();
    const best = offered(story, '600', 0);
    const late = offered(story, '610', 0, 2);
    const next = offered(story, '650', 0);
    story.does(commands.AwardDirectly, { offerId: best });
    story.does(commands.ApproveAward, {}, committee);
    for (const member of [1, 2, 3]) story.commitmentOf(memberId(member), '200', member === 1 ? '620' : '700');
    return { story: story.wait(3), best, late, next };
  };
  const why = { reason: 'The harvest was lost.' };

  it('proposes the best offer that is still valid, which another person must approve', () => {
    const { story, best, next } = awarded();
    const { events } = story.does(commands.WithdrawAward, why);
    expect(events.slice(-2)).toMatchObject([
      { type: 'AwardWithdrawn', data: { offerId: best, ...why } },
      { type: 'AwardProposed', data: { offerId: next } },
    ]);
    expect(derivePurchasePhase(story.state)).toBe('AWARDED');
    expect(story.tries(commands.ApproveAward, {}).refusal?.code).toBe('SAME_PERSON');
    story.does(commands.ApproveAward, {}, committee);
    expect(derivePurchasePhase(story.state)).toBe('COMMITTING');
  });

  it('releases from their commitments only members whose maximum price is below the new price', () => {
    const { story } = awarded();
    story.does(commands.WithdrawAward, why);
    story.does(commands.ApproveAward, {}, committee);
    const { bound, released } = calculatePurchaseOutlook(story.purchase);
    expect([[...bound.keys()], [...released.keys()]]).toEqual([[memberId(2), memberId(3)], [memberId(1)]]);
  });

  it('does not allow new terms while members are committed', () => {
    const { story } = awarded();
    story.wait(18).does(commands.WithdrawAward, why);
    const changes = () => story.tries(commands.ChangeTerms, { terms: story.terms, termsVersion: 1 }).refusal?.code;
    expect(changes()).toBe('MEMBERS_ARE_COMMITTED');
  });

  it('lets a new offer be recorded if no other offer is still valid', () => {
    const { story } = awarded();
    story.wait(18);
    expect(story.does(commands.WithdrawAward, why).events.at(-1)!.type).toBe('AwardWithdrawn');
    expect(() => offered(story, '640', 0)).not.toThrow();
    expect(story.tries(commands.WithdrawAward, why).refusal?.code).toBe('NOT_AWARDED');
    expect(new PurchaseStory().order().tries(commands.WithdrawAward, why).refusal?.code).toBe('ALREADY_CONFIRMED');
  });
});
