import { sum } from 'es-toolkit';
import { etb, exporter, memberId, SaleStory, treasurer } from '../../testing';
import { ShareSaleProceeds } from './commands';
import { describeInterimProceeds } from './interim-proceeds';

const listCredits = (story: SaleStory) => [1, 2, 3].map((member) => (0 - story.owes(memberId(member))) / 100);

/** Member 1 was credited the 260 for its lot. Member 2 delivers the same grade, and member 3 another one. */
function shareFirstLot() {
  const story = new SaleStory({ terms: { rejectsBorneBy: 'GRADE' } });
  story.promises(3, 100, { grade: 'fermented' });
  story.contracts(100, 100);
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().shares();
  return story.wait(1);
}

function sharePart({ world, id: saleId }: SaleStory, lotId: string, birr: number): void {
  world.approved(world.ask(ShareSaleProceeds, { saleId, partPayments: [{ lotId, amount: etb(birr) }] }, treasurer));
}

it.each([0, 10, 50, 100])(
  'Members are never credited more than has come, if %i kg of a grade’s second lot are accepted',
  (accepted) => {
    const story = new SaleStory({ terms: { rejectsBorneBy: 'GRADE' } }).contracts(100, 100, 100);
    let received = 0;
    for (const [index, weight] of [100, accepted, 100].entries()) {
      const lotId = story.sends(story.wait(1).delivers(index + 1, 100));
      story.shares();
      expect(sum(listCredits(story))).toBeLessThanOrEqual(received);
      story.judges(lotId, weight);
      if (weight > 0) story.buyerPays();
      received += (weight * 260) / 100;
      story.shares();
      expect(sum(listCredits(story))).toBeLessThanOrEqual(received + 0.001);
    }
    story.ends().shares();
    expect(sum(listCredits(story))).toBeCloseTo(received);
  },
);

it('A part payment for a grade’s second lot goes to the member that has got nothing yet', () => {
  const story = shareFirstLot();
  const lotId = story.sends(story.delivers(2, 100));
  story.judges(lotId, 100);
  story.pay(exporter, 200_00, { direction: 'IN' });
  sharePart(story, lotId, 200);
  expect(listCredits(story)).toEqual([260, 200, 0]);
  expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
});

it('Nothing is held back from a member that delivered another grade', () => {
  const story = shareFirstLot();
  story.sends(story.delivers(2, 100));
  story.judges(story.sends(story.delivers(3, 100, { grade: 'fermented' })), 100);
  story.buyerPays().shares();
  expect(listCredits(story)).toEqual([260, 0, 320]);
});

it('A sharing that corrects another member’s part payment holds back too', () => {
  const story = shareFirstLot();
  const lotId = story.sends(story.delivers(3, 100, { grade: 'fermented' }));
  story.judges(lotId, 100);
  story.pay(exporter, 100_00, { direction: 'IN' });
  sharePart(story, lotId, 100);
  story.sends(story.wait(1).delivers(2, 100));
  sharePart(story, lotId, 99);
  expect(listCredits(story)).toEqual([260, 0, 99]);
});

it('What a member keeps in one grade is not held back from the members of another', () => {
  const story = new SaleStory({ members: 4, terms: { rejectsBorneBy: 'GRADE' } });
  for (const member of [3, 4]) story.promises(member, 100, { grade: 'fermented' });
  story.contracts(100, 100);
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays();
  story.judges(story.sends(story.delivers(3, 100, { grade: 'fermented' })), 100);
  story.buyerPays().shares();
  story.sends(story.wait(1).delivers(2, 100));
  const lotId = story.sends(story.delivers(4, 100, { grade: 'fermented' }));
  story.judges(lotId, 100);
  story.pay(exporter, 200_00, { direction: 'IN' });
  sharePart(story, lotId, 200);
  expect([...listCredits(story), -story.owes(memberId(4)) / 100]).toEqual([260, 0, 320, 200]);
});

describe('Member 1 keeps 260 and member 2 is credited 200, although the share of each is 230', () => {
  function begin() {
    const story = new SaleStory({ terms: { rejectsBorneBy: 'GRADE' } }).contracts(100, 100, 100);
    const firstDeliveryId = story.delivers(1, 100);
    story.judges(story.sends(firstDeliveryId), 100);
    story.buyerPays().shares();
    const lotId = story.sends(story.wait(1).delivers(2, 100));
    story.judges(lotId, 100);
    story.pay(exporter, 200_00, { direction: 'IN' });
    sharePart(story, lotId, 200);
    return { story, firstDeliveryId, secondLotId: lotId };
  }

  it('Member 1 keeps nothing if its delivery was really another member’s', () => {
    const { story, firstDeliveryId } = begin();
    story.confirms(story.weighs(3, 100, { corrects: firstDeliveryId }));
    story.shares();
    expect(listCredits(story)).toEqual([0, 230, 230]);
  });

  it('Member 1 keeps only its new share if less of the part payment is shared', () => {
    const { story, secondLotId } = begin();
    sharePart(story, secondLotId, 180);
    expect(listCredits(story)).toEqual([220, 220, 0]);
  });

  it.each([
    ['during', true],
    ['after', false],
  ])('The results count all 460 %s the sharing', (_when, isBeingShared) => {
    const { shared, sellers } = describeInterimProceeds(begin().story.ends().sale, isBeingShared);
    expect([shared, sellers.map(({ earned }) => earned)]).toEqual([460_00, [230_00, 230_00, 0]]);
  });

  it('The buyer’s last 60 count for nobody until they are shared', () => {
    const story = begin().story.ends();
    story.pay(exporter, 60_00, { direction: 'IN' });
    const { sellers } = describeInterimProceeds(story.sale, false);
    expect(sellers.map(({ earned }) => earned)).toEqual([230_00, 230_00, 0]);
  });
});
