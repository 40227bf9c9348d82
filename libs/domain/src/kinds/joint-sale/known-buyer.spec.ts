import { compact } from 'es-toolkit';
import { daysAfter, daysBefore, neutral } from '@jointly/kernel';
import { withOwnFirmRule } from '../../catalogue/own-firm/rule';
import {
  committee,
  coordinator,
  delegateOf,
  kg,
  memberId,
  morning,
  officers,
  paper,
  SaleStory,
  secondTreasurer,
  treasurer,
  verifier,
} from '../../testing';
import { CorrectSaleTerms, judgeGainProof, listSaleSteps, PromiseToSell, RecordSaleLotResult } from '.';
import { KnownBuyerStory } from './known-buyer.fixture';

const allOfficers = officers.map(([person]) => person);
const asDelegate = (member: number) => [delegateOf(memberId(member)), { memberId: memberId(member) }] as const;

/** The proof, and the class of the latest realised gain. */
const readProof = (story: SaleStory) => [
  judgeGainProof(story.sale),
  story.facts('saving').findLast(({ stage }) => stage === 'REALISED')?.class,
];

describe('The deadline for promises', () => {
  it('proposes the contract in the name of the coordinator, who therefore can’t approve it', () => {
    const story = new KnownBuyerStory().wait(5);
    expect(story.sale.proposed?.estimatedValue.minor).toBe(78_000);
    expect(story.decides('AWARD', coordinator).refusal?.code).toBe('SAME_PERSON');
  });

  it('waits for a promise on paper', () => {
    const story = new KnownBuyerStory();
    const promised = [{ grade: 'ordinary', quantity: kg(100) }];
    const recorded = story.does(PromiseToSell, { enterpriseId: memberId(4), promised, evidence: paper });
    story.wait(6).confirms(recorded);
    expect(story.wait(0).sale.proposed?.estimatedValue.minor).toBe(104_000);
  });

  it('can be moved if nobody has promised anything', () => {
    const story = new SaleStory({ knownBuyer: {} }).wait(5);
    expect(compact(listSaleSteps(story.sale, story.world.now))).toEqual(['correctSaleTerms']);
    const { target, priceAlone, grades } = story.sale.terms;
    const terms = { target, priceAlone, unitDecimals: 3, grades: grades.map((name) => ({ name, formerName: name })) };
    const moveBy = (days: number) =>
      story.tries(CorrectSaleTerms, { ...terms, promisesDueAt: daysAfter(story.world.now, days) });
    expect(moveBy(25).refusal?.code).toBe('PROMISES_END_TOO_LATE');
    moveBy(2);
    story.promises(1, 10);
    expect(story.wait(2).sale.proposed?.estimatedValue.minor).toBe(2600);
  });
});

describe('If an officer who sells confirms the buyer’s payment, the proceeds', () => {
  function sell(weights: Record<number, number>) {
    const story = new KnownBuyerStory().actsFor(1, secondTreasurer).contracted();
    story.sheet(weights);
    story.accepts(100);
    return story.buyerPays();
  }

  it('wait for another officer if only her firm gains', () => {
    const story = sell({ 1: 100, 2: 0, 3: 0 });
    expect(story.credits).toEqual([0, 0, 0, 0, 0]);
    expect(listSaleSteps(story.sale, story.world.now)).toContain('shareSaleProceeds');
    story.shares();
    expect(story.credits).toEqual([260, 0, 0, 0, 0]);
  });

  it('don’t rise by her word alone if the buyer has credit', () => {
    const story = sell({ 1: 100, 2: 100, 3: 0 }).buyerPays(26_000);
    const [lotId = ''] = story.sale.lots.keys();
    story.does(RecordSaleLotResult, { lotId, accepted: kg(200), evidence: paper }, secondTreasurer);
    expect(story.credits).toEqual([130, 130, 0, 0, 0]);
    story.decides('CHANGE', treasurer);
    expect(story.credits).toEqual([260, 260, 0, 0, 0]);
  });

  it('wait in that case by the rules of version 0.6 too, so that an audit reports a breach as a fault', () => {
    const { world, sale, named } = sell({ 1: 100, 2: 100, 3: 0 }).buyerPays(26_000);
    const [lotId] = sale.lots.keys();
    const definition = withOwnFirmRule(RecordSaleLotResult);
    const command = world.command(definition, { ...named, lotId, accepted: kg(200), evidence: paper }, secondTreasurer);
    const { events } = world.decide(definition, { ...command, formerRules: 6 });
    expect(events).toMatchObject([{ type: 'ChangeProposed', data: { ownFirmId: memberId(1) } }]);
  });

  it('are shared at once if another member gains too, or gains alone', () => {
    expect(sell({ 1: 50, 2: 50, 3: 0 }).credits).toEqual([130, 130, 0, 0, 0]);
    expect(sell({ 1: 0, 2: 100, 3: 0 }).credits).toEqual([0, 260, 0, 0, 0]);
  });
});

