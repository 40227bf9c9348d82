// The export company buys varnish for its members. `varnish.alone` is the price of a litre in a shop, and
// `varnish.together` is its price in the joint purchase. `member.by` sends mutations as that member's delegate.
import { paper } from '../../evidence';
import { varnish } from '../../story/exporters';
import { purchaseTerms } from '../purchase';
import { settleBook, shillings, type ExportCompany } from './company';

const litres = (value: number) => ({ value: String(value), unit: 'litre' });
const singlePriceTier = (price: string) => [{ from: '1', unitPrice: shillings(price) }];

export async function buyVarnish(company: ExportCompany): Promise<void> {
  const { cast, clock, chair } = company;
  const purchaseId = await poolDemand(company);
  await award(company, purchaseId);
  const order = { purchaseId, quantity: litres(varnish.litres), maximumLandedUnitPrice: shillings(varnish.alone) };
  for (const { by, enterpriseId } of cast.members)
    await by.do('makeCommitment', { ...order, enterpriseId, termsVersion: 1 });
  await chair.by.do('confirmPurchase', { purchaseId });
  clock.at(clock.in(5), () => receive(company, purchaseId));
  // Each member pays its bill, and the supplier is paid.
  clock.at(clock.in(20), () => settleBook(company, cast.members.length + 1, varnish.title));
}

async function poolDemand({ cast, clock, chair, consortiumId: book }: ExportCompany): Promise<string> {
  const minimum = { minimumQuantity: litres(200), minimumMembers: 5 };
  const terms = { ...purchaseTerms, ...minimum, demandClosesAt: clock.in(7), commitmentsCloseAt: clock.in(14) };
  const item = { name: 'Clear wood varnish', unit: 'litre', unitDecimals: 0 };
  const purchaseId = await chair.by.create(
    'openBulkPurchase',
    { book, title: varnish.title, item, terms },
    'purchaseId',
  );
  const enterpriseIds = cast.members.map(({ enterpriseId }) => enterpriseId);
  await chair.by.do('inviteEnterprises', { purchaseId, enterpriseIds });
  for (const { by, enterpriseId } of cast.members)
    await by.do('registerDemand', { purchaseId, enterpriseId, quantity: litres(varnish.litres), termsVersion: 1 });
  await chair.by.do('closeDemand', { purchaseId });
  return purchaseId;
}

async function award({ cast, clock, chair, treasurer }: ExportCompany, purchaseId: string): Promise<void> {
  const shop = {
    basis: 'STANDALONE',
    schedule: singlePriceTier(varnish.alone),
    source: 'Two hardware shops on Ngong Road',
  };
  const baseline = { purchaseId, ...shop, quotedAt: clock.now, evidence: paper('Shop prices of varnish') };
  await chair.by.propose('declareBaseline', baseline, cast.by.verifier);
  const offerTerms = { supplierId: cast.suppliers['paints'], tiers: singlePriceTier(varnish.together), charges: [] };
  const offer = { purchaseId, ...offerTerms, expiresAt: clock.in(30), evidence: paper('Offer of Athi Paints') };
  const offerId = await chair.by.create('recordOffer', offer, 'offerId');
  await chair.by.propose('awardDirectly', { offerId, reason: 'It sells in drums, and delivers.' }, treasurer.by);
}

async function receive({ cast, chair, treasurer }: ExportCompany, purchaseId: string): Promise<void> {
  const total = varnish.litres * cast.members.length;
  const delivery = { purchaseId, quantity: litres(total), evidence: paper('Delivery note of Athi Paints') };
  const deliveryId = await chair.by.create('recordDelivery', delivery, 'deliveryId');
  await cast.by.inspector.do('inspectDelivery', { deliveryId, accepted: litres(total), rejected: litres(0) });
  const lines = [{ kind: 'GOODS', amount: shillings(String(total * Number(varnish.together))) }];
  const invoice = { supplierId: cast.suppliers['paints'], number: 'AP-2207', evidence: paper('Invoice AP-2207') };
  await treasurer.by.do('recordInvoice', { purchaseId, ...invoice, lines });
}
