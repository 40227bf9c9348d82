import { indexBy } from '@jointly/kernel';
import { sumOtherLeftovers } from '../../../../accounts/state/store';
import { getOrThrow } from '../../../../framework/get-or-throw';
import {
  coordinator,
  delegateOf,
  idIn,
  kg,
  memberId,
  paper,
  price,
  PurchaseStory,
  treasurer,
} from '../../../../testing';
import { bulkPurchase } from '../../aggregate';
import { ApproveHandOut, CorrectCommitment, GiveLeftoverGoods, RecordHandOut } from '..';

const first = memberId(1);
const second = memberId(2);
const newcomer = memberId(3);
const confirmPaper = getOrThrow(indexBy(bulkPurchase.commands, 'type'), 'ConfirmBulkPurchaseWord');
const terms = { maximumLandedUnitPrice: price('99'), termsVersion: 1, evidence: paper };
const given = { ...terms, enterpriseId: newcomer, quantity: kg(150) };

const ordered = () => new PurchaseStory({ wants: ['100', '200'] }).order();
const debts = (story: PurchaseStory) => story.members.map((id) => story.balance(`party:${id}`) / 100);
const refusalOf = (story: PurchaseStory, changes = {}) =>
  story.tries(GiveLeftoverGoods, { ...given, ...changes }).refusal?.code;

/** The second member's 200 kg at 95 have arrived, and its order is set to zero. */
function withLeftover(story = ordered().charge()): PurchaseStory {
  const zero = { enterpriseId: second, quantity: kg(0), evidence: paper };
  const wordId = idIn(story.does(CorrectCommitment, zero), 'wordId');
  story.does(confirmPaper, { wordId, enterpriseId: second }, treasurer);
  return story;
}

const proposes = (story: PurchaseStory, data = given) => ({
  wordId: idIn(story.does(GiveLeftoverGoods, data), 'wordId'),
  enterpriseId: data.enterpriseId,
});

function gives(story: PurchaseStory, data = given): PurchaseStory {
  story.does(confirmPaper, proposes(story, data), treasurer);
  return story;
}

function handsOut(story: PurchaseStory, kilograms: number): PurchaseStory {
  story.does(RecordHandOut, { members: [{ enterpriseId: first, quantity: kg(kilograms) }] });
  story.does(ApproveHandOut, { handOutId: story.purchase.recordedHandOut?.handOutId ?? '' }, treasurer);
  return story;
}

describe('Goods that are left over', () => {
  it('are billed to a member without an order, and the rest stays left over', () => {
    const story = gives(withLeftover());
    expect([debts(story), story.purchase.surplus]).toEqual([[9_500, 0, 14_250], kg(50)]);
    expect(story.purchase.confirmation?.quantity).toEqual(kg(300));
  });

  it('can go to the member whose order was set to zero', () => {
    expect(debts(gives(withLeftover(), { ...given, enterpriseId: second }))).toEqual([9_500, 14_250, 0]);
  });

  it('can be given to another member only as far as they were not handed out already', () => {
    const story = handsOut(withLeftover(), 160);
    expect(refusalOf(story)).toBe('MORE_THAN_LEFT_OVER');
    expect(debts(gives(story, { ...given, quantity: kg(140) }))).toEqual([15_200, 0, 13_300]);
  });

  it('are billed to the member who takes them only once a second person confirms', () => {
    const story = withLeftover();
    const one = proposes(story);
    const other = proposes(story, { ...given, enterpriseId: second });
    expect(story.tries(confirmPaper, one, coordinator).refusal?.code).toBe('SAME_PERSON');
    expect(debts(story)).toEqual([9_500, 0, 0]);
    story.does(confirmPaper, one, treasurer);
    expect(story.tries(confirmPaper, other, treasurer).refusal?.code).toBe('MORE_THAN_LEFT_OVER');
  });

  it('can’t be given to a member by that member’s own delegate', () => {
    expect(withLeftover().tries(GiveLeftoverGoods, given, delegateOf(newcomer)).refusal?.code).toBe('NOT_PERMITTED');
  });

  it.each([
    ['MORE_THAN_LEFT_OVER', { quantity: kg(201) }],
    ['HAS_ORDER_ALREADY', { enterpriseId: first }],
    ['MAXIMUM_BELOW_COST', { maximumLandedUnitPrice: price('94') }],
  ])('are refused with %s', (code, changes) => {
    expect(refusalOf(withLeftover(), changes)).toBe(code);
  });

  it('can’t be given to another member while the delivery is incomplete or the goods await collection', () => {
    expect(refusalOf(ordered())).toBe('DELIVERY_INCOMPLETE');
    expect(refusalOf(handsOut(ordered().charge(), 40), { quantity: kg(60) })).toBe('MORE_THAN_LEFT_OVER');
  });
});

it('A sale from the shelf can take back the write-off of the leftovers that no member was given', () => {
  const story = gives(withLeftover());
  const unsold = sumOtherLeftovers(story.account('association'), { kind: 'orderRound', id: 'round_1' });
  expect([unsold, story.balance('loss'), story.balance('reserve')]).toEqual([50 * 95_00, 50 * 95_00, 0]);
});
