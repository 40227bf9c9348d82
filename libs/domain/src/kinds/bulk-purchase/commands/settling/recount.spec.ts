import { idIn, inspector, kg, PurchaseStory } from '../../../../testing';
import { InspectDelivery, RecordDelivery, WithdrawInspection } from '..';

/** Members ordered 600 kg and were billed for 630, of which the association took 30. */
function billed() {
  const story = new PurchaseStory().order().deliver('630');
  story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
  return story;
}

const deliveryOf = ({ purchase }: PurchaseStory): string => purchase.deliveries.keySeq().first('');
const accepts = (story: PurchaseStory, deliveryId: string, kilograms: number) =>
  story.does(InspectDelivery, { deliveryId, accepted: kg(kilograms), rejected: kg(0) }, inspector);
const billedGoods = (story: PurchaseStory) =>
  story.members.map((id) => [story.purchase.memberCosts.get(id)?.invoicedQuantity, story.balance(`party:${id}`) / 100]);

describe('Members’ bills', () => {
  it.each([
    [600, ['100', '200', '300']],
    [540, ['90', '180', '270']],
  ])('are recalculated if the delivery is corrected to %d kg after the billing', (kilograms, quantities) => {
    const story = billed();
    const corrected = story.does(RecordDelivery, { quantity: kg(kilograms), corrects: deliveryOf(story) });
    accepts(story, idIn(corrected, 'deliveryId'), kilograms);
    expect(billedGoods(story)).toEqual(quantities.map((quantity, place) => [quantity, 9_000 * (place + 1)]));
  });

  it('are recalculated if an inspection is withdrawn and done again', () => {
    const story = billed();
    story.does(WithdrawInspection, { deliveryId: deliveryOf(story), reason: 'Miscounted.' }, inspector);
    accepts(story, deliveryOf(story), 600);
    expect(billedGoods(story).map(([, bill]) => bill)).toEqual([9_000, 18_000, 27_000]);
  });
});
