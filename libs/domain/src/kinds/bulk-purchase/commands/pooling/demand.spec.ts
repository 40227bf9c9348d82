import type { JsonObject, PersonId } from '@jointly/kernel';
import { bulkPurchaseStream } from '../../../../framework/streams';
import { cda, coordinator, delegateOf, memberId, paper, PurchaseStory, testAssociation } from '../../../../testing';
import * as commands from '..';

const first = memberId(1);

function registers(story: PurchaseStory, change: JsonObject = {}, actor: PersonId = delegateOf(first)) {
  const demand = { enterpriseId: first, quantity: story.kg(100), termsVersion: 1, ...change };
  return story.tries(commands.RegisterDemand, demand, actor);
}

describe('a member’s demand in a bulk purchase', () => {
  it('is registered by the enterprise’s delegate, under the mandate', () => {
    const { events } = registers(new PurchaseStory().invite());
    expect(events).toMatchObject([
      { type: 'DemandRegistered', data: { consent: { how: 'DELEGATE', mandateId: `mandate_${delegateOf(first)}` } } },
    ]);
  });

  it('can be entered for the member by a coordinator, whose evidence is recorded as the member’s consent', () => {
    const { events } = registers(new PurchaseStory().invite(), { evidence: paper }, coordinator);
    expect(events).toMatchObject([{ data: { consent: { how: 'RECORDED_ON_BEHALF', evidence: paper } } }]);
    expect(events[0]!.data).not.toHaveProperty('evidence');
  });

  it.each([
    ['another enterprise’s delegate', delegateOf(memberId(2)), {}, 'NO_MANDATE'],
    ['a cluster development agent', cda, {}, 'NO_MANDATE'],
    ['a coordinator without evidence', coordinator, {}, 'EVIDENCE_NEEDED'],
    [
      'the delegate of an enterprise that is no member',
      delegateOf(first),
      { enterpriseId: 'enterprise_none' },
      'NOT_FOUND',
    ],
  ])('is refused to %s', (_who, actor, change, code) => {
    expect(registers(new PurchaseStory().invite(), change, actor).refusal?.code).toBe(code);
  });

  it.each<[string, JsonObject, string, string | undefined]>([
    ['a negative quantity', { quantity: { value: '-5', unit: 'kg' } }, 'INVALID_INPUT', 'quantity.value'],
    ['an absurd quantity', { quantity: { value: '9'.repeat(30), unit: 'kg' } }, 'INVALID_INPUT', 'quantity.value'],
    ['nothing', { quantity: { value: '0', unit: 'kg' } }, 'QUANTITY_NOT_POSITIVE', 'quantity'],
    ['another unit', { quantity: { value: '100', unit: 't' } }, 'WRONG_UNIT', 'quantity'],
    ['finer than a gram', { quantity: { value: '0.0001', unit: 'kg' } }, 'QUANTITY_TOO_FINE', 'quantity'],
    [
      'a maximum below the quantity',
      { flexibleMaximum: { value: '99', unit: 'kg' } },
      'MAXIMUM_BELOW_QUANTITY',
      'flexibleMaximum',
    ],
    ['another currency', { maximumUnitPrice: { amount: '90', currency: 'USD' } }, 'WRONG_CURRENCY', 'maximumUnitPrice'],
    ['a version of the terms that is not in force', { termsVersion: 7 }, 'STALE_TERMS', 'termsVersion'],
  ])('is refused for %s', (_what, change, code, field) => {
    expect(registers(new PurchaseStory().invite(), change).refusal).toMatchObject({ code, field });
  });

  it('is refused from a member that is not invited', () => {
    expect(registers(new PurchaseStory().open()).refusal?.code).toBe('NOT_INVITED');
  });

  it('gets a new quantity when the member registers it again', () => {
    const story = new PurchaseStory().invite();
    registers(story);
    expect(registers(story, { termsVersion: 2 }).refusal?.code).toBe('STALE_TERMS');
    expect(registers(story, { quantity: story.kg('120.5') }).events).toMatchObject([{ type: 'DemandRevised' }]);
    expect(story.purchase.demands.get(first)?.quantity).toEqual(story.kg('120.5'));
  });

  it('can’t be withdrawn once demand is closed', () => {
    const story = new PurchaseStory().close();
    const withdrawal = { enterpriseId: first, reason: 'Bought elsewhere.' };
    expect(story.tries(commands.WithdrawFromPurchase, withdrawal, delegateOf(first)).refusal?.code).toBe(
      'NOT_COMMITTED',
    );
    expect(story.tries(commands.CloseDemand, {}).refusal?.code).toBe('DEMAND_CLOSED');
  });

  it('can be withdrawn and registered again', () => {
    const story = new PurchaseStory().invite();
    const withdrawal = { enterpriseId: first, reason: 'Bought elsewhere.' };
    expect(story.tries(commands.WithdrawFromPurchase, withdrawal, delegateOf(first)).refusal?.code).toBe('NO_DEMAND');
    registers(story);
    story.does(commands.WithdrawFromPurchase, withdrawal, delegateOf(first));
    expect(registers(story).refusal).toBeUndefined();
  });

  it('is refused once demand is closed', () => {
    expect(registers(new PurchaseStory().close()).refusal?.code).toBe('DEMAND_CLOSED');
  });
});

describe('closing demand', () => {
  it('records the total quantity and the number of members', () => {
    const story = new PurchaseStory().demand();
    expect(story.does(commands.CloseDemand, {}).events).toMatchObject([
      { data: { by: 'COORDINATOR', quantity: story.kg(600), members: 3 } },
    ]);
  });

  it('is refused while nobody demands anything', () => {
    expect(new PurchaseStory().invite().tries(commands.CloseDemand, {}).refusal?.code).toBe('NO_DEMAND');
  });

  it('happens by itself when the deadline passes', () => {
    const story = new PurchaseStory().demand().wait(30);
    story.world.tick(bulkPurchaseStream(testAssociation, story.id));
    expect(story.world.log.at(-1)).toMatchObject({ type: 'DemandClosed', data: { by: 'DEADLINE', members: 3 } });
  });

  it('happens first if a demand arrives exactly at the deadline, so that demand is refused', () => {
    const story = new PurchaseStory().invite().wait(30);
    const answer = registers(story);
    expect(answer.refusal?.code).toBe('DEMAND_CLOSED');
    expect(answer.events).toMatchObject([{ type: 'DemandClosed' }]);
  });
});
