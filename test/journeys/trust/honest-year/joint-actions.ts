// The joint actions of the honest year. The firms of both officers take part in all of them.
import { caughtUp } from '../../../support/harness/caught-up';
import { proposals } from '../../../support/harness/client';
import { birr, kg, opening } from '../../../support/scenes/village';
import { hourly, personOf, press, slot } from '../../../support/scenes/workshop';
import { day, paper, type Officers } from './officers';

/** The indexes of the members that buy. The fifth member only owes its dues. */
const buyers = [0, 1, 2, 3];

/** Flour gets dearer by 2 % a month, and salt goes up and down. */
const pricesIn = (month: number) => ({ flour: 98 + 2 * month, salt: 5 + (month % 3) / 4 });

export async function agreeOnPrices(officers: Officers, month: number): Promise<string> {
  const { supplierId, by } = officers.village;
  const { flour, salt } = pricesIn(month);
  const text = `Code\tName\tUnit\tPrice\tVAT\nF1\tWhite flour\tbag\t${flour}\t0%\nS1\tSalt\tpiece\t${salt}\t0%`;
  const { priceListId } = await by.coordinator.does('importPriceListFile', { supplierId, text }, 'priceListId');
  const terms = { freight: birr(0), ceiling: birr(50_000), expiresAt: day(month + 2, 1) };
  const version = { supplierId, code: 'MILL', priceListId, terms, evidence: paper(`Price list ${month}`) };
  return (await officers.do('proposeSupplyTerms', version, by.coordinator, 'agreementId'))['agreementId'];
}

/** Plays a round up to the supplier's invoice. */
export async function receiveRound(officers: Officers, month: number, waitForGoods?: () => Promise<void>) {
  const { by, members, clusterId } = officers.village;
  const round = {
    agreementId: await agreeOnPrices(officers, month),
    number: month,
    clusterId,
    closesAt: day(month, 9),
  };
  const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
  const lines = ['F1', 'S1'].map((article) => ({ article, quantity: '4' }));
  for (const place of buyers) await members[place]!.by.does('setBasket', { roundId, ...officers.firm(place), lines });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await by.coordinator.does('placeRoundOrder', { roundId });
  await caughtUp(officers.server);
  await waitForGoods?.();
  await officers.do('recordRoundReceipt', { roundId, lines: [] });
  const { flour, salt } = pricesIn(month);
  const total = 4 * buyers.length * (flour + salt);
  const invoice = { roundId, number: `MILL-${month}`, total: birr(total), evidence: paper(`Invoice ${month}`) };
  await officers.do('recordRoundInvoice', invoice);
  return { roundId, total };
}

/** Resolves to the total of the supplier's invoice. */
export async function playRound(officers: Officers, month: number): Promise<number> {
  const { roundId, total } = await receiveRound(officers, month);
  await officers.do('billRound', { roundId });
  return total;
}

async function chooseSupplier(officers: Officers, purchaseId: string): Promise<string> {
  const { coordinator } = officers.village.by;
  const quoted = { basis: 'STANDALONE', source: 'Merkato', quotedAt: day(1, 4), evidence: paper('Shop price') };
  const schedule = [{ from: '0', unitPrice: birr(100) }];
  await officers.do('declareBaseline', { purchaseId, ...quoted, schedule }, coordinator);
  const offers: { offerId: string; supplierId: string }[] = [];
  for (const [name, price] of Object.entries({ 'Gojam Grain': 80, 'Bako Seed': 86 })) {
    const { supplierId } = await coordinator.does('registerSupplier', { name }, 'supplierId');
    const terms = { tiers: [{ from: '1', unitPrice: birr(price) }], charges: [], expiresAt: day(3, 1) };
    const offer = { purchaseId, supplierId, ...terms, evidence: paper(name) };
    offers.push({ supplierId, offerId: (await coordinator.does('recordOffer', offer, 'offerId'))['offerId'] });
  }
  await officers.do('awardDirectly', { offerId: offers[0]!.offerId, reason: 'The cheapest.' }, coordinator);
  return offers[0]!.supplierId;
}

