import { later, type Instant } from '@jointly/kernel';
import { coordinator, delegateOf, inspector, memberId, PurchaseStory, supplierId } from '../../../../testing';
import * as commands from '..';
import { derivePurchasePhase } from '../../state/phase';

function recorded(story: PurchaseStory, value: string): string {
  const { events } = story.does(commands.RecordDelivery, { quantity: story.kg(value) });
  return (events[0]!.data as { deliveryId: string }).deliveryId;
}

const inspects = (story: PurchaseStory, deliveryId: string, accepted: string, rejected = '0', actor = inspector) =>
  story.tries(
    commands.InspectDelivery,
    { deliveryId, accepted: story.kg(accepted), rejected: story.kg(rejected) },
    actor,
  );

const shares = (story: PurchaseStory) => story.members.map((id) => story.purchase.accepted?.get(id)?.value);

describe('the order of a bulk purchase', () => {
  it('is placed by the confirmation, with the awarded supplier', () => {
    const story = new PurchaseStory().order();
    expect(story.purchase.confirmation).toMatchObject({ supplierId, quantity: story.kg(600) });
  });
});

describe('a delivery for a bulk purchase', () => {
  it('can’t be recorded or inspected before the order', () => {
    const story = new PurchaseStory().commit();
    expect(story.tries(commands.RecordDelivery, { quantity: story.kg(1) }).refusal?.code).toBe('NOT_ORDERED');
    expect(inspects(story, 'delivery_none', '1').refusal?.code).toBe('NOT_ORDERED');
  });

  it('can be backdated, but not to before the order', () => {
    const story = new PurchaseStory().order();
    const { orderedAt } = story.purchase.confirmation!;
    const came = (at: Instant) =>
      story.tries(commands.RecordDelivery, { quantity: story.kg(1) }, coordinator, at).refusal?.code;
    expect([came(later(orderedAt, -1)), came(orderedAt)]).toEqual(['TOLD_OUT_OF_ORDER', undefined]);
  });

  it('is refused if all deliveries together would exceed the order by more than the tolerance', () => {
    const story = new PurchaseStory().order();
    recorded(story, '400');
    recorded(story, '230');
    expect(story.tries(commands.RecordDelivery, { quantity: story.kg('0.001') }).refusal?.code).toBe('ABOVE_TOLERANCE');
  });

  it('is inspected only once, by an inspector', () => {
    const story = new PurchaseStory().order();
    const deliveryId = recorded(story, '400');
    expect(inspects(story, deliveryId, '400', '0', coordinator).refusal?.code).toBe('NOT_PERMITTED');
    inspects(story, deliveryId, '400');
    expect(inspects(story, deliveryId, '400').refusal?.code).toBe('ALREADY_INSPECTED');
    expect(inspects(story, 'delivery_none', '400').refusal?.code).toBe('NOT_FOUND');
  });

  it('can’t have more accepted and rejected than was delivered', () => {
    const story = new PurchaseStory().order();
    const deliveryId = recorded(story, '400');
    expect(inspects(story, deliveryId, '390', '10.001').refusal?.code).toBe('MORE_THAN_DELIVERED');
    expect(inspects(story, deliveryId, '390', '10').refusal?.code).toBe('REASON_NEEDED');
    expect(inspects(story, deliveryId, '390').refusal).toBeUndefined();
  });

  it('is complete when everything ordered is inspected, and each member gets its committed quantity', () => {
    const story = new PurchaseStory().order().deliver('400').deliver('200');
    expect(derivePurchasePhase(story.state)).toBe('SETTLING');
    expect(shares(story)).toEqual(['100', '200', '300']);
    expect(story.tries(commands.DeclareDeliveryComplete, {}).refusal?.code).toBe('DELIVERY_COMPLETE');
  });

  it('reopens the delivery phase if it replaces rejected goods', () => {
    const story = new PurchaseStory().order().deliver('600', '540');
    expect([derivePurchasePhase(story.state), ...shares(story)]).toEqual(['SETTLING', '90', '180', '270']);
    const deliveryId = recorded(story, '60');
    expect(derivePurchasePhase(story.state)).toBe('DELIVERING');
    inspects(story, deliveryId, '60');
    expect([derivePurchasePhase(story.state), ...shares(story)]).toEqual(['SETTLING', '100', '200', '300']);
  });

  it('can be inspected again after a wrong inspection is withdrawn', () => {
    const story = new PurchaseStory().order();
    const deliveryId = recorded(story, '600');
    const withdraws = () =>
      story.tries(commands.WithdrawInspection, { deliveryId, reason: 'A zero was missing.' }, inspector).refusal?.code;
    expect(withdraws()).toBe('NOT_INSPECTED');
    inspects(story, deliveryId, '60');
    expect(withdraws()).toBeUndefined();
    inspects(story, deliveryId, '600');
    expect(shares(story)).toEqual(['100', '200', '300']);
  });

  it.each([
    ['0', '600', 9_000_00],
    ['600', '0', 0],
  ])('is billed again if %s kg were accepted by mistake, and %s kg are right', (wrong, right, owed) => {
    const story = new PurchaseStory().order();
    const deliveryId = recorded(story, '600');
    const accepts = (value: string) =>
      story.does(
        commands.InspectDelivery,
        {
          deliveryId,
          accepted: story.kg(value),
          rejected: story.kg(String(600 - Number(value))),
          ...(value === '0' && { rejectionReason: 'QUALITY' }),
        },
        inspector,
      );
    accepts(wrong);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    if (wrong === '0') story.bear();
    story.does(commands.WithdrawInspection, { deliveryId, reason: 'It was another delivery.' }, inspector);
    accepts(right);
    expect([story.owes(memberId(1)), story.balance(/^(loss|reserve)$/)]).toEqual([owed, 54_000_00 - 6 * owed]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('is not complete while a part of it waits for inspection', () => {
    const story = new PurchaseStory().order();
    const small = recorded(story, '10');
    const large = recorded(story, '600');
    inspects(story, large, '600');
    expect(derivePurchasePhase(story.state)).toBe('DELIVERING');
    inspects(story, small, '10');
    expect(derivePurchasePhase(story.state)).toBe('SETTLING');
  });
});

describe('a short delivery', () => {
  it('is declared by a coordinator and shared in proportion to the commitments', () => {
    const story = new PurchaseStory().order().deliver('400', '390');
    story.does(commands.DeclareDeliveryComplete, {});
    expect(shares(story)).toEqual(['65', '130', '195']);
  });

  it('can’t be declared while a delivery waits for inspection', () => {
    const story = new PurchaseStory().order();
    recorded(story, '400');
    expect(story.tries(commands.DeclareDeliveryComplete, {}).refusal?.code).toBe('UNINSPECTED_DELIVERY');
  });

  it('is shared in whole pieces if the goods are counted in pieces', () => {
    const story = new PurchaseStory({ item: { unit: 'piece', unitDecimals: 0 } }).order().deliver('100');
    story.does(commands.DeclareDeliveryComplete, {});
    expect(
      shares(story)
        .map(Number)
        .reduce((a, b) => a + b, 0),
    ).toBe(100);
    expect(shares(story).every((value) => /^\d+$/.test(value!))).toBe(true);
  });

  it('lets the coordinator cancel the purchase if nothing arrived at all', () => {
    const story = new PurchaseStory().order();
    story.does(commands.DeclareDeliveryComplete, {});
    story.does(commands.CancelBulkPurchase, { reason: 'The supplier has no seed left.' });
    expect(derivePurchasePhase(story.state)).toBe('CANCELLED');
  });

  it('can’t be declared by a member', () => {
    const story = new PurchaseStory().order();
    const { refusal } = story.tries(commands.DeclareDeliveryComplete, {}, delegateOf(memberId(1)));
    expect(refusal?.code).toBe('NOT_PERMITTED');
  });
});
