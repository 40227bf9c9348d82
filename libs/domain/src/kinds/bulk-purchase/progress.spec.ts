import { Decimal, type EventId } from '@jointly/kernel';
import { calculateProgressStep } from '../../parts/progress';
import { enterpriseStream } from '../../framework/streams';
import {
  coordinator,
  delegateAppointed,
  delegateOf,
  memberId,
  paper,
  PurchaseStory,
  testAssociation,
} from '../../testing';
import { ChangeTerms, RegisterDemand } from './commands';

/** What everybody is told after so many days more. */
function toldAfter(days: number, story: PurchaseStory): number {
  story.wait(days).world.tick(story.stream);
  return story.purchase.progress.told;
}

const five = () => new PurchaseStory({ members: 5 }).invite();

/** The 600 kg of three firms are twice the threshold. */
const threeDemand = (story = five()) => story.demand(['200', '200', '250']);

describe('The published progress of a purchase towards its minimum quantity', () => {
  it('first appears a day after three firms have taken part, and not before', () => {
    const story = threeDemand();
    expect([toldAfter(0.9, story), toldAfter(0.1, story)]).toEqual([0, 200]);
  });

  it('is not published for two firms, however often they act', () => {
    const story = five().demand(['200', '250']);
    const revised = { enterpriseId: memberId(1), quantity: story.kg(900), termsVersion: 1 };
    for (let day = 0; day < 5; day++) story.wait(1).does(RegisterDemand, revised, delegateOf(memberId(1)));
    expect(toldAfter(1, story)).toBe(0);
  });

  it('stays unchanged if only one firm changes its demand, and is updated once three firms have acted', () => {
    const story = threeDemand();
    expect(toldAfter(1, story)).toBe(200);
    const revised = { enterpriseId: memberId(1), quantity: story.kg(5000), termsVersion: 1 };
    story.does(RegisterDemand, revised, delegateOf(memberId(1)));
    expect(toldAfter(5, story)).toBe(200);
    for (const other of [4, 5]) story.demandOf(memberId(other), '1');
    expect(toldAfter(1, story)).toBe(800);
  });

  it('is not updated if one delegate enters the demands of three firms', () => {
    const story = five();
    for (const member of story.members.slice(0, 3)) {
      story.world.tell(
        enterpriseStream(testAssociation, member),
        delegateAppointed(delegateOf(memberId(1)), { enterpriseId: member }),
      );
      const demand = { enterpriseId: member, quantity: story.kg(500), termsVersion: 1 };
      story.does(RegisterDemand, demand, delegateOf(memberId(1)));
    }
    expect(toldAfter(5, story)).toBe(0);
  });

  it('includes demands that a coordinator recorded from signed forms', () => {
    const story = five();
    for (const enterpriseId of story.members.slice(0, 3)) {
      const demand = { enterpriseId, quantity: story.kg(60), termsVersion: 1, evidence: paper };
      story.does(RegisterDemand, demand, coordinator);
    }
    expect(toldAfter(1, story)).toBe(50);
  });

  it('starts again when the terms change', () => {
    const story = threeDemand();
    expect(toldAfter(1, story)).toBe(200);
    story.does(ChangeTerms, { termsVersion: 1, terms: { ...story.terms, minimumQuantity: story.kg(9000) } });
    expect(toldAfter(5, story)).toBe(0);
  });

  it('shows a step such as 50 % only once the quantity exceeds it by a secret margin of up to 5 %', () => {
    const reached = (pool: number, secret: string) =>
      calculateProgressStep(new Decimal(pool), new Decimal(1000), secret as EventId);
    expect(['00000000', 'ffffffff'].map((secret) => reached(500, secret))).toEqual([50, 25]);
    expect(['00000000', 'ffffffff'].map((secret) => reached(525, secret))).toEqual([50, 50]);
    expect([0, 249, 1e9].map((pool) => reached(pool, '00000000'))).toEqual([0, 0, 800]);
  });
});
