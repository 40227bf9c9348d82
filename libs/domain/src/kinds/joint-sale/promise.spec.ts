import { days, later, type PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../framework/streams';
import {
  cda,
  committee,
  coordinator,
  delegateAppointed,
  delegateOf,
  exporter,
  idIn,
  kg,
  memberId,
  paper,
  price,
  SaleStory,
  secondTreasurer,
  supplierId,
  testAssociation,
  treasurer,
  verifier,
} from '../../testing';
import {
  ApproveSaleContract,
  CancelJointSale,
  NoteGatePrices,
  PromiseToSell,
  RecordSaleCost,
  RejectSaleContract,
} from './commands';
import { findBindingPromises } from './rules';

const first = memberId(1);

describe('A promise to sell', () => {
  it('replaces the earlier promise, and an empty one withdraws it', () => {
    const story = new SaleStory();
    story.promises(1, 500);
    story.promises(1, 700);
    expect(story.sale.promises.get(first)).toEqual([{ grade: 'ordinary', quantity: kg(700) }]);
    story.does(PromiseToSell, { enterpriseId: first, promised: [] }, delegateOf(first));
    expect(story.sale.promises.size).toBe(0);
  });

  it('names existing grades, each once, in the unit and the currency of the sale', () => {
    const story = new SaleStory();
    const promised = (more: object) => story.promises(1, 1, more).refusal;
    expect(promised({ grade: 'washed' })).toMatchObject({ code: 'WRONG_GRADES', field: 'promised' });
    expect(promised({ quantity: { value: '1', unit: 't' } })).toMatchObject({ field: 'promised.0.quantity' });
    expect(promised({ leastPrice: { amount: '2', currency: 'XOF' } })?.code).toBe('WRONG_CURRENCY');
  });

  it('is not binding below its minimum price', () => {
    const story = new SaleStory();
    story.promises(2, 300, { leastPrice: price('2.61') });
    story.contracts(500);
    const contract = story.sale.contract!;
    expect([first, memberId(2)].map((id) => findBindingPromises(story.sale, contract, id).length)).toEqual([1, 0]);
  });

  it('can’t change while a contract waits for approval', () => {
    const story = new SaleStory();
    story.promises(1, 500);
    story.gate().offers();
    const contractId = idIn(story.proposes(), 'contractId');
    expect(story.promises(2, 100).refusal?.code).toBe('PROMISES_CLOSED');
    story.does(RejectSaleContract, { contractId, reason: 'Too little.' }, committee);
    expect(story.promises(2, 100).refusal).toBeUndefined();
  });

  it('appears in the sale’s published progress only rounded, and a day after three members have promised', () => {
    const story = new SaleStory();
    for (const member of [1, 2, 3]) story.promises(member, 3_600);
    expect([0.9, 0.1].map((count) => story.wait(count).sale.progress.told)).toEqual([0, 50]);
    expect(new SaleStory().wait(2).sale.progress.told).toBe(0);
  });

  it('waits for another person if it is recorded from a paper', () => {
    const story = new SaleStory();
    const promised = [{ grade: 'ordinary', quantity: kg(200) }];
    const recorded = story.does(PromiseToSell, { enterpriseId: first, promised, evidence: paper }, coordinator);
    expect(story.sale.promises.size).toBe(0);
    story.confirms(recorded);
    expect(story.sale.promises.size).toBe(1);
  });
});

describe('A buyer’s contract', () => {
  const proposed = (story = new SaleStory()) => {
    story.promises(1, 500);
    story.gate().offers();
    return { story, contractId: idIn(story.proposes(), 'contractId') };
  };

  it('takes effect only once a second authorised officer approves it', () => {
    const { story, contractId } = proposed();
    expect(story.sale.proposed!.estimatedValue).toEqual({ minor: 1_300_00, currency: 'ETB' });
    const approves = (actor = committee) => story.tries(ApproveSaleContract, { contractId }, actor).refusal?.code;
    expect([approves(coordinator), approves(cda), story.phase]).toEqual(['SAME_PERSON', 'NOT_PERMITTED', 'OPEN']);
    expect([approves(), story.phase]).toEqual([undefined, 'CONTRACTED']);
  });

  it('needs the traders’ price first, noted by a person who acts for no selling member', () => {
    const story = new SaleStory();
    story.promises(1, 500);
    story.offers();
    expect(story.proposes().refusal?.code).toBe('NO_GATE_PRICE');
    const note = { prices: [], notedAt: story.world.now, evidence: paper };
    expect(story.tries(NoteGatePrices, note, verifier).refusal?.code).toBe('WRONG_GRADES');
    story.grant(delegateOf(first), 'VERIFIER');
    expect(story.tries(NoteGatePrices, note, delegateOf(first)).refusal?.code).toBe('OWN_MATTER');
  });

  it('accepts traders’ prices from an officer who sells in the sale only if every possible verifier sells too', () => {
    const story = new SaleStory();
    const prices = ['ordinary', 'fermented'].map((grade) => ({ grade, unitPrice: price('2') }));
    const note = () => story.tries(NoteGatePrices, { prices, notedAt: story.world.now, evidence: paper }, verifier);
    const sells = (person: PersonId) => {
      story.world.tell(enterpriseStream(testAssociation, first), delegateAppointed(person, { enterpriseId: first }));
      story.does(PromiseToSell, { enterpriseId: first, promised: [{ grade: 'ordinary', quantity: kg(5) }] }, person);
    };
    sells(verifier);
    expect(note().refusal?.code).toBe('OWN_MATTER');
    for (const person of [coordinator, treasurer, secondTreasurer]) sells(person);
    expect(note().refusal).toBeUndefined();
  });

  it('is refused without a valid offer, or at a price below every member’s minimum', () => {
    const story = new SaleStory();
    story.gate();
    expect(story.proposes().refusal?.code).toBe('NOT_FOUND');
    story.offers();
    expect(story.proposes().refusal?.code).toBe('NOTHING_PROMISED');
    story.promises(1, 500, { leastPrice: price('3') });
    expect(story.proposes().refusal?.code).toBe('NOTHING_PROMISED');
    story.offers('3');
    expect(story.wait(10).proposes().refusal?.code).toBe('OFFER_EXPIRED');
    story.offers('3', '3', { deliveryDueAt: later(story.world.now, days(1)) });
    expect(story.wait(1).proposes().refusal?.code).toBe('OFFER_EXPIRED');
    expect(story.offers('3', '3', { deliveryDueAt: story.world.now }).refusal?.code).toBe('DEADLINE_PASSED');
    expect(story.offers('3', '3', { buyerId: 'supplier_nobody' }).refusal).toMatchObject({ field: 'buyerId' });
    story.offers('3', '3', { prices: [] });
    expect(story.sale.offers.size).toBe(0);
  });

  it('can be replaced by another one with a later deadline', () => {
    const story = new SaleStory().contracts(500).wait(29);
    story.offers('2.4', '3', { deliveryDueAt: later(story.world.now, days(30)) });
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    expect(story.wait(2).sale).toMatchObject({ ended: false, contract: { prices: [{ unitPrice: price('2.4') }, {}] } });
  });
});

it('A sale takes at most 500 members, who can all still change their promises', () => {
  const story = new SaleStory();
  const consent = { how: 'DELEGATE', mandateId: 'mandate_1' } as const;
  const promised = [{ grade: 'ordinary', quantity: kg(1) }];
  const others = Array.from({ length: 499 }, (_, place) => ({
    type: 'SalePromised',
    data: { saleId: story.id, enterpriseId: memberId(place + 10), promised, consent },
  }));
  story.world.tell(story.stream, ...others);
  expect(story.promises(1, 500).refusal).toBeUndefined();
  expect(story.promises(2, 500).refusal).toMatchObject({ code: 'SALE_FULL', values: { most: 500 } });
  expect(story.promises(1, 400).refusal).toBeUndefined();
});

describe('Cancelling a joint sale', () => {
  it('releases all promises, and its costs are the association’s loss', () => {
    const story = new SaleStory().contracts(500);
    const cost = { what: 'Samples', amount: { minor: 40_00, currency: 'ETB' }, borneBy: 'ALL' as const, supplierId };
    story.does(RecordSaleCost, cost, treasurer);
    story.does(CancelJointSale, { reason: 'No harvest at all.' });
    expect([story.phase, story.balance('loss'), story.owes(exporter)]).toEqual(['CANCELLED', 40_00, -40_00]);
    expect(story.facts('committed').at(-1)).toMatchObject({ enterprise: first, binding: false });
    expect(story.facts('saving').findLast(({ stage }) => stage === 'ESTIMATED')?.quantity.value).toBe('0');
    expect(story.promises(2, 100).refusal?.code).toBe('SALE_CANCELLED');
  });

  it('is refused once goods were handed over', () => {
    const story = new SaleStory().contracts(500);
    const corrects = story.delivers(1, 100);
    const cancelled = () => story.tries(CancelJointSale, { reason: 'War.' }).refusal?.code;
    expect(cancelled()).toBe('HANDED_OVER');
    story.delivers(1, 0, { corrects });
    expect(cancelled()).toBeUndefined();
  });

  it('turns a member’s advance into an ordinary debt', () => {
    const story = new SaleStory().contracts(500);
    const advanceFor = { kind: 'jointSale', id: story.id } as const;
    story.pay(first, 100_00, { direction: 'OUT', advanceFor });
    const corrects = story.delivers(1, 100);
    story.delivers(1, 0, { corrects });
    const isBound = () => story.account(first).items.some(({ bound }) => bound === true);
    expect(isBound()).toBe(true);
    story.does(CancelJointSale, { reason: 'War.' });
    expect([isBound(), story.owes(first)]).toEqual([false, 100_00]);
  });
});
