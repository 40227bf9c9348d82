import { associationStream } from '../../../framework/streams';
import {
  coordinator,
  delegateOf,
  etb,
  exporter,
  idIn,
  kg,
  memberId,
  officers,
  paper,
  testAssociation,
  treasurer,
} from '../../../testing';
import { RecordSaleCost } from '..';
import { KnownBuyerStory } from '../known-buyer.fixture';
import { describeSheet } from './effects';
import { describeCorrectedWeight } from '../corrected-weight';

let story: KnownBuyerStory;
beforeEach(() => {
  story = new KnownBuyerStory({ knownBuyer: {}, rules: { costLimit: etb(50) } }).contracted();
});

const lorry = { what: 'Lorry', amount: etb(60) };
const sacks = { what: 'Sacks', amount: etb(30), borneBy: 'ALL' } as const;

describe('If the only two officers both sell', () => {
  beforeEach(() => {
    story.actsFor(1, coordinator).actsFor(2, treasurer).sells();
    for (const [personId, role] of officers.filter(([person]) => ![coordinator, treasurer].includes(person)))
      story.world.tell(associationStream(testAssociation), { type: 'RoleRevoked', data: { personId, role } });
  });

  function raiseWeight(member: number, recorder: typeof coordinator) {
    const enterpriseId = memberId(member);
    const corrects = story.sale.deliveries.findKey((delivery) => delivery.enterpriseId === enterpriseId);
    const goods = { grade: 'ordinary', quantity: kg(200), weighedAt: story.world.now, evidence: paper };
    return story.weighsBy(recorder, { enterpriseId, corrects, ...goods });
  }
  const confirmFor = (member: number, person = delegateOf(memberId(member))) =>
    story.decides('WORD', person, { memberId: memberId(member) }).refusal?.code;

  it.each([
    [1, coordinator, treasurer],
    [2, treasurer, coordinator],
  ])('another member’s delegate confirms a higher weight of officer %i', (member, owner, colleague) => {
    expect(raiseWeight(member, owner).refusal?.code).toBe('OWN_MATTER');
    raiseWeight(member, colleague);
    expect([confirmFor(member, owner), confirmFor(member)]).toEqual(['OFFICER_NEEDED', 'OFFICER_NEEDED']);
    expect(confirmFor(3)).toBeUndefined();
    expect(story.credits[member - 1]).toBe(390);
  });

  it('the approver sees what a higher weight takes from the others', () => {
    const enterpriseId = memberId(1);
    const corrects = story.sale.deliveries.findKey((delivery) => delivery.enterpriseId === enterpriseId)!;
    expect(
      describeCorrectedWeight(story.sale, { enterpriseId, corrects, grade: 'ordinary', quantity: kg(200) }),
    ).toEqual({
      shareChange: etb(130),
      otherSharesChange: etb(-130),
      grounds: ['ACCEPTED_WEIGHT_STAYS', 'SHARES_CHANGE'],
    });
  });

  it('no delegate confirms a higher weight of any other member', () => {
    raiseWeight(3, coordinator);
    expect([confirmFor(3), confirmFor(4)]).toEqual(['OFFICER_NEEDED', 'NOT_PERMITTED']);
  });
});

describe('The proceeds of a sale to a known buyer', () => {
  it('wait for another officer if one person has removed a large cost that two had approved', () => {
    story.sheet({ 1: 100, 2: 100, 3: 100 }, { costs: [lorry] });
    const costId = story.accepts(300).events.find(({ type }) => type === 'SaleCostRecorded')!.data['costId'] as string;
    story.does(RecordSaleCost, { ...lorry, costId, amount: etb(0), borneBy: 'ALL' });
    expect(story.buyerPays().credits[0]).toBe(0);
    story.shares();
    expect(story.credits[0]).toBe(260);
  });

  it('leave members a bill for a cost after the payouts, until that cost is withdrawn', () => {
    story.sells();
    for (const member of [1, 2, 3]) story.pay(memberId(member), 260_00, { direction: 'OUT' });
    const costId = idIn(story.does(RecordSaleCost, sacks), 'costId');
    expect([story.phase, story.credits]).toEqual(['PAID', [-10, -10, -10, 0, 0]]);
    story.does(RecordSaleCost, { ...sacks, costId, amount: etb(0) });
    expect([story.phase, story.openOn(memberId(1))]).toEqual(['CLOSED', {}]);
  });

  it('are taken back with the buyer’s payment, except for what was paid out', () => {
    const paymentId = story
      .sells()
      .account(exporter)
      .items.findKey(({ kind }) => kind === 'PAYMENT')!;
    story.pay(memberId(1), 260_00, { direction: 'OUT' });
    story.pay(memberId(2), 60_00, { direction: 'OUT' });
    story.reverse(exporter, paymentId);
    expect([1, 2, 3].map((member) => story.openOn(memberId(member)))).toEqual([{}, {}, {}]);
    expect(story.buyerPays().credits).toEqual([0, 200, 260, 0, 0]);
  });

  it('are credited only once if the buyer’s payment is reversed and made again', () => {
    const readIncome = () => story.facts('saving').findLast(({ stage }) => stage === 'REALISED')?.jointCost;
    const paymentId = story
      .sells()
      .account(exporter)
      .items.findKey(({ kind }) => kind === 'PAYMENT')!;
    story.reverse(exporter, paymentId);
    story.does(RecordSaleCost, sacks);
    expect([story.phase, readIncome()]).toEqual(['DELIVERED', etb(0)]);
    expect(story.buyerPays().credits).toEqual([250, 250, 250, 0, 0]);
    expect(readIncome()).toEqual(etb(250));
  });
});

it('The approver of a sheet is warned of weights and costs that are recorded already', () => {
  const listWarnings = (weight: number, amount: number) => {
    const deliveries = [{ enterpriseId: memberId(1), grade: 'ordinary', quantity: kg(weight) }];
    const costs = [{ what: 'Truck', amount: etb(amount) }];
    return describeSheet({ deliveries, costs, weighedAt: story.world.now, isLast: false }, story.sale).grounds;
  };
  story.sheet({ 1: 50 }, { costs: [lorry], isLast: false });
  story.accepts(50);
  expect(listWarnings(50, 60)).toEqual(['WEIGHT_REPEATED', 'COST_REPEATED']);
  expect(listWarnings(40, 70)).toEqual([]);
  story.wait(1);
  expect(listWarnings(50, 70)).toEqual([]);
});
