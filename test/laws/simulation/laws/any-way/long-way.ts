// Enters a case step by step, while it happens.
import * as domain from '@jointly/domain';
import { custodian, easyRules, hourlyTariff, kg, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { allocate, Decimal } from '@jointly/kernel';
import { buyerId } from '../../founding';
import { campaign } from '../../moves/campaign';
import { advance } from '../../moves/course';
import { readMeter } from '../../moves/machine-bookings';
import { purchase } from '../../moves/purchase';
import { purchaseOf } from '../../moves/purchase-settling';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { sumQuantities, toMoney, toPrice, type Case, type Way } from './cases';
import { listFreight, listInvoiceLines, sumInvoice, sumTax, describeHire } from './invoice';
import { grade, listSaleCosts, openPurchase, openSale, orderAtQuotedMaximum } from './presets';

const quoted = (play: Play) => ({ source: 'The shop', quotedAt: play.now, evidence: receipt });

function order(play: Play, papers: Case): string {
  const { rows, unitPrice, priceAlone, isProven, freight } = papers;
  const stagesUpToInvitation = 1;
  const purchaseId = advance(play, purchase, openPurchase(play, papers), stagesUpToInvitation);
  const { termsVersion } = purchaseOf(play, purchaseId);
  for (const { enterpriseId, quantity } of rows)
    play.member(domain.RegisterDemand, { purchaseId, termsVersion, enterpriseId, quantity: kg(quantity) });
  play.officer(domain.CloseDemand, { purchaseId });
  const schedule = [{ from: '0', unitPrice: toPrice(priceAlone) }];
  const basis = isProven ? 'STANDALONE' : 'BENCHMARK';
  play.officer(domain.DeclareBaseline, { purchaseId, basis, schedule, ...quoted(play) });
  const tiers = [{ from: '1', unitPrice: toPrice(unitPrice) }];
  const offer = { purchaseId, supplierId, tiers, charges: listFreight(freight), expiresAt: play.inDays(200) };
  const offerId = created(play.officer(domain.RecordOffer, { ...offer, evidence: paper }), 'offerId');
  play.officer(domain.AwardDirectly, { purchaseId, offerId, reason: 'It is the only offer.' });
  orderAtQuotedMaximum(play, purchaseId, papers);
  return purchaseId;
}

function buy(play: Play, papers: Case): void {
  const purchaseId = order(play, papers);
  const quantity = kg(sumQuantities(papers));
  const deliveryId = created(play.officer(domain.RecordDelivery, { purchaseId, quantity }), 'deliveryId');
  play.officer(domain.InspectDelivery, { purchaseId, deliveryId, accepted: quantity, rejected: kg(0) });
  const amounts = { lines: listInvoiceLines(papers), total: toMoney(sumInvoice(papers)) };
  play.officer(domain.RecordInvoice, { purchaseId, supplierId, number: '1', ...amounts, evidence: paper });
}

function contract(play: Play, papers: Case): string {
  const { rows, unitPrice, priceAlone } = papers;
  const saleId = openSale(play, papers);
  const pricedAt = (minor: number) => ({ saleId, prices: [{ grade, unitPrice: toPrice(minor) }], evidence: paper });
  for (const { enterpriseId, quantity } of rows)
    play.member(domain.PromiseToSell, { saleId, enterpriseId, promised: [{ grade, quantity: kg(quantity) }] });
  play.officer(domain.NoteGatePrices, { ...pricedAt(priceAlone), notedAt: play.now, evidence: receipt });
  const times = { deliveryDueAt: play.inDays(60), expiresAt: play.inDays(30) };
  play.officer(domain.RecordSaleOffer, { buyerId, ...pricedAt(unitPrice), ...times });
  play.officer(domain.ProposeSaleContract, { saleId, buyerId, reason: 'It pays most.' });
  return saleId;
}

function sell(play: Play, papers: Case): void {
  const saleId = contract(play, papers);
  const onPaper = { saleId, evidence: paper };
  const weighing = { ...onPaper, grade, weighedAt: play.now };
  for (const { enterpriseId, quantity } of papers.rows)
    play.officer(domain.RecordSaleDelivery, { ...weighing, enterpriseId, quantity: kg(quantity) });
  for (const cost of listSaleCosts(papers))
    play.officer(domain.RecordSaleCost, { ...onPaper, ...cost, borneBy: 'ALL' });
  const deliveries = play.ids(saleId, 'deliveryId').map((deliveryId) => ({ deliveryId }));
  play.officer(domain.SendSaleLot, { saleId, reference: 'Waybill', deliveries });
  play.officer(domain.CloseSaleDeliveries, { saleId });
  const lotId = play.anyId(saleId, 'lotId');
  play.officer(domain.RecordSaleLotResult, { ...onPaper, lotId, accepted: kg(sumQuantities(papers)) });
}

/** Members pledge the tax on top of their contributions. */
function listPledges(papers: Case) {
  const weights = papers.rows.map(({ enterpriseId: id, amount }) => ({ id, weight: new Decimal(amount) }));
  const taxes = allocate(toMoney(sumTax(papers)), weights, { action: 'fair', line: 'tax' });
  return papers.rows.map(({ enterpriseId, amount }) => ({
    enterpriseId,
    amount: toMoney(amount + (taxes.get(enterpriseId)?.minor ?? 0)),
  }));
}

function holdFair(play: Play, papers: Case): void {
  const { rows, grant, priceAlone, taxRate } = papers;
  const campaignId = campaign.open(play);
  const funding = { actionId: campaignId };
  const amount = toMoney(sumInvoice(papers));
  const lines = [{ name: 'Stands', amount, alone: toMoney(priceAlone) }];
  play.officer(domain.ProposeCampaignBudget, { campaignId, lines, assetIds: [], evidence: receipt });
  play.officer(domain.OpenFunding, { ...funding, target: amount, closesAt: play.inDays(60) });
  const grantor = { grantor: 'The town', goesBack: 'FIRST', evidence: paper } as const;
  if (grant > 0) play.officer(domain.RecordGrant, { ...funding, ...grantor, amount: toMoney(grant) });
  for (const pledge of listPledges(papers)) play.member(domain.Pledge, { ...funding, ...pledge });
  play.officer(domain.CloseFunding, funding);
  play.officer(domain.RecordCampaignCost, { campaignId, line: 'Stands', amount, taxRate, supplierId, evidence: paper });
  const enterpriseIds = rows.filter(({ quantity }) => quantity > 0).map(({ enterpriseId }) => enterpriseId);
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds });
}

