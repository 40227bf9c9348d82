import { CancelBulkPurchase, RecordDelivery, RecordRoundReceipt } from '@jointly/domain';
import {
  article,
  CampaignStory,
  etb,
  exporter,
  idIn,
  kg,
  PurchaseStory,
  RoundStory,
  SaleStory,
  supplierId,
  type World,
} from '@jointly/domain/testing';
import { daysAfter, daysBefore } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';
import type { Trade } from './projection';

function listRecent(story: { readonly world: World }, kind: Trade['kind']) {
  const period = { from: daysBefore(story.world.now, 7), until: daysAfter(story.world.now, 1) };
  return lookAt(story, ({ trades }) => trades.within(period, { kind }));
}
const tradeWith = (fields: Partial<Trade>): unknown => expect.objectContaining(fields);

describe('The trades that a record may repeat', () => {
  it('include a purchase from its order until it is cancelled', async () => {
    const story = new PurchaseStory().order();
    expect(await listRecent(story, 'PURCHASE')).toContainEqual(tradeWith({ supplierId }));
    story.does(CancelBulkPurchase, { reason: 'No seed is left.' });
    expect(await listRecent(story, 'PURCHASE')).toEqual([]);
  });

  it('keep the day of a delivery whose quantity is corrected later', async () => {
    const story = new PurchaseStory().order();
    const corrects = idIn(story.does(RecordDelivery, { quantity: kg(10) }), 'deliveryId');
    story.world.now = daysAfter(story.world.now, 10);
    story.does(RecordDelivery, { quantity: kg(11), corrects });
    expect(await listRecent(story, 'PURCHASE')).toEqual([]);
  });

  it('include a round without an invoice, on the days of its order and its delivery, but not of a recount', async () => {
    const story = new RoundStory()
      .agreed([article('SOAP', '100')], { freight: etb(0) })
      .opened()
      .closedWith({ SOAP: 3 });
    const order = tradeWith({ supplierId, minor: 300_00 });
    expect(await listRecent(story, 'PURCHASE')).toEqual([]);
    expect(await listRecent(story.ordered(), 'PURCHASE')).toContainEqual(order);
    story.world.now = daysAfter(story.world.now, 10);
    expect(await listRecent(story.received(), 'PURCHASE')).toEqual([order]);
    story.world.now = daysAfter(story.world.now, 10);
    story.does(RecordRoundReceipt, { lines: [{ article: 'SOAP', quantity: '2' }] });
    expect(await listRecent(story, 'PURCHASE')).toEqual([]);
  });

  it('include a sold lot at the quantity that was accepted last', async () => {
    const story = new SaleStory().contracts(100);
    const lotId = story.sends(story.delivers(1, 100));
    story.judges(lotId, 90);
    story.judges(lotId, 100);
    expect(await listRecent(story, 'SALE')).toContainEqual(tradeWith({ minor: story.owes(exporter) }));
  });

  it('include each cost of a campaign, and their sum', async () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    story.spends(600);
    story.spends(200);
    const trades = await listRecent(story, 'CAMPAIGN');
    expect(new Set(trades.map(({ minor }) => minor))).toEqual(new Set([200_00, 600_00, 800_00]));
  });
});
