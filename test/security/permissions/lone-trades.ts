// Joint actions of the association in which one member alone takes part, on 10 April.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals } from '../../support/harness/client';
import { doesWithApproval, type ExportCompany } from '../../support/scenes/export-company';
import { flour } from '../../support/scenes/flour';
import { birr, evidence, kg } from '../../support/scenes/village';

type Member = ExportCompany['members'][number];

const today = '2026-04-10T09:00:00Z';
const nextMonth = '2026-05-10T00:00:00Z';
const comparison = { comparedAt: today, comparisonEvidence: { uri: 'file:shop.jpg', sha256: 'd'.repeat(64) } };
const item = (name: string) => ({ name, unit: 'kg', unitDecimals: 0 });

const coordinate = (company: ExportCompany, verb: string, input: object, id?: string) =>
  doesWithApproval(company, company.by.coordinator, verb, input, id);

export async function tradeAlone(company: ExportCompany, member: Member): Promise<void> {
  await buySugar(company, member);
  await sellCocoa(company, member);
  await recordFlour(company, member);
  await pledgeByPhone(company, member);
}

/** The member orders 43 kg at 13.17 by phone. A shop takes 17.45. */
async function buySugar(company: ExportCompany, { enterpriseId }: Member): Promise<void> {
  const { clusterId, supplierId, by } = company;
  const prices = { tiers: [{ from: '1', unitPrice: birr('13.17') }], priceAlone: birr('17.45'), evidence };
  const terms = { minimumMembers: 1, minimumQuantity: kg(2), maximumQuantity: kg(99), commitmentsCloseAt: nextMonth };
  const purchase = { clusterId, supplierId, item: item('Sugar'), ...prices, ...comparison, ...terms };
  const { purchaseId } = await coordinate(company, 'buyAtKnownPrice', purchase, 'purchaseId');
  const rows = [{ enterpriseId, quantity: kg(43), maximumLandedUnitPrice: birr(15) }];
  await coordinate(company, 'recordPhoneOrders', { actionId: purchaseId, rows });
  await coordinate(company, 'confirmPurchase', { purchaseId });
  const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(43) }, 'deliveryId');
  const invoice = { number: 'S-1', lines: [{ kind: 'GOODS', amount: birr('566.31') }], evidence };
  await by.treasurer.does('inspectDelivery', { deliveryId, accepted: kg(43), rejected: kg(0), invoice });
}

/** The member sells 47 kg at 19.43. Traders pay 15.09. */
async function sellCocoa(company: ExportCompany, { enterpriseId, by: seller }: Member): Promise<void> {
  const { clusterId, supplierId: buyerId, by, server } = company;
  const grade = 'Standard';
  const pricesAt = (amount: string) => [{ grade, unitPrice: birr(amount) }];
  const dates = { promisesDueAt: '2026-04-10T15:00:00Z', deliveryDueAt: nextMonth };
  const knownBuyer = {
    buyerId,
    prices: pricesAt('19.43'),
    gatePrices: pricesAt('15.09'),
    evidence,
    ...comparison,
    ...dates,
  };
  const terms = { target: kg(40), grades: [grade], priceAlone: 'Two traders' };
  const sale = { clusterId, title: 'Cocoa', item: item('Cocoa'), terms, knownBuyer };
  const { saleId } = await by.coordinator.does('openJointSale', sale, 'saleId');
  await seller.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade, quantity: kg(47) }] });
  await coordinate(company, 'proposeSaleContract', { saleId, buyerId, reason: 'It pays most.' });
  const weighedAt = '2026-04-11T09:00:00Z';
  await moveClock(server, weighedAt);
  const sheet = { saleId, weighedAt, deliveries: [{ enterpriseId, grade, quantity: kg(47) }], evidence };
  const weighed = await by.coordinator.does('recordSaleDeliveries', sheet, proposals);
  const buyerResult = { lots: [{ grade, accepted: kg(47) }], evidence };
  await by.treasurer.does('decide', {
    decisions: [{ proposalId: weighed['proposals'][0].id, verdict: 'FOR', buyerResult }],
  });
  await caughtUp(server);
  const payment = { party: { kind: 'SUPPLIER', id: buyerId }, direction: 'IN', amount: birr('913.21') };
  await coordinate(company, 'enterPayments', { payments: [{ ...payment, paidAt: weighedAt, reference: 'Cocoa' }] });
  await caughtUp(server);
  await by.treasurer.say('shareSaleProceeds', { saleId });
}

/** The member bought 600 kg for 472.83. Alone, they would have cost 660. */
async function recordFlour(company: ExportCompany, { enterpriseId }: Member): Promise<void> {
  const figures = { amount: birr('472.83'), costs: undefined, rows: [{ enterpriseId, quantity: '600' }] };
  await coordinate(company, 'recordJointAction', flour(company, { ...figures, happenedAt: today, comparedAt: today }));
}

/** The pledge still waits for its confirmation. */
async function pledgeByPhone({ by: { coordinator }, clusterId }: ExportCompany, { enterpriseId }: Member) {
  const fair = { clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
  const { campaignId: actionId } = await coordinator.does('openCampaign', fair, 'campaignId');
  await coordinator.does('openFunding', { actionId, target: birr(900), closesAt: nextMonth });
  await coordinator.does('recordPhoneOrders', { actionId, rows: [{ enterpriseId, amount: birr('641.27') }] });
}
