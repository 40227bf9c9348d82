import { indexBy, later, days, type PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import {
  approvalsIn,
  delegateOf,
  etb,
  idIn,
  kg,
  memberId,
  morning,
  paper,
  price,
  PurchaseStory,
  treasurer,
} from '../../../../testing';
import { bulkPurchase } from '../../aggregate';
import { ApproveHandOut, CorrectCommitment, LeaveOutUnpaid, MovePurchaseOrder, RecordHandOut } from '..';

const first = memberId(1);
const wrong = memberId(2);
const right = memberId(3);
const confirmPaper = getOrThrow(indexBy(bulkPurchase.commands, 'type'), 'ConfirmBulkPurchaseWord');
const ofDemand = { fromEnterpriseId: wrong, enterpriseId: right, termsVersion: 1, evidence: paper };
const ofOrder = { ...ofDemand, maximumLandedUnitPrice: price('99') };

function moves(story: PurchaseStory, move: object = ofOrder, by: PersonId = treasurer): PurchaseStory {
  const wordId = idIn(story.does(MovePurchaseOrder, move as typeof ofOrder), 'wordId');
  story.does(confirmPaper, { wordId, enterpriseId: (move as typeof ofOrder).enterpriseId }, by);
  return story;
}

function handsOut(story: PurchaseStory, kilograms: number): PurchaseStory {
  story.does(RecordHandOut, { members: [{ enterpriseId: wrong, quantity: kg(kilograms) }] });
  story.does(ApproveHandOut, { handOutId: story.purchase.recordedHandOut?.handOutId ?? '' }, treasurer);
  return story;
}

const refusalOf = (story: PurchaseStory, changes: object) =>
  story.tries(MovePurchaseOrder, { ...ofOrder, ...changes }).refusal?.code;
const debts = (story: PurchaseStory) => story.members.map((id) => story.balance(`party:${id}`) / 100);

/** The second of three members has 200 kg at 95, which the third one ordered. */
const mistaken = (terms = {}) => new PurchaseStory({ wants: ['100', '200'], terms });

describe('An order that was entered for the wrong member', () => {
  it('can be moved to the right member while it is only a demand', () => {
    const { purchase } = moves(mistaken().demand(), ofDemand);
    expect(purchase.demands.map(({ quantity }) => quantity.value).toObject()).toEqual({
      [first]: '100',
      [right]: '200',
    });
    expect(purchase.invitations.get(wrong)).toEqual({ response: 'NONE' });
  });

  it.each(['commit', 'order', 'charge'] as const)('is billed to the right member if it moves after "%s"', (stage) => {
    const story = moves(mistaken()[stage]());
    if (stage !== 'charge') story.charge();
    expect(debts(story)).toEqual([9_500, 0, 19_000]);
    expect(story.purchase.committedQuantity).toEqual(kg(300));
    expect(story.purchase.commitments.get(right)?.maximumLandedUnitPrice).toEqual(price('99'));
  });

  it('makes the right member owe the prepayment once it is moved', () => {
    const story = mistaken({ prepayment: { share: '0.5', dueAt: later(morning, days(65)) } }).commit();
    expect(debts(story)).toEqual([4_750, 9_500, 0]);
    expect(debts(moves(story))).toEqual([4_750, 0, 9_500]);
  });

  describe('while members prepay until day 65, and day 74 is the last to order', () => {
    const onDay = (day: number) => later(morning, days(day));

    function movedOn(day: number): PurchaseStory {
      const story = mistaken({ prepayment: { share: '0.5', dueAt: onDay(65) } }).commit();
      story.world.now = onDay(day);
      return moves(story);
    }

    /** Returns the refusal, and the members that stay. */
    function leaveOutOn(story: PurchaseStory, day: number) {
      story.world.now = onDay(day);
      return [story.tries(LeaveOutUnpaid, {}).refusal?.code, [...story.purchase.commitments.keys()]];
    }

    it.each([64.9, 65.1])('gives the right member two days to prepay if it is moved on day %d', (day) => {
      const story = movedOn(day);
      expect(leaveOutOn(story, 66)).toEqual([undefined, [right]]);
      expect(leaveOutOn(story, day + 1.9)).toEqual(['STILL_TIME_TO_PREPAY', [right]]);
      expect(leaveOutOn(story, day + 3)).toEqual([undefined, []]);
    });

    it.each([68, 68.5, 69, 70, 70.9])('leaves time to answer a new price if it is moved on day %d', (day) => {
      expect(leaveOutOn(movedOn(day), 71.5)).toEqual([undefined, []]);
    });

    it('does not make the others wait beyond the last day to order', () => {
      expect(leaveOutOn(movedOn(72.5), 73)).toEqual([undefined, []]);
    });
  });

  it('is billed to the right member by the handed-out quantity once it is moved, and can be moved back', () => {
    const story = moves(handsOut(mistaken().charge(), 190));
    expect(debts(story)).toEqual([9_500, 0, 18_050]);
    moves(story, { ...ofOrder, fromEnterpriseId: right, enterpriseId: wrong });
    expect(debts(story)).toEqual([9_500, 18_050, 0]);
    expect(story.purchase.committedQuantity).toEqual(kg(300));
  });

  it('leaves the tie of buyers if a later hand-out gives all its goods to another member', () => {
    const story = mistaken().charge();
    const members = [
      { enterpriseId: first, quantity: kg(300) },
      { enterpriseId: wrong, quantity: kg(0) },
    ];
    story.does(RecordHandOut, { members });
    story.does(ApproveHandOut, { handOutId: story.purchase.recordedHandOut?.handOutId ?? '' }, treasurer);
    expect(story.facts('tie').at(-1)).toMatchObject({ parties: [first], isCorrection: true });
  });

  it('can be moved in part to a member that took some of the goods, and each pays for its quantity', () => {
    const story = handsOut(mistaken().charge(), 150);
    expect(refusalOf(story, { quantity: kg(100) })).toBe('HANDED_OUT_TO_OTHERS');
    expect(debts(moves(story, { ...ofOrder, quantity: kg(50) }))).toEqual([9_500, 14_250, 4_750]);
  });

  it('shows the approver of its move both members and the new bill', () => {
    const changes = approvalsIn(moves(mistaken().charge()).world).at(-1)?.changes ?? [];
    expect(Object.fromEntries(changes.map(({ field, after }) => [field, after[0]?.value]))).toMatchObject({
      fromEnterpriseId: wrong,
      quantity: kg(200),
      maximumLandedUnitPrice: price('99'),
      difference: etb(19_000),
      borneByAssociation: etb(0),
    });
  });

  it('can’t be moved if the quantity, the maximum price or the new member does not fit the order', () => {
    const story = mistaken().commit();
    expect(refusalOf(story, { quantity: kg(50) })).toBe('ONLY_WHOLE_ORDER_MOVES');
    story.order();
    expect(refusalOf(story, { enterpriseId: first })).toBe('TAKES_PART_ALREADY');
    expect(refusalOf(story, { maximumLandedUnitPrice: price('94') })).toBe('MAXIMUM_BELOW_ORDER_PRICE');
    expect(refusalOf(story, { quantity: kg(201) })).toBe('MORE_THAN_ORDERED');
    expect(story.tries(MovePurchaseOrder, ofDemand).refusal?.field).toBe('maximumLandedUnitPrice');
  });

  it('can’t be moved, or have its move confirmed, by the member that would get it', () => {
    const story = mistaken().order();
    expect(story.tries(MovePurchaseOrder, ofOrder, delegateOf(right)).refusal?.code).toBe('NOT_PERMITTED');
    story.does(MovePurchaseOrder, { ...ofOrder, quantity: kg(20) });
    const wordId = idIn(story.does(MovePurchaseOrder, ofOrder), 'wordId');
    expect([...story.purchase.words.keys()]).toEqual([wordId]);
    const confirmed = story.tries(confirmPaper, { wordId, enterpriseId: right }, delegateOf(right));
    expect(confirmed.refusal?.code).toBe('OWN_MATTER');
  });
});

describe('An order that is corrected to zero', () => {
  const correction = (kilograms: number) => ({ enterpriseId: wrong, quantity: kg(kilograms), evidence: paper });
  const removes = (story: PurchaseStory) => corrects(story, 0);

  function corrects(story: PurchaseStory, kilograms: number): PurchaseStory {
    const recorded = story.does(CorrectCommitment, correction(kilograms));
    story.does(confirmPaper, { wordId: idIn(recorded, 'wordId'), enterpriseId: wrong }, treasurer);
    return story;
  }

  it('is taken out of the purchase, unless it is the last order left', () => {
    const story = removes(mistaken().order());
    expect(story.purchase.confirmation?.quantity).toEqual(kg(100));
    const last = story.tries(CorrectCommitment, { enterpriseId: first, quantity: kg(0), evidence: paper });
    expect(last.refusal?.code).toBe('LAST_ORDER');
    expect(debts(story.charge())).toEqual([9_500, 0, 0]);
  });

  it('can be given a quantity again, before or after the billing', () => {
    expect(debts(corrects(removes(mistaken().order()), 200).charge())).toEqual([9_500, 19_000, 0]);
    const story = corrects(removes(mistaken().charge()), 150);
    expect([debts(story), story.purchase.surplus]).toEqual([[9_500, 14_250, 0], kg(50)]);
  });

  it('can’t be corrected to zero a second time', () => {
    expect(removes(mistaken().order()).tries(CorrectCommitment, correction(0)).refusal?.code).toBe('NOT_COMMITTED');
  });

  it('is credited to the member if it was billed already', () => {
    expect(debts(removes(mistaken().charge()))).toEqual([9_500, 0, 0]);
  });
});
