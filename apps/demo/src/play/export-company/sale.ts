// The export company sells its members' stools, and keeps a commission. `stools.alone` is what local traders pay for a
// stool, and `stools.together` is what the importer pays. `member.by` sends mutations as that member's delegate.
import { proposalSelection, type Actor, type Nodes, type Proposing } from '../../actor';
import { paper } from '../../evidence';
import { stools } from '../../story/exporters';
import { settleBook, shillings, type ExportCompany } from './company';

const grade = 'export';
const pieces = (value: number) => ({ value: String(value), unit: 'stool' });
const pricedAt = (price: string) => [{ grade, unitPrice: shillings(price) }];

export async function sellStools(company: ExportCompany): Promise<void> {
  const { cast, clock, chair, treasurer } = company;
  const saleId = await collectOffer(company);
  const contract = { saleId, buyerId: cast.suppliers['importer'], reason: 'It takes all stools at once.' };
  await chair.by.propose('proposeSaleContract', contract, treasurer.by);
  clock.at(clock.in(12), () => ship(company, saleId));
  clock.at(clock.in(30), async () => {
    // The importer pays, and the forwarder is paid.
    await settleBook(company, 2, stools.title);
    await sendWithApproval(treasurer.by, 'shareSaleProceeds', { saleId }, chair.by);
    await settleBook(company, cast.members.length, stools.title);
  });
}

/** Sends a mutation that needs a second person only above a limit, and has it approved if it does. */
async function sendWithApproval(sender: Actor, mutation: string, input: Record<string, unknown>, approver: Actor) {
  const payload = await sender.do<Proposing>(mutation, input, proposalSelection);
  if (payload.proposals.length > 0) await approver.decide(payload);
}

/**
 * Opens the sale, and records the members' promises, the local prices and the importer's offer. Returns the sale's id.
 */
async function collectOffer({ cast, clock, chair, consortiumId: book }: ExportCompany): Promise<string> {
  const target = pieces(stools.count * cast.members.length);
  const terms = { target, grades: [grade], priceAlone: 'What two traders on Ngong Road pay.' };
  const item = { name: 'Stool of grevillea wood', unit: 'stool', unitDecimals: 0 };
  const saleId = await chair.by.create('openJointSale', { book, title: stools.title, item, terms }, 'saleId');
  for (const { by, enterpriseId } of cast.members)
    await by.do('promiseToSell', { saleId, enterpriseId, promised: [{ grade, quantity: pieces(stools.count) }] });
  const traderPrices = { prices: pricedAt(stools.alone), evidence: paper('Prices of two traders') };
  await cast.by.verifier.do('noteGatePrices', { saleId, ...traderPrices, notedAt: clock.now });
  const offer = { buyerId: cast.suppliers['importer'], prices: pricedAt(stools.together) };
  const dates = { expiresAt: clock.in(7), deliveryDueAt: clock.in(14) };
  await chair.by.do('recordSaleOffer', { saleId, ...offer, ...dates, evidence: paper('Offer of Hansa Möbel') });
  return saleId;
}

const deliveriesQuery = `query Deliveries($id: ID!) {
  jointSale(id: $id) { parts(first: 50) { nodes { deliveries { deliveryId: id } } } }
}`;

/** The members hand over their stools, the importer accepts them as one lot, and the costs are recorded. */
async function ship({ cast, clock, chair, treasurer }: ExportCompany, saleId: string): Promise<void> {
  for (const { by, enterpriseId, name } of cast.members) {
    const countedStools = {
      grade,
      quantity: pieces(stools.count),
      weighedAt: clock.now,
      evidence: paper(`Slip, ${name}`),
    };
    await cast.by.inspector.propose('recordSaleDelivery', { saleId, enterpriseId, ...countedStools }, by);
  }
  const { parts } = await chair.by.read<{ parts: Nodes<{ deliveries: object[] }> }>(deliveriesQuery, { id: saleId });
  const deliveries = parts.nodes.flatMap((part) => part.deliveries);
  const lotId = await chair.by.create('sendSaleLot', { saleId, reference: 'Container 1', deliveries }, 'lotId');
  const result = {
    lotId,
    accepted: pieces(stools.count * deliveries.length),
    evidence: paper('Report of Hansa Möbel'),
  };
  await sendWithApproval(treasurer.by, 'recordSaleLotResult', result, chair.by);
  const shipping = { what: 'Shipping', amount: shillings(stools.shipping), supplierId: cast.suppliers['forwarder'] };
  for (const cost of [shipping, { what: 'Commission of 5%', amount: shillings(stools.commission) }])
    await sendWithApproval(chair.by, 'recordSaleCost', { saleId, borneBy: 'ALL', ...cost }, treasurer.by);
}
