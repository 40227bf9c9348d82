import type { PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../framework/streams';
import {
  committee,
  coordinator,
  delegateOf,
  etb,
  exporter,
  idIn,
  inspector,
  kg,
  memberId,
  paper,
  price,
  SaleStory,
  testAssociation,
  treasurer,
} from '../../testing';
import { ApproveSaleContract, ExcuseSalePromise, SendSaleLot } from './commands';

const first = memberId(1);
const second = memberId(2);

describe('A member’s delivery to a joint sale', () => {
  it('counts once the member, or another person with a role, has confirmed what was weighed', () => {
    const story = new SaleStory({ terms: { advance: '0.6' } }).contracts(500);
    const weighed = story.weighs(1, 480);
    expect([story.phase, story.confirms(weighed, inspector).refusal?.code]).toEqual(['CONTRACTED', 'SAME_PERSON']);
    expect(story.confirms(weighed, delegateOf(second)).refusal?.code).toBe('NOT_PERMITTED');
    story.confirms(weighed, delegateOf(first));
    expect([story.phase, story.owes(first)]).toEqual(['COLLECTING', -748_80]);
  });

  it('is refused without a weighing slip, or if the person who weighed it acts for the member', () => {
    const story = new SaleStory().contracts(500);
    const delivery = { enterpriseId: first, grade: 'ordinary', quantity: kg(900), weighedAt: story.world.now };
    const weighs = (actor: PersonId, more = {}) => story.weighsBy(actor, { ...delivery, ...more }).refusal?.code;
    expect([weighs(inspector), weighs(treasurer)]).toEqual(['EVIDENCE_NEEDED', 'NOT_PERMITTED']);
    story.grant(delegateOf(first), 'INSPECTOR');
    expect(weighs(delegateOf(first), { evidence: paper })).toBe('OWN_MATTER');
  });

  it('can be recorded again if the weight was wrong, together with the advance', () => {
    const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(500);
    const corrects = story.delivers(1, 400);
    const again = story.delivers(1, 40, { corrects });
    expect([story.sale.deliveries.size, story.owes(first)]).toEqual([1, -52_00]);
    expect(story.weighs(2, 0, { corrects: again }).refusal?.code).toBe('NOT_FOUND');
    story.delivers(1, 0, { corrects: again });
    expect([story.sale.deliveries.size, story.owes(first)]).toEqual([0, 0]);
  });

  it('keeps its plots when its weight is corrected', () => {
    const story = new SaleStory().contracts(100);
    const corrects = story.delivers(1, 100, { plots: ['North'] });
    const corrected = story.delivers(1, 90, { corrects });
    expect(story.sale.deliveries.get(corrected)!.plots).toEqual(['North']);
  });

  it('is accepted from a former member only if it had promised to deliver', () => {
    const story = new SaleStory().contracts(500);
    for (const enterpriseId of [first, second]) {
      const ended = { type: 'MembershipEnded', data: { enterpriseId, reason: 'Moved away.' } };
      story.world.tell(enterpriseStream(testAssociation, enterpriseId), ended);
    }
    const corrects = story.delivers(1, 400);
    story.delivers(1, 300, { corrects });
    expect(story.sale.deliveries.first()).toMatchObject({ enterpriseId: first, quantity: kg(300) });
    expect(story.weighs(2, 10).refusal?.code).toBe('NOT_A_MEMBER');
  });

  it('can be removed if a later buyer does not take its grade', () => {
    const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(500);
    const corrects = story.delivers(1, 400, { grade: 'fermented' });
    story.offers('3', '3', { prices: [{ grade: 'ordinary', unitPrice: price('3') }] });
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    expect(story.weighs(1, 300, { grade: 'fermented', corrects }).refusal?.code).toBe('WRONG_GRADES');
    story.delivers(1, 0, { grade: 'fermented', corrects });
    expect([story.sale.deliveries.size, story.owes(first)]).toEqual([0, 0]);
  });

  it('must have a grade that the buyer takes, and a time after the contract and not in the future', () => {
    const story = new SaleStory();
    expect(story.weighs(1, 10).refusal?.code).toBe('NOT_CONTRACTED');
    story.contracts(500);
    expect(story.weighs(1, 10, { grade: 'washed' }).refusal?.code).toBe('WRONG_GRADES');
    expect(story.weighs(1, 10, { weighedAt: '2027-01-01T00:00:00.000Z' }).refusal?.code).toBe('OCCURRED_IN_THE_FUTURE');
    expect(story.weighs(1, 0).refusal?.code).toBe('QUANTITY_NOT_POSITIVE');
    expect(story.weighs(1, 10, { plots: ['13.91, -84.53'] }).refusal?.code).toBe('INVALID_INPUT');
  });
});

describe('A lot that is sent to the buyer', () => {
  const two = (terms = {}) => {
    const story = new SaleStory({ terms }).contracts(100, 100);
    return { story, deliveries: [story.delivers(1, 100, { plots: ['B7'] }), story.delivers(2, 100)] as const };
  };

  it('records its deliveries and plots, each once', () => {
    const { story, deliveries } = two();
    const lotId = story.sends(...deliveries);
    const [one] = story.sale.lots.get(lotId)!.deliveries;
    expect(story.sale.deliveries.get(one!.deliveryId)).toMatchObject({ enterpriseId: first, plots: ['B7'] });
    const sends = (deliveryId: string, more = {}) =>
      story.tries(SendSaleLot, { reference: 'B', deliveries: [{ deliveryId }], ...more }, inspector).refusal;
    expect(sends(deliveries[0])).toMatchObject({ code: 'IN_A_LOT', field: 'deliveries.0' });
    expect(sends(deliveries[1], { lotId })).toBeUndefined();
    expect(sends(deliveries[0])).toBeUndefined();
    expect(sends('delivery_nowhere')?.code).toBe('NOT_FOUND');
  });

  it('is refused if it mixes deliveries of different grades', () => {
    const { story, deliveries } = two();
    const fermented = { deliveryId: story.delivers(1, 50, { grade: 'fermented' }) };
    const mixed = { reference: 'B', deliveries: [{ deliveryId: deliveries[0] }, fermented] };
    expect(story.tries(SendSaleLot, mixed, inspector).refusal).toMatchObject({ code: 'WRONG_GRADES' });
    const lotId = story.sends(...deliveries);
    story.does(SendSaleLot, { lotId, reference: 'B', deliveries: [] }, inspector);
    expect(story.sale.lots.size).toBe(0);
    expect(story.tries(SendSaleLot, { reference: 'B', deliveries: [] }, inspector).refusal?.code).toBe('NOT_FOUND');
  });

  it('is billed to the buyer by the accepted quantity, and billed anew when that is corrected', () => {
    const { story, deliveries } = two();
    const lotId = story.sends(...deliveries);
    const judged = (...judgement: [number | null, object?]) => story.judges(lotId, ...judgement).refusal?.code;
    expect(judged(201)).toBe('MORE_THAN_DELIVERED');
    expect(judged(100, { deduction: etb(261) })).toBe('ABOVE_WORTH');
    expect([judged(200, { deduction: etb(20) }), story.owes(exporter)]).toEqual([undefined, 500_00]);
    expect(story.tries(SendSaleLot, { lotId, reference: 'B', deliveries: [] }, inspector).refusal?.code).toBe(
      'LOT_JUDGED',
    );
    expect([judged(150), story.owes(exporter)]).toEqual([undefined, 390_00]);
    expect([judged(null), story.owes(exporter)]).toEqual([undefined, 0]);
    expect(story.sale.lots.get(lotId)).not.toHaveProperty('result');
    story.offers('3');
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    expect([judged(200), story.owes(exporter)]).toEqual([undefined, 600_00]);
  });

  it('can’t have the buyer’s result recorded by the person who sent it', () => {
    const { story, deliveries } = two();
    const inLot = deliveries.map((deliveryId) => ({ deliveryId }));
    const sent = story.does(SendSaleLot, { reference: 'B', deliveries: inLot }, coordinator);
    expect(story.judges(sent.events[0]!.data['lotId'] as string, 200).refusal?.code).toBe('SAME_PERSON');
  });
});

describe('A harvest that was lost', () => {
  it('no longer counts as a broken promise once two uninvolved officers excuse it', () => {
    const story = new SaleStory().contracts(100, 100).ends();
    const outcome = () =>
      story.facts('obligationDischarged').findLast(({ enterprise }) => enterprise === first)?.outcome;
    const excuses = (isExcused: boolean) => {
      const excuse = { enterpriseId: first, cause: 'WEATHER' as const, isExcused, evidence: paper };
      return story.does(ExcuseSalePromise, excuse, coordinator);
    };
    expect(outcome()).toBe('0');
    const judgement = excuses(true);
    const confirm = (actor = committee) => story.confirms(judgement, actor).refusal?.code;
    expect([confirm(coordinator), confirm(delegateOf(first)), outcome()]).toEqual(['SAME_PERSON', 'OWN_MATTER', '0']);
    expect([confirm(), outcome()]).toEqual([undefined, 'NEUTRAL']);
    story.confirms(excuses(false));
    expect(outcome()).toBe('0');
  });
});
