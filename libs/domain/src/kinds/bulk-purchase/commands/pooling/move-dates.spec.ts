import { days, later } from '@jointly/kernel';
import { delegateOf, memberId, morning, PurchaseStory, treasurer } from '../../../../testing';
import { ChangeTerms, ConfirmPurchase, MovePurchaseDates, WithdrawFromPurchase } from '..';
import { demandPool } from '../../rules/pool';

const day = (count: number) => later(morning, days(count));

describe('moving the dates of a purchase', () => {
  it('gives a purchase below its minimum three more days, and keeps the commitments', () => {
    const story = new PurchaseStory().commit(['100', '140']).wait(59);
    story.does(MovePurchaseDates, { commitmentsCloseAt: day(63) });
    story.wait(3).commitmentOf(memberId(3), '60');
    story.does(ConfirmPurchase, {});
    expect(story.purchase.confirmation?.quantity).toEqual(story.kg(300));
  });

  it('opens the demand again after its deadline, and keeps the demands', () => {
    const story = new PurchaseStory().demand(['100', '200']).wait(31);
    story.does(MovePurchaseDates, { demandClosesAt: day(35) });
    story.demandOf(memberId(3), '50');
    expect(demandPool(story.purchase).quantity.toFixed()).toBe('350');
  });

  it('lets a committed member withdraw again if the commitment deadline is moved later', () => {
    const story = new PurchaseStory().commit().wait(61);
    const enterpriseId = memberId(1);
    const withdraws = () =>
      story.tries(WithdrawFromPurchase, { enterpriseId, reason: 'Too late.' }, delegateOf(enterpriseId));
    expect(withdraws().refusal?.code).toBe('COMMITMENTS_CLOSED');
    story.does(MovePurchaseDates, { commitmentsCloseAt: day(70) });
    expect(withdraws().refusal).toBeUndefined();
  });

  it('is refused if it leaves committed members less than a day to withdraw', () => {
    const story = new PurchaseStory().commit().wait(61);
    const { refusal } = story.tries(MovePurchaseDates, { commitmentsCloseAt: day(61.01) });
    expect(refusal?.code).toBe('NO_TIME_TO_WITHDRAW');
  });

  it('moves the due date of the prepayment only if the new commitment deadline is after it', () => {
    const story = new PurchaseStory({ terms: { prepayment: { share: '1', dueAt: day(63) } } }).commit();
    story.does(MovePurchaseDates, { commitmentsCloseAt: day(62) });
    expect(story.purchase.terms.prepayment?.dueAt).toBe(day(63));
    story.does(MovePurchaseDates, { commitmentsCloseAt: day(70) });
    expect(story.purchase.terms.prepayment?.dueAt).toBe(day(71));
  });

  it('can change only the day of delivery once the order is placed', () => {
    const story = new PurchaseStory().order();
    expect(story.tries(MovePurchaseDates, { commitmentsCloseAt: day(70) }).refusal?.code).toBe('ALREADY_CONFIRMED');
    story.does(MovePurchaseDates, { deliveryAt: day(9) });
    expect(story.purchase.deliveryAt).toBe(day(9));
  });

  it('records nothing if no date changes', () => {
    expect(new PurchaseStory().commit().does(MovePurchaseDates, { demandClosesAt: day(30) }).events).toEqual([]);
  });

  it.each([
    ['DEMAND_IS_FIXED', { demandClosesAt: day(40) }],
    ['DEADLINE_PASSED', { commitmentsCloseAt: day(-1) }],
    ['DEADLINES_OUT_OF_ORDER', { commitmentsCloseAt: day(20) }],
    ['NOT_ORDERED', { deliveryAt: day(70) }],
  ])('is refused with %s', (code, dates) => {
    expect(new PurchaseStory().commit().tries(MovePurchaseDates, dates).refusal?.code).toBe(code);
  });

  it('needs a coordinator', () => {
    const { refusal } = new PurchaseStory()
      .commit()
      .tries(MovePurchaseDates, { commitmentsCloseAt: day(70) }, treasurer);
    expect(refusal?.code).toBe('NOT_PERMITTED');
  });
});

describe('new terms of a purchase', () => {
  const change = (story: PurchaseStory, terms: Partial<PurchaseStory['terms']>) =>
    story.tries(ChangeTerms, { termsVersion: 1, terms: { ...story.terms, ...terms } });

  it.each([
    ['a later deadline', { demandClosesAt: day(33) }, 3],
    ['fewer members', { minimumMembers: 1 }, 3],
    ['more members', { minimumMembers: 3 }, 0],
    ['a payment ahead', { prepayment: { share: '0.5', dueAt: day(62) } }, 0],
    ['a longer time to order', { confirmationDays: 30 }, 0],
  ])('keep members’ demands unless the change is to the members’ disadvantage: %s', (_title, terms, members) => {
    const story = new PurchaseStory().demand();
    expect(change(story, terms).refusal).toBeUndefined();
    expect(demandPool(story.purchase).members).toBe(members);
  });

  it('can lower the minimum quantity after the award, but can’t raise it', () => {
    const story = new PurchaseStory().commit(['100', '140']);
    expect(change(story, { minimumQuantity: story.kg(400) }).refusal?.code).toBe('ALREADY_AWARDED');
    change(story, { minimumQuantity: story.kg(200) });
    expect(story.purchase.demandClosed).toBe(true);
    expect(story.tries(ConfirmPurchase, {}).refusal).toBeUndefined();
  });
});
