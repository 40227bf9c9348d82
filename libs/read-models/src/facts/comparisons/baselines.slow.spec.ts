import { RecordInvoice } from '@jointly/domain';
import { etb, paper, PurchaseStory, supplierId, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../../testing/look-at';

test('The review compares prices without tax, as the savings do', async () => {
  const tiers = [{ from: '1', unitPrice: { amount: '80', currency: etb(0).currency } }];
  const story = new PurchaseStory({ wants: ['800', '100', '100'], tiers, charges: [], terms: { taxRate: '0.07' } });
  const lines = [{ kind: 'GOODS' as const, amount: etb(80_000), taxRate: '0.07' }];
  story.order().deliver('1000');
  story.does(RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper }, treasurer);
  expect(story.owes(story.members[1]!)).toBe(8_560_00);
  const { now } = story.world;
  const { baselines } = await lookAt(story, ({ comparisons }) =>
    comparisons.ofPeriod({
      period: { periodStartsAt: null, periodEndsAt: null },
      knowledge: {},
      overdue: { asOf: now, bills: [] },
      now,
      mandates: [],
      loadMemberships: async () => [],
    }),
  );
  expect(baselines).toMatchObject([{ together: 80_000_00 }]);
});
