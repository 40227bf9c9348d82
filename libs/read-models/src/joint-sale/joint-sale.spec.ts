import { SendSaleLot } from '@jointly/domain';
import { etb, exporter, inspector, kg, memberId, SaleStory } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const page = { first: 10 };
const first = memberId(1);
const second = memberId(2);

describe('The read model of a joint sale', () => {
  it('lists sales with their phase and quantities, the newest first', async () => {
    const story = new SaleStory().contracts(500, 300);
    const other = new SaleStory({}, story.world);
    story.delivers(1, 480);
    const { entries } = await lookAt(story, ({ jointSales }) => jointSales.sales(page));
    expect(entries).toMatchObject([
      { id: other.id, phase: 'OPEN', contract: null },
      { id: story.id, phase: 'COLLECTING', promised: kg(800), handedOver: kg(480), contract: { buyerId: exporter } },
    ]);
  });

  it('shows the value of each offer, and the deliveries and plots of each lot', async () => {
    const story = new SaleStory().contracts(500, 300);
    const deliveries = [story.delivers(1, 480, { plots: ['B7'] }), story.delivers(2, 300)];
    const dissolved = { lotId: story.sends(deliveries[0]!), reference: 'Waybill 18', deliveries: [] };
    story.does(SendSaleLot, dissolved, inspector);
    const lotId = story.sends(...deliveries);
    story.judges(lotId, 700, { deduction: etb(20) });
    const { offers, lots } = await lookAt(story, async ({ jointSales }) => (await jointSales.details(story.id))!);
    expect(offers).toMatchObject([{ buyerId: exporter, value: etb(2_080), evidence: { sha256: expect.any(String) } }]);
    expect(lots).toMatchObject([
      {
        quantity: kg(780),
        result: { accepted: kg(700), amount: etb(1_800) },
        deliveries: [{ enterpriseId: first, plots: ['B7'] }, { enterpriseId: second }],
      },
    ]);
  });

  it('shows what each member promised, delivered and was credited', async () => {
    const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(500, 300);
    story.judges(story.sends(story.delivers(1, 480)), 480);
    story.buyerPays().ends().shares();
    await lookAt(story, async ({ jointSales, proposals }) => {
      expect((await jointSales.parts(story.id, page)).entries).toMatchObject([
        { enterpriseId: first, deliveries: [{ advance: etb(624) }], credited: etb(1_248), share: { alone: etb(768) } },
        { enterpriseId: second, promised: [{ quantity: kg(300) }], deliveries: [], credited: etb(0) },
      ]);
      expect(await jointSales.memberParts(story.id, [second])).toHaveLength(1);
      expect((await proposals.open({ first: 10 })).entries).toMatchObject([{ kind: 'GAIN', subjectId: story.id }]);
    });
  });
});