/** The machine does not wear. Its only cost is the supplier's invoice, which the tariff covers exactly. */
function setUpMachine(play: Play, papers: Case): string {
  const press = { clusterId: oilCluster, title: 'Press', kind: 'EQUIPMENT', meterUnit: 'h' } as const;
  const keeping = { owner: { kind: 'ASSOCIATION' } as const, custodians: [custodian], rules: easyRules };
  const assetId = created(play.officer(domain.RegisterAsset, { ...press, ...keeping }), 'assetId');
  const onPaper = { assetId, supplierId, evidence: paper };
  play.officer(domain.AgreeOnSharing, { actionId: assetId, reserves: [], rest: 'USE' });
  play.officer(domain.RecordAcquisition, { ...onPaper, price: toMoney(0), salvage: toMoney(0), lifeYears: 10 });
  play.officer(domain.CommissionAsset, { assetId, reading: readMeter(play) });
  const { tariff, hireRate, cost } = describeHire(papers);
  play.officer(domain.SetTariff, { assetId, ...hourlyTariff, ...tariff });
  play.officer(domain.DeclareHireBaseline, { assetId, basis: 'HIRE_RATE', per: 'HOUR', ...hireRate, ...quoted(play) });
  play.officer(domain.RecordAssetCost, { ...onPaper, category: 'MAINTENANCE', variable: false, ...cost });
  return assetId;
}

function useMachine(play: Play, papers: Case): void {
  const assetId = setUpMachine(play, papers);
  for (const { enterpriseId, quantity: hours } of papers.rows) {
    const slot = { start: play.now, end: play.inDays(hours / 24) };
    const bookingId = created(play.member(domain.RequestBooking, { assetId, enterpriseId, ...slot }), 'bookingId');
    const booking = { assetId, enterpriseId, bookingId, condition: 'GOOD' } as const;
    play.officer(domain.RecordHandOver, { ...booking, reading: readMeter(play) });
    play.world.passTime(slot.end);
    play.officer(domain.RecordReturn, { ...booking, reading: readMeter(play) });
  }
}

export const longWay: Way = { PURCHASE: buy, SALE: sell, CAMPAIGN: holdFair, MACHINE: useMachine };
