import { indexBy } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import {
  approvalsIn,
  delegateOf,
  etb,
  idIn,
  kg,
  memberId,
  paper,
  price,
  PurchaseStory,
  treasurer,
} from '../../../../testing';
import { bulkPurchase } from '../../aggregate';
import { ApproveHandOut, ConfirmPurchase, CorrectCommitment, RecordHandOut } from '..';

const third = memberId(3);
const correction = (kilograms: number) => ({ enterpriseId: third, quantity: kg(kilograms), evidence: paper });
const confirmPaper = getOrThrow(indexBy(bulkPurchase.commands, 'type'), 'ConfirmBulkPurchaseWord');

function corrects(story: PurchaseStory, kilograms: number): void {
  const wordId = idIn(story.does(CorrectCommitment, correction(kilograms)), 'wordId');
  story.does(confirmPaper, { wordId, enterpriseId: third }, treasurer);
}

const refusalOf = (story: PurchaseStory, kilograms: number) =>
  story.tries(CorrectCommitment, correction(kilograms)).refusal?.code;
const bills = (story: PurchaseStory) => story.members.map((id) => story.balance(`party:${id}`) / 100);

/** The third member meant 40 kg. From 500 kg on, a kilogram costs 90 instead of 95. */
const mistyped = () => new PurchaseStory({ wants: ['100', '200', '400'] });

describe('A commitment that is corrected', () => {
  it('results in the same order and bills as if the right quantity had been entered at first', () => {
    const story = mistyped().order();
    const right = new PurchaseStory({ wants: ['100', '200', '40'] }).charge();
    corrects(story, 40);
    expect(story.purchase.confirmation).toMatchObject({ quantity: kg(340), landedCost: etb(32_300) });
    expect(bills(story.charge())).toEqual(bills(right));
  });

  it('shows its approver the new price, and the cost that exceeds other members’ maximum prices', () => {
    const story = mistyped().order(undefined, ['90']);
    corrects(story, 40);
    const changes = approvalsIn(story.world).at(-1)?.changes ?? [];
    const values = changes.map(({ field, before, after }) => [field, [...before, ...after].map(({ value }) => value)]);
    expect(Object.fromEntries(values)).toMatchObject({
      quantity: [kg(400), kg(40)],
      unitPrice: [price('90'), price('95')],
      cost: [etb(36_000), etb(3_800)],
      uncoveredCost: [etb(0), etb(500)],
    });
  });

  it('completes the delivery if the corrected quantity has arrived already', () => {
    const story = mistyped().order().deliver('340');
    corrects(story, 40);
    expect(story.members.map((id) => story.purchase.accepted?.get(id))).toEqual([kg(100), kg(200), kg(40)]);
  });

  it('credits the member, and leaves the excess goods that have arrived to the association', () => {
    const story = mistyped().charge();
    corrects(story, 40);
    expect(bills(story)).toEqual([9_000, 18_000, 3_600]);
    expect(story.purchase).toMatchObject({ surplus: kg(360), confirmation: { quantity: kg(700) } });
    corrects(story, 400);
    expect(bills(story)).toEqual([9_000, 18_000, 36_000]);
  });

  it('is ordered with its new quantity if it is corrected between the deadline and the order', () => {
    const story = new PurchaseStory({ wants: ['100', '200', '400'] }).commit().wait(61);
    corrects(story, 40);
    story.does(ConfirmPurchase, {});
    expect(story.purchase.confirmation?.quantity).toEqual(kg(340));
  });

  it('waits for an officer’s confirmation, and can’t be corrected by the member itself', () => {
    const story = mistyped().order();
    expect(story.tries(CorrectCommitment, correction(40), delegateOf(third)).refusal?.code).toBe('NOT_PERMITTED');
    story.does(CorrectCommitment, correction(40));
    expect(story.purchase.committedQuantity).toEqual(kg(700));
  });

  it('is refused while commitments are still open, and after a hand-out was recorded', () => {
    const story = mistyped().commit();
    expect(refusalOf(story, 40)).toBe('COMMITMENTS_STILL_OPEN');
    story.charge().does(RecordHandOut, { members: [{ enterpriseId: third, quantity: kg(40) }] });
    expect(refusalOf(story, 40)).toBe('HAND_OUT_WAITS');
    story.does(ApproveHandOut, { handOutId: story.purchase.recordedHandOut?.handOutId ?? '' }, treasurer);
    expect(refusalOf(story, 40)).toBe('GOODS_HANDED_OUT');
  });
});
