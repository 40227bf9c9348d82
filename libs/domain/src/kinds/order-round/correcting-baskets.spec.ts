import { indexBy, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import {
  article,
  basketLines,
  coordinator,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  price,
  RoundStory,
  treasurer,
} from '../../testing';
import { orderRound } from './aggregate';
import { CorrectBasket, PlaceRoundOrder } from './commands';
import { listOrderChanges } from './correction-effects';
import { getTakenQuantity } from './rules/quantities';
import type { SupplyTerms } from './agreement/events';

type Wanted = Parameters<typeof basketLines>[0];

const wrong = memberId(1);
const other = memberId(2);
const confirmPaper = getOrThrow(indexBy(orderRound.commands, 'type'), 'ConfirmOrderRoundWord');
const tiers = [
  { from: '0', unitPrice: price('10') },
  { from: '20', unitPrice: price('9') },
];
const articles = [article('RICE', '10', { tiers }), article('OIL', '5', { caseSize: '6' })];

const closed = (wanted: Wanted, terms: Partial<SupplyTerms> = {}) =>
  new RoundStory()
    .agreed(articles, { freight: etb(10), freeFrom: etb(200), ...terms })
    .opened()
    .closedWith(wanted, { RICE: 3 });
const ordered = (wanted: Wanted, terms?: Partial<SupplyTerms>) => closed(wanted, terms).ordered();

const correction = (wanted: Wanted) => ({ enterpriseId: wrong, lines: basketLines(wanted), evidence: paper });
const record = (story: RoundStory, wanted: Wanted) => ({
  wordId: idIn(story.does(CorrectBasket, correction(wanted)), 'wordId'),
  enterpriseId: wrong,
});
const refusalOf = (story: RoundStory, wanted: Wanted) => story.tries(CorrectBasket, correction(wanted)).refusal?.code;

function corrects(story: RoundStory, wanted: Wanted): RoundStory {
  story.does(confirmPaper, record(story, wanted), treasurer);
  return story;
}

const debtOf = (story: RoundStory, member: EnterpriseId) => story.balance(`party:${member}`) / 100;

function figures(story: RoundStory) {
  const { order, allotted, baskets, billing } = story.round;
  return {
    order: [order?.lines.toJS(), order?.freight, order?.total],
    allotted: allotted.filter((shares) => !shares.isEmpty()).toJS(),
    limit: baskets.get(wrong)?.limit,
    debts: [wrong, other].map((member) => debtOf(story, member)),
    borne: billing?.borne,
  };
}

describe('A basket that is corrected after the order', () => {
  it.each<[Wanted, Wanted]>([
    [{ RICE: 20 }, { RICE: 2 }],
    [{ RICE: 2 }, { RICE: 20 }],
    [{ OIL: 6 }, { RICE: 6 }],
    [{ RICE: 6 }, { OIL: [4, 6] }],
  ])('from %j to %j gives the same figures as if it had been right at first', (mistake, right) => {
    const mended = corrects(ordered(mistake), right).received().billed();
    expect(figures(mended)).toEqual(figures(ordered(right).received().billed()));
  });

  it('gives the same figures as a basket that was right at first, if only the right quantity was delivered', () => {
    const mended = corrects(ordered({ RICE: 20 }).received({ RICE: 5 }), { RICE: 2 }).billed();
    expect(figures(mended)).toEqual(figures(ordered({ RICE: 2 }).received().billed()));
  });

  it('to a lower quantity leaves the excess goods that have arrived as leftovers, at the association’s cost', () => {
    const story = corrects(ordered({ RICE: 20 }).received(), { RICE: 2 }).billed();
    expect(figures(story)).toMatchObject({ debts: [18, 27], borne: etb(162) });
  });

  it('does not bill goods that it adds after the delivery, since they have not arrived', () => {
    const story = corrects(ordered({ RICE: 2 }).received(), { RICE: 2, OIL: 6 }).billed();
    expect(figures(story).debts).toEqual([24, 36]);
  });

  it('keeps an article rounded up to a full case if the order had rounded it up', () => {
    const story = closed({ OIL: 8 });
    story.does(PlaceRoundOrder, { roundUp: ['OIL'] });
    expect(corrects(story, { OIL: 2 }).round.order?.lines.get('OIL')).toMatchObject({ quantity: '6', rest: '4' });
  });

  it('can’t go below the goods that were billed, until a hand-out records that the member took less', () => {
    const story = ordered({ RICE: 20 }).received({ RICE: 5 }).billed();
    expect(refusalOf(story, { RICE: 2 })).toBe('BASKET_BELOW_GOODS');
    corrects(story.handedOut(wrong, { RICE: 2 }), { RICE: 2 });
    expect([story.round.order?.lines.get('RICE')?.quantity, getTakenQuantity(story.round, other, 'RICE')]).toEqual([
      '5',
      '1',
    ]);
  });

  it('can’t be corrected by the member itself, or confirmed by the person who recorded the correction', () => {
    const story = ordered({ RICE: 20 });
    expect(story.tries(CorrectBasket, correction({ RICE: 2 }), delegateOf(wrong)).refusal?.code).toBe('NOT_PERMITTED');
    const recorded = record(story, { RICE: 2 });
    const answers = [coordinator, delegateOf(wrong)].map((person) => story.tries(confirmPaper, recorded, person));
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(['SAME_PERSON', 'OWN_MATTER']);
  });

  it('is refused if the round is not ordered yet, or if the new basket is empty, unchanged or above the ceiling', () => {
    const story = ordered({ RICE: 2 }, { ceiling: etb(100) });
    expect([
      refusalOf(closed({ RICE: 2 }), { RICE: 3 }),
      ...[0, 2, 7, 6].map((quantity) => refusalOf(story, { RICE: quantity })),
    ]).toEqual(['ROUND_NOT_ORDERED', 'BASKET_EMPTIED', 'INVALID_INPUT', 'ABOVE_CEILING', undefined]);
  });

  it('shows its approver the order, the leftovers and the freight', () => {
    const { round, articles: listed } = ordered({ RICE: 20 }, { minimumOrder: etb(100) }).received({ RICE: 8 });
    const changes = listOrderChanges(round, listed, correction({ RICE: 2 })).flatMap(({ after }) => after);
    expect(Object.fromEntries(changes.map(({ field, value }) => [field, value]))).toMatchObject({
      ...{ ordered: { value: '8' }, memberGets: { value: '2' }, othersGet: { value: '3' }, leftovers: { value: '3' } },
      ...{ unitPrice: price('10'), freight: etb(10), orderTotal: etb(90), missedMinimum: etb(100) },
    });
  });
});
