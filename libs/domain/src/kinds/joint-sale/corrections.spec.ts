import { days, later } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import {
  committee,
  delegateOf,
  etb,
  exporter,
  idIn,
  kg,
  memberId,
  paper,
  price,
  SaleStory,
  treasurer,
  verifier,
} from '../../testing';
import {
  ApproveSaleContract,
  CorrectSalePromise,
  NoteGatePrices,
  PromiseToSell,
  RecordSaleCost,
  RecordSaleOffer,
} from './commands';

const first = memberId(1);

const contractedGain = (story: SaleStory) =>
  story.facts('saving').findLast(({ enterprise, stage }) => enterprise === first && stage === 'CONTRACTED');

describe('A promise under a contract', () => {
  const corrects = (story: SaleStory, ...weights: number[]) => {
    const promised = weights.map((weight) => ({ grade: 'ordinary', quantity: kg(weight) }));
    return story.does(CorrectSalePromise, { enterpriseId: first, promised, evidence: paper });
  };
  const outcome = (story: SaleStory) =>
    story.facts('obligationDischarged').findLast(({ enterprise }) => enterprise === first)?.outcome;

  it('counts as kept once two officers have corrected it to the delivered quantity', () => {
    const story = new SaleStory().contracts(400);
    story.delivers(1, 40);
    const correction = corrects(story.ends(), 40);
    expect(story.confirms(correction, delegateOf(first)).refusal?.code).toBe('OWN_MATTER');
    story.confirms(correction);
    expect([outcome(story), contractedGain(story)?.jointCost]).toEqual(['1', etb(104)]);
  });

  it('that was never entered can be added by two officers, and counts as kept by its delivery', () => {
    const story = new SaleStory();
    story.promises(2, 100);
    story.contracts().delivers(1, 40);
    story.confirms(corrects(story.ends(), 40));
    expect([outcome(story), contractedGain(story)?.jointCost]).toEqual(['1', etb(104)]);
  });

  it('leaves no commitment and no expected gain if it is removed', () => {
    const story = new SaleStory().contracts(400, 100).ends();
    story.confirms(corrects(story));
    expect([outcome(story), contractedGain(story)?.jointCost]).toEqual(['NEUTRAL', etb(0)]);
    expect(story.facts('committed').findLast(({ enterprise }) => enterprise === first)?.binding).toBe(false);
  });
});

it('Confirming a member’s paper form that promises no goods to a sale records no promise', () => {
  const story = new SaleStory();
  story.confirms(story.does(PromiseToSell, { enterpriseId: first, promised: [], evidence: paper }));
  expect([story.sale.words.size, story.sale.promises.size]).toEqual([0, 0]);
});

describe('A buyer’s corrected offer', () => {
  it('replaces a proposed contract that still waits for approval', () => {
    const story = new SaleStory().gate();
    story.promises(1, 100);
    story.offers('26');
    const wrongId = idIn(story.proposes(), 'contractId');
    const contractId = idIn(story.offers('2.6', '3.2', { corrects: exporter }), 'contractId');
    expect(story.tries(ApproveSaleContract, { contractId: wrongId }, committee).refusal?.code).toBe('NOT_FOUND');
    story.does(ApproveSaleContract, { contractId }, committee);
    expect(contractedGain(story)?.jointCost).toEqual(etb(260));
  });

  it('changes an approved contract only once another person approves', () => {
    const story = new SaleStory().contracts(100);
    story.offers('2.6', '3.2', { corrects: exporter });
    expect(story.sale.proposed).toBeUndefined();
    story.offers('2.9', '3.2', { corrects: exporter });
    expect([story.sale.contract?.prices[0]?.unitPrice, story.sale.proposed?.estimatedValue]).toEqual([
      price('2.6'),
      etb(290),
    ]);
  });
});

describe('A sale’s contract whose last day for deliveries has passed', () => {
  function corrects(story: SaleStory, unitPrice: string) {
    const { buyerId, deliveryDueAt, expiresAt } = getOrThrow(story.sale.offers, exporter);
    const prices = [{ grade: 'ordinary', unitPrice: price(unitPrice) }];
    const offer = { buyerId, deliveryDueAt, expiresAt, prices, corrects: buyerId, evidence: paper };
    return story.tries(RecordSaleOffer, offer);
  }

  it('can have its price corrected by two people, and deliveries stay closed', () => {
    const story = new SaleStory().contracts(100).ends();
    const contractId = idIn(corrects(story, '2.9'), 'contractId');
    expect(story.sale.contract?.prices[0]?.unitPrice).toEqual(price('2.6'));
    story.does(ApproveSaleContract, { contractId }, committee);
    expect([story.sale.contract?.prices[0]?.unitPrice, story.sale.ended]).toEqual([price('2.9'), true]);
  });

  it('can’t be corrected to a price that reaches another member’s minimum, unless the last day is moved too', () => {
    const story = new SaleStory().gate();
    story.promises(1, 100);
    story.promises(2, 100, { leastPrice: price('2.8') });
    story.offers('2.6');
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    expect(corrects(story.ends(), '2.9').refusal?.code).toBe('DEADLINE_PASSED');
  });
});

describe('Corrected gate prices (what traders pay members who sell alone)', () => {
  const corrects = (story: SaleStory) => {
    const prices = ['ordinary', 'fermented'].map((grade) => ({ grade, unitPrice: price('2') }));
    const dates = { wrongNotedAt: story.world.now, notedAt: later(story.world.now, -days(1)) };
    story.does(NoteGatePrices, { prices, ...dates, evidence: paper }, verifier);
    return story.sale.gatePrices.map(({ isCorrectedAfterOffer }) => isCorrectedAfterOffer);
  };

  it('are not marked as a late correction if no buyer has made an offer yet', () => {
    expect(corrects(new SaleStory().gate())).toEqual([undefined]);
  });

  it('are marked as a late correction if a buyer has already made an offer', () => {
    const story = new SaleStory().contracts(100);
    expect([corrects(story), contractedGain(story)?.baselineCost]).toEqual([[true], etb(200)]);
  });
});

it('Correcting a cost of a sale can change the creditor to whom it is owed', () => {
  const story = new SaleStory().contracts(100);
  const cost = { what: 'Transport', borneBy: 'ALL' as const };
  const records = (more: object) =>
    idIn(story.does(RecordSaleCost, { ...cost, amount: etb(50), ...more }, treasurer), 'costId');
  const costId = records({ supplierId: exporter });
  expect(records({ corrects: costId, supplierId: exporter, amount: etb(5) })).toBe(costId);
  expect(story.owes(exporter)).toBe(-5_00);
  records({ corrects: costId });
  expect([story.owes(exporter), [...story.sale.costs.values()].map(({ amount }) => amount)]).toEqual([0, [etb(50)]]);
});
