// One joint action of each kind that takes orders by phone. Each is open for members' answers until 10 February or later.
import { proposals, verdict } from '../harness/client';
import { agreed, opened } from './mill';
import { birr, evidence, kg, type Village } from './village';
import { pressInService } from './workshop';

const deadline = '2026-02-10T00:00:00Z';
const item = (name: string) => ({ name, unit: 'kg', unitDecimals: 0 });

async function buySugar({ by, clusterId, supplierId }: Village): Promise<string> {
  const offer = { supplierId, tiers: [{ from: '1', unitPrice: birr(10) }], evidence };
  const terms = { minimumQuantity: kg(2), maximumQuantity: kg(500), commitmentsCloseAt: deadline };
  const stated = await by.coordinator.does(
    'buyAtKnownPrice',
    { clusterId, item: item('Sugar'), ...offer, ...terms },
    `purchaseId ${proposals}`,
  );
  await by.approver.does('decide', verdict(stated));
  return stated['purchaseId'];
}

async function sellCocoa({ by, clusterId, supplierId: buyerId }: Village): Promise<string> {
  const pricesAt = (amount: number) => [{ grade: 'fermented', unitPrice: birr(amount) }];
  const dates = { comparedAt: '2026-01-04T00:00:00Z', promisesDueAt: deadline, deliveryDueAt: '2026-03-01T00:00:00Z' };
  const knownBuyer = { buyerId, prices: pricesAt(3), gatePrices: pricesAt(2), evidence, ...dates };
  const terms = { target: kg(1_000), grades: ['fermented'], priceAlone: 'Two traders' };
  const sale = { clusterId, title: 'Cocoa', item: item('Cocoa'), terms, knownBuyer };
  return (await by.coordinator.does('openJointSale', sale, 'saleId'))['saleId'];
}

async function fundFair({ by: { coordinator }, clusterId }: Village): Promise<string> {
  const fair = { clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
  const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
  await coordinator.does('openFunding', { actionId: campaignId, target: birr(3), closesAt: deadline });
  return campaignId;
}

/** Returns their ids by the folders of their pages. */
export const openForCalls = async (village: Village) => ({
  rounds: await opened(village, (await agreed(village)).agreementId, 1),
  purchases: await buySugar(village),
  sales: await sellCocoa(village),
  campaigns: await fundFair(village),
  equipment: await pressInService(village),
});