describe('The gain of a sale to a known buyer', () => {
  it('is hard and verified if the approver sells nothing', () => {
    const story = new KnownBuyerStory().contracted().sells();
    expect(story.facts('saving').at(-1)).toMatchObject({ stage: 'VERIFIED', class: 'HARD' });
  });

  it.each([{ evidence: paper }, { comparedAt: daysBefore(morning, 32) }])(
    'is soft without a recent paper of its own (%#)',
    (knownBuyer) => {
      expect(readProof(new KnownBuyerStory({ knownBuyer }).contracted().sells())).toEqual(['LACKS_PAPERS', 'SOFT']);
    },
  );

  it('is soft if all officers sell, until a delegate who sells nothing checks the prices', () => {
    const story = new KnownBuyerStory()
      .actsFor(1, coordinator)
      .actsFor(2, ...allOfficers.filter((person) => person !== coordinator));
    expect(readProof(story.contracted().sells())).toEqual(['UNCHECKED', 'SOFT']);
    expect(story.decides('GAIN', verifier).refusal?.code).toBe('OWN_MATTER');
    expect(story.decides('GAIN', ...asDelegate(3)).refusal?.code).toBe('OWN_MATTER');
    story.decides('GAIN', ...asDelegate(4));
    expect(readProof(story)).toEqual(['PROVEN', 'HARD']);
  });

  it('is soft if the approver’s firm delivers after all', () => {
    const story = new KnownBuyerStory().actsFor(4, committee).contracted();
    story.sheet({ 1: 100, 4: 100 });
    story.accepts(200);
    expect(readProof(story.buyerPays())).toEqual(['UNCHECKED', 'SOFT']);
    story.decides('GAIN', verifier);
    expect(readProof(story)).toEqual(['PROVEN', 'HARD']);
  });

  it('takes corrected traders’ prices once another person has checked them', () => {
    const story = new KnownBuyerStory().contracted().sells().gate('1', '2', morning);
    expect(readProof(story)).toEqual(['UNCHECKED', 'SOFT']);
    expect(story.decides('GAIN', verifier).refusal?.code).toBe('SAME_PERSON');
    story.decides('GAIN', treasurer);
    expect(story.facts('saving').at(-1)).toMatchObject({ class: 'HARD', baselineCost: { minor: 10_000 } });
  });

  it('has its contract approved by an officer who sells nothing, if there is one', () => {
    const story = new KnownBuyerStory().actsFor(1, committee).wait(5);
    story.grant(verifier, 'AWARD_COMMITTEE');
    expect(story.decides('AWARD', committee).refusal?.code).toBe('OWN_MATTER');
  });
});

describe('The gain of a sale with offers', () => {
  it('is soft if a seller noted the traders’ prices, until a person who sells nothing verifies it', () => {
    const story = new KnownBuyerStory({}).actsFor(1, verifier).contracts().sells();
    story.shares();
    expect(readProof(story)).toEqual(['UNCHECKED', 'SOFT']);
    expect(story.decides('GAIN', verifier).refusal?.code).toBe('OWN_MATTER');
    story.decides('GAIN', ...asDelegate(4));
    expect(readProof(story)).toEqual(['PROVEN', 'HARD']);
  });

  it('is soft once a verifier has rejected it', () => {
    const story = new KnownBuyerStory({}).contracts().sells();
    story.shares();
    expect(readProof(story)).toEqual(['PROVEN', 'HARD']);
    story.decides('GAIN', verifier, {}, 'reject');
    expect(readProof(story)).toEqual(['REJECTED', 'SOFT']);
  });
});

it('Prices can be approved after the last day for deliveries, and late goods then count against nobody', () => {
  const story = new KnownBuyerStory().wait(60);
  expect(story.decides('AWARD', committee).refusal).toBeUndefined();
  expect(story.wait(0).sells().credits).toEqual([260, 260, 260, 0, 0]);
  const outcomes = story.facts('obligationDischarged').map(({ outcome }) => outcome);
  expect(outcomes.slice(-3)).toEqual([neutral, neutral, neutral]);
});