/** Buys 600 kg for 48,000, and resolves to the id of the supplier. */
export async function buySeed(officers: Officers, lines = [{ kind: 'GOODS', amount: birr(48_000) }]): Promise<string> {
  const { village } = officers;
  const { coordinator } = village.by;
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  const enterpriseIds = buyers.map((place) => officers.firm(place).enterpriseId);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  const allSend = async (mutation: string, otherInput: object = {}) => {
    const wanted = { purchaseId, quantity: kg(150), termsVersion: 1, ...otherInput };
    for (const place of buyers) await village.members[place]!.by.does(mutation, { ...wanted, ...officers.firm(place) });
  };
  await allSend('registerDemand');
  await coordinator.does('closeDemand', { purchaseId });
  const supplierId = await chooseSupplier(officers, purchaseId);
  await allSend('makeCommitment', { maximumLandedUnitPrice: birr(90) });
  await coordinator.does('confirmPurchase', { purchaseId });
  const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
  await officers.do('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
  await officers.do('recordInvoice', { purchaseId, supplierId, number: 'GG-4471', lines, evidence: paper('GG-4471') });
  return supplierId;
}

/** The treasurer keeps a press, which the coordinator's firm uses on 6 January. Resolves to its id. */
export async function usePress(officers: Officers, rules: object = {}): Promise<string> {
  const { village } = officers;
  const { coordinator, treasurer } = village.by;
  const { assetId } = await coordinator.does(
    'registerAsset',
    press(village, await personOf(treasurer), rules),
    'assetId',
  );
  await officers.do(
    'recordAcquisition',
    { assetId, price: birr(36_500), salvage: birr(0), lifeYears: 10 },
    coordinator,
  );
  await officers.do('commissionAsset', { assetId }, coordinator);
  await officers.do('setTariff', { assetId, ...hourly }, coordinator);
  const wanted = { assetId, ...officers.firm(0), ...slot(6, '11:00', '13:00') };
  const { bookingId } = await coordinator.does('requestBooking', wanted, 'bookingId');
  await officers.goTo(1, 6);
  for (const mutation of ['recordHandOver', 'recordReturn'])
    await officers.do(mutation, { bookingId, condition: 'GOOD' });
  const cost = { assetId, category: 'ENERGY', variable: true, amount: birr(25), evidence: paper('Diesel') };
  await officers.do('recordAssetCost', cost);
  return assetId;
}

async function contractSale(officers: Officers, month: number, buyerId: string, grade: string): Promise<string> {
  const { members, by } = officers.village;
  const knownBuyer = {
    buyerId,
    prices: [{ grade, unitPrice: birr(10) }],
    evidence: paper(`Offer ${month}`),
    gatePrices: [{ grade, unitPrice: birr(8) }],
    comparedAt: day(month, 1),
    comparisonEvidence: paper(`Traders ${month}`),
    promisesDueAt: day(month, 10),
    deliveryDueAt: day(month, 20),
  };
  const terms = { target: kg(600), grades: [grade], priceAlone: 'Local traders' };
  const sale = { title: `Cocoa ${month}`, item: { name: 'Cocoa', unit: 'kg', unitDecimals: 0 }, terms, knownBuyer };
  const { saleId } = await by.coordinator.does('openJointSale', sale, 'saleId');
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade, quantity: kg(100) }] });
  await officers.do('proposeSaleContract', { saleId, buyerId, reason: 'All have answered.' }, by.coordinator);
  return saleId;
}

/** On the fourth of the month, six members sell 600 kg for 6,000. The sheet has a van for 300, and all are paid. */
export async function sellCocoa(officers: Officers, month: number): Promise<void> {
  const { members, by } = officers.village;
  const register = async (name: string): Promise<string> =>
    (await by.coordinator.does('registerSupplier', { name: `${name} ${month}` }, 'supplierId'))['supplierId'];
  const buyerId = await register('Exporter');
  const carrierId = await register('Carrier');
  const grade = 'Standard';
  const saleId = await contractSale(officers, month, buyerId, grade);
  const deliveries = members.map(({ enterpriseId }) => ({ enterpriseId, grade, quantity: kg(100) }));
  const costs = [{ what: 'Van', amount: birr(300), supplierId: carrierId }];
  const sheet = { saleId, deliveries, costs, weighedAt: day(month, 4), evidence: paper(`Sheet ${month}`) };
  const proposalId = (await by.coordinator.does('recordSaleDeliveries', sheet, proposals))['proposals'][0].id;
  const buyerResult = { lots: [{ grade, accepted: kg(600) }], evidence: paper(`Result ${month}`) };
  await by.treasurer.does('decide', { decisions: [{ proposalId, verdict: 'FOR', buyerResult }] });
  await caughtUp(officers.server);
  const slip = { evidence: paper(`Cocoa money ${month}`) };
  await officers.pay({ kind: 'SUPPLIER', id: buyerId }, 6_000, day(month, 4), slip);
  await officers.pay({ kind: 'SUPPLIER', id: carrierId }, -300, day(month, 4), {});
  for (const place of buyers) await officers.pay(officers.party(place), -950, day(month, 4), slip);
}
