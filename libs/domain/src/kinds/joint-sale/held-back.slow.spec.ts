import { sumBy } from 'es-toolkit';
import fc from 'fast-check';
import { delegateOf, exporter, isLongRun, kg, SaleStory } from '../../testing';
import { PromiseToSell } from './commands';

const member = fc.integer({ min: 1, max: 3 });
const grade = fc.constantFrom('ordinary', 'fermented');
const step = fc.oneof(
  { weight: 3, arbitrary: fc.record({ member, grade, isPaid: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ member, movedDelivery: fc.nat() }) },
);

const paidLot = (member: number, grade: string) => ({ member, grade, isPaid: true });
const unpaidLot = (member: number, grade = 'ordinary') => ({ member, grade, isPaid: false });

/** Two cases that are too rare for a few random runs. In both, a member delivers two grades. */
const rareCases = [
  [paidLot(1, 'fermented'), paidLot(3, 'ordinary'), unpaidLot(1), { member: 2, movedDelivery: 0 }],
  [paidLot(3, 'fermented'), unpaidLot(2, 'fermented'), paidLot(1, 'ordinary'), unpaidLot(3)],
];

function begin(): SaleStory {
  const story = new SaleStory({ terms: { rejectsBorneBy: 'GRADE' } });
  const promised = ['ordinary', 'fermented'].map((grade) => ({ grade, quantity: kg(1_000) }));
  for (const enterpriseId of story.members)
    story.does(PromiseToSell, { enterpriseId, promised }, delegateOf(enterpriseId));
  return story.contracts();
}

it('A sale by grade credits exactly what the buyer has paid, whoever delivers and whichever delivery is moved', async () => {
  const property = fc.property(fc.array(step, { minLength: 3, maxLength: 7 }), (steps) => {
    const story = begin();
    let paid = 0;
    for (const next of steps) {
      story.wait(1);
      if ('grade' in next) {
        const lotId = story.sends(story.delivers(next.member, 100, { grade: next.grade }));
        if (next.isPaid) {
          story.judges(lotId, 100);
          paid += story.owes(exporter);
          story.buyerPays();
        }
      } else {
        const deliveries = [...story.sale.deliveries];
        if (deliveries.length === 0) continue;
        const [corrects, { grade }] = deliveries[next.movedDelivery % deliveries.length]!;
        story.confirms(story.weighs(next.member, 100, { corrects, grade }));
      }
      story.shares();
      expect(0 - sumBy(story.members, (id) => story.owes(id))).toBe(paid);
    }
  });
  await fc.assert(property, { numRuns: isLongRun ? 500 : 30, examples: rareCases.map((steps) => [steps]) });
});
