import { daysAfter, systemActor } from '@jointly/kernel';
import { PostObligation } from '../../accounts';
import { openItems } from '../../accounts/state/balances';
import { isRefusalOfPerson } from '../../authority';
import { bills, delegateOf, etb, exporter, idIn, inspector, kg, memberId, SaleStory, treasurer } from '../../testing';
import { CloseSaleDeliveries, SendSaleLot } from './commands';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

/** Two members have delivered 100 kg each for an advance of 156, and their goods are sent as one lot. */
function sent() {
  const story = new SaleStory({ members: 3, terms: { advance: '0.6' } }).contracts(100, 100);
  const wrong = story.delivers(1, 100);
  const other = story.delivers(2, 100);
  return { story, wrong, other, lotId: story.sends(wrong, other) };
}

const listLots = ({ sale }: SaleStory) =>
  [...sale.lots.values()].map(({ grade, deliveries }) => [grade, ...deliveries.map(({ quantity }) => quantity.value)]);

describe('A corrected delivery to a joint sale', () => {
  it('changes its lot and its advance, also after the advance was paid and deliveries were closed', () => {
    const { story, wrong } = sent();
    story.pay(first, 156_00, { direction: 'OUT' });
    story.does(CloseSaleDeliveries, {});
    story.delivers(1, 50, { corrects: wrong });
    expect([listLots(story), story.owes(first)]).toEqual([[['ordinary', '100', '50']], 78_00]);
  });

  it('makes the member owe more of a bill again if the advance that paid it off shrinks', () => {
    const story = new SaleStory({ terms: { advance: '0.6' } }).contracts(100);
    const bill = { party: { kind: 'MEMBER', id: first }, itemId: 'bill_1', amount: etb(200) } as const;
    story.does(PostObligation, { ...bill, action: { kind: 'dues', id: 'batch_1' } }, systemActor);
    story.delivers(1, 50, { corrects: story.delivers(1, 100) });
    expect(openItems(story.account(first)).map(({ itemId, open }) => [itemId, open])).toEqual([['bill_1', 122_00]]);
  });

  it('makes the member owe the sale the excess of an advance that was already paid out', () => {
    const { story, wrong } = sent();
    story.pay(first, 156_00, { direction: 'OUT' });
    story.delivers(1, 50, { corrects: wrong });
    expect(openItems(story.account(first))).toMatchObject([
      { kind: 'OBLIGATION', open: 78_00, action: { id: story.id }, dues: [{ dueAt: daysAfter(story.world.now, 30) }] },
    ]);
  });

  it('takes back all of an advance that was raised before, and opens the bill that it had settled', () => {
    const { story, wrong } = sent();
    bills(story, first, 35_00, 30, 'bill');
    story.delivers(1, 0, { corrects: story.delivers(1, 110, { corrects: wrong }) });
    expect(openItems(story.account(first))).toMatchObject([{ itemId: 'bill', open: 35_00 }]);
  });

  it('does not change the quantity in its lot if that was weighed a second time', () => {
    const { story, wrong, lotId } = sent();
    story.does(
      SendSaleLot,
      { lotId, reference: 'B', deliveries: [{ deliveryId: wrong, quantity: kg(49) }] },
      inspector,
    );
    story.delivers(1, 50, { corrects: wrong });
    expect(listLots(story)).toEqual([['ordinary', '49']]);
  });

  it('moves to a lot of its own if its grade changes, and leaves its lot if its quantity becomes zero', () => {
    const { story, wrong, other } = sent();
    story.delivers(1, 100, { corrects: wrong, grade: 'fermented' });
    expect(listLots(story).sort()).toEqual([
      ['fermented', '100'],
      ['ordinary', '100'],
    ]);
    story.delivers(2, 0, { corrects: other });
    expect([listLots(story), story.owes(first), story.owes(second)]).toEqual([[['fermented', '100']], -192_00, 0]);
  });

  it('goes to another member with its advance and its proceeds, once an officer has confirmed it', () => {
    const { story, wrong, lotId } = sent();
    story.judges(lotId, 200);
    story.buyerPays().ends().shares();
    const moved = story.weighs(3, 100, { corrects: wrong });
    expect(story.confirms(moved, delegateOf(third)).refusal?.code).toBe('OFFICER_NEEDED');
    story.confirms(moved, treasurer);
    story.shares();
    expect([first, second, third, exporter].map((id) => story.owes(id))).toEqual([0, -260_00, -260_00, 0]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('can’t be moved to another member by a person who acts for the member that it was recorded for', () => {
    const { story, wrong } = sent();
    story.grant(delegateOf(first), 'INSPECTOR');
    const weighing = story.weighs(3, 100, { corrects: wrong }).events.at(-1)?.data;
    const moved = { ...(weighing?.['said'] as object), evidence: weighing?.['evidence'] };
    expect(story.weighsBy(delegateOf(first), moved).refusal?.code).toBe('OWN_MATTER');
  });

  it('can’t have its move to another member confirmed by an officer who acts for that member', () => {
    const { story, wrong } = sent();
    story.grant(delegateOf(third), 'TREASURER');
    const { refusal } = story.confirms(story.weighs(3, 100, { corrects: wrong }), delegateOf(third));
    // Otherwise this person is asked to reject it, and sees the other member's figures.
    expect([refusal?.code, refusal && isRefusalOfPerson(refusal)]).toEqual(['OFFICER_NEEDED', true]);
  });

  it('needs an officer’s confirmation if it raises the quantity in a lot that the buyer has judged', () => {
    const { story, wrong, lotId } = sent();
    story.judges(lotId, 200);
    const raised = story.weighs(1, 300, { corrects: wrong });
    expect(story.confirms(raised, delegateOf(first)).refusal?.code).toBe('OFFICER_NEEDED');
    expect(story.confirms(raised, treasurer).refusal).toBeUndefined();
  });

  it('is refused if it changes the grade of a judged lot, or lowers the lot below what the buyer accepted', () => {
    const { story, wrong, lotId } = sent();
    story.judges(lotId, 200);
    expect(story.weighs(1, 50, { corrects: wrong }).refusal?.code).toBe('BELOW_ACCEPTED');
    expect(story.weighs(1, 100, { corrects: wrong, grade: 'fermented' }).refusal?.code).toBe('LOT_JUDGED');
    story.judges(lotId, 150);
    const corrected = idIn(story.confirms(story.weighs(1, 50, { corrects: wrong })), 'deliveryId');
    expect([story.sale.deliveries.get(corrected)?.quantity, story.owes(exporter)]).toEqual([kg(50), 390_00]);
  });
});

it('The waybill number of a lot can be changed after the buyer has judged it, and the buyer’s result stays', () => {
  const { story, wrong, other, lotId } = sent();
  story.judges(lotId, 200);
  const resent = (...ids: string[]) =>
    story.tries(SendSaleLot, { lotId, reference: '71', deliveries: ids.map((deliveryId) => ({ deliveryId })) });
  expect([resent(wrong).refusal?.code, resent(wrong, other).refusal]).toEqual(['LOT_JUDGED', undefined]);
  expect(story.sale.lots.get(lotId)).toMatchObject({
    reference: '71',
    sentBy: inspector,
    result: { accepted: kg(200) },
  });
});
