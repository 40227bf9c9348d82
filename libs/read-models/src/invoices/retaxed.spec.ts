import { Disputes, etb, memberId, morning, PurchaseStory } from '@jointly/domain/testing';
import { daysAfter } from '@jointly/kernel';
import { sumMediated } from '../accounts/years/mediated';
import { lookAt } from '../testing/look-at';

const enterpriseId = memberId(1);

it('A credit note that assumed the wrong tax is shown as replaced, and the year’s statement has the right loss', async () => {
  const terms = { taxRate: '0.07', prepayment: { share: '0.5', dueAt: daysAfter(morning, 65) } };
  const story = new PurchaseStory({ wants: ['100', '200'], terms, rules: { salesTax: '0.07' } }).commit();
  const prepaid = story.owes(enterpriseId) / 100;
  const lineId = story.world.log.find(({ type }) => type === 'ItemPosted')!.data['itemId'] as string;
  for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
  story.order().deliver('300');
  const disputes = new Disputes(story);
  const dispute = disputes.opens({ enterpriseId, lineId, action: { kind: 'bulkPurchase', id: story.id } });
  disputes.decides(dispute, { amount: etb(prepaid - 200) });
  story.invoice([{ kind: 'GOODS', minor: 27_000_00, taxRate: '0.15' }]);

  await lookAt(story, async ({ memberInvoices, accounts }) => {
    const { entries } = await memberInvoices.list({ first: 10 }, { enterpriseId });
    expect(entries.filter(({ lines }) => lines[0]!.kind === 'DECISION')).toMatchObject([
      { number: '000005', kind: 'CREDIT_NOTE', replacesNumber: '000001' },
      { number: '000004', correctsNumber: '000001' },
      { number: '000001', kind: 'CREDIT_NOTE', replacedByNumber: '000005' },
    ]);
    expect(await sumMediated(accounts['reader'], null, { until: daysAfter(morning, 999), sequence: Infinity })).toBe(
      173_91,
    );
  });
});
