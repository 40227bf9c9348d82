// A bulk purchase after its order.
import * as domain from '@jointly/domain';
import type { EnterpriseId } from '@jointly/kernel';
import { etb, kg, paper, supplierId, testAssociation, price } from '@jointly/domain/testing';
import { listInvoices } from '../books';
import { members } from '../founding';
import { created, type Play } from '../play';
import { ending, reason, type Detours } from './course';
import { enterAgain } from './entering-again';
import { settleAction } from './payments';
import { correctDeliveryDay } from './corrected-days';

export const purchaseOf = ({ world }: Play, purchaseId: string): domain.Purchase =>
  world.state(domain.bulkPurchaseStream(testAssociation, purchaseId));

const orderedKg = (play: Play, purchaseId: string): number =>
  Math.floor(Number(purchaseOf(play, purchaseId).confirmation?.quantity.value ?? 0));

function inspect(play: Play, purchaseId: string, deliveryId: string): void {
  const delivered = Number(purchaseOf(play, purchaseId).deliveries.get(deliveryId)?.quantity.value ?? 0);
  const rejected = delivered * play.dice.pick([0, 0, 0, 0, 0.25, 1]);
  const why = rejected > 0 && { rejectionReason: 'QUALITY' as const };
  const found = { accepted: kg(delivered - rejected), rejected: kg(rejected), ...why };
  play.officer(domain.InspectDelivery, { purchaseId, deliveryId, ...found });
}

function receive(play: Play, purchaseId: string, kilograms: number): void {
  const arrivedAt = play.now;
  play.wait(play.dice.pick([0, 0, 6]));
  const delivery = play.officer(domain.RecordDelivery, { purchaseId, quantity: kg(kilograms) }, arrivedAt);
  inspect(play, purchaseId, created(delivery, 'deliveryId'));
}

export function deliver(play: Play, purchaseId: string): void {
  const rest = orderedKg(play, purchaseId) - 30 * purchaseOf(play, purchaseId).deliveries.size;
  receive(play, purchaseId, rest + play.dice.pick([0, 0, -15, 4]));
  play.officer(domain.DeclareDeliveryComplete, { purchaseId });
}

export const anyTaxRates = ({ dice }: Play) =>
  dice.aside().pick([{}, { taxRate: '0.15' }, { taxRate: '0.07', freightTaxRate: '0.15' }, { taxRate: '0' }]);

function invoice(play: Play, purchaseId: string, kind: domain.CostKind, birr: number, credit?: { credits: string }) {
  const number = `${purchaseId.slice(-4)}-${play.ids(purchaseId, 'invoiceId').length}`;
  const lines = [{ kind, amount: etb(birr), ...play.dice.maybe({ taxRate: '0.15' }) }];
  play.officer(domain.RecordInvoice, { purchaseId, supplierId, number, lines, evidence: paper, ...credit });
  if (!play.dice.oneIn(5)) play.officer(domain.AbsorbExcessCost, { purchaseId, asLoss: !play.dice.oneIn(3) });
}

export const invoiceGoods = (play: Play, purchaseId: string): void =>
  invoice(play, purchaseId, 'GOODS', play.dice.typed(8 * orderedKg(play, purchaseId)));

const listBuyers = (play: Play, purchaseId: string) =>
  members.filter((id) => purchaseOf(play, purchaseId).confirmation?.shares.has(id));

function handOut(play: Play, purchaseId: string): void {
  const takers = listBuyers(play, purchaseId);
  const taken = takers.map((enterpriseId) => ({ enterpriseId, quantity: kg(play.dice.pick([30, 50, 0, 55])) }));
  play.officer(domain.RecordHandOut, { purchaseId, members: taken, evidence: paper });
}

function inspectAgain(play: Play, purchaseId: string): void {
  const deliveryId = play.anyId(purchaseId, 'deliveryId');
  play.officer(domain.WithdrawInspection, { purchaseId, deliveryId, reason });
  inspect(play, purchaseId, deliveryId);
  play.officer(domain.DeclareDeliveryComplete, { purchaseId });
}

function correctInvoice(play: Play, purchaseId: string): void {
  const corrects = play.anyId(purchaseId, 'invoiceId');
  const number = purchaseOf(play, purchaseId).invoices.get(corrects)?.number ?? 'None';
  const lines = [{ kind: 'GOODS' as const, amount: etb(7 * orderedKg(play, purchaseId)) }];
  play.officer(domain.RecordInvoice, { purchaseId, supplierId, number, lines, evidence: paper, corrects });
}

function correctBaseline(play: Play, purchaseId: string): void {
  const corrects =
    purchaseOf(play, purchaseId).baselines.findKey(({ basis }) => basis === 'STANDALONE') ?? 'baseline_none';
  const schedule = [{ from: '0', unitPrice: price('11.5') }];
  const source = { source: 'The shop', quotedAt: play.now, evidence: paper };
  play.officer(domain.DeclareBaseline, { purchaseId, basis: 'STANDALONE', schedule, ...source, corrects });
}

function correctCommitment(play: Play, purchaseId: string): void {
  const enterpriseId = play.dice.pick(listBuyers(play, purchaseId).toReversed());
  const quantity = kg(play.dice.pick([45, 20, 70, 0]));
  play.officer(domain.CorrectCommitment, { purchaseId, enterpriseId, quantity, evidence: paper });
}

function moveOrder(play: Play, purchaseId: string): void {
  const { termsVersion } = purchaseOf(play, purchaseId);
  const buyers = listBuyers(play, purchaseId).toReversed();
  const others = members.filter((id) => !buyers.includes(id));
  const pair = { fromEnterpriseId: play.dice.pick(buyers), enterpriseId: play.dice.pick(others) };
  const terms = { termsVersion, maximumLandedUnitPrice: price('11'), ...play.dice.maybe({ quantity: kg(10) }) };
  play.officer(domain.MovePurchaseOrder, { purchaseId, ...pair, ...terms, evidence: paper });
}

/** Mostly an order is set to zero first, so that goods are left over. */
function giveLeftover(play: Play, purchaseId: string): void {
  const buyers = listBuyers(play, purchaseId).toReversed();
  const zero = { purchaseId, enterpriseId: play.dice.pick(buyers), quantity: kg(0), evidence: paper };
  if (!play.dice.oneIn(4)) play.officer(domain.CorrectCommitment, zero);
  const enterpriseId = play.dice.pick([...members.filter((id) => !buyers.includes(id)), zero.enterpriseId]);
  const { termsVersion } = purchaseOf(play, purchaseId);
  const terms = { termsVersion, maximumLandedUnitPrice: price('15'), quantity: kg(play.dice.pick([10, 20])) };
  play.officer(domain.GiveLeftoverGoods, { purchaseId, enterpriseId, ...terms, evidence: paper });
}

export const afterOrder: Detours = {
  'it is called off': ending((play, purchaseId) => play.officer(domain.CancelBulkPurchase, { purchaseId, reason })),
  'only a part ever arrives': ending((play, purchaseId) => {
    receive(play, purchaseId, 30);
    play.officer(domain.DeclareDeliveryComplete, { purchaseId });
    invoice(play, purchaseId, 'GOODS', 240);
  }),
  'a member’s order is corrected': correctCommitment,
  'an order is moved to another member': moveOrder,
  'a part arrives early': (play, purchaseId) => receive(play, purchaseId, 30),
};

export const afterDelivery: Detours = {
  'an inspection is corrected': inspectAgain,
  'goods that are left over go to another member': giveLeftover,
  'freight is invoiced first': (play, purchaseId) => invoice(play, purchaseId, 'FREIGHT', 35),
};

export const afterInvoice: Detours = {
  'an invoice is voided and entered again': enterAgain,
  'a member’s invoice is replaced': (play, id) => {
    const { billingId, enterpriseId } = play.dice.pick(listInvoices(play.world, id).toReversed());
    const invoiceId = domain.memberInvoiceId(billingId, enterpriseId);
    play.officer(domain.ReplaceMemberInvoice, {
      action: { kind: 'bulkPurchase', id },
      enterpriseId: enterpriseId as EnterpriseId,
      invoiceId,
    });
  },
  'a member’s order is corrected after the bills': correctCommitment,
  'the day of a delivery is corrected': correctDeliveryDay,
  'members took other quantities': handOut,
  'an order is moved after the bills': moveOrder,
  'goods that are left over go to another member after the bills': giveLeftover,
  'the supplier sends a credit note': (play, purchaseId) =>
    invoice(play, purchaseId, 'GOODS', play.dice.typed(100), { credits: play.anyId(purchaseId, 'invoiceId') }),
  'freight is invoiced later': (play, purchaseId) => invoice(play, purchaseId, 'FREIGHT', play.dice.pick([900, 35])),
  'an inspection is corrected after the bills': inspectAgain,
  'an invoice is voided': (play, purchaseId) =>
    play.officer(domain.VoidInvoice, { purchaseId, invoiceId: play.anyId(purchaseId, 'invoiceId'), reason }),
  'an approved invoice is voided': (play, purchaseId) => {
    invoice(play, purchaseId, 'FREIGHT', 900);
    const [invoiceId = ''] = play.ids(purchaseId, 'invoiceId');
    play.officer(domain.VoidInvoice, { purchaseId, invoiceId, reason });
  },
  'the goods are invoiced again': invoiceGoods,
  'an invoice is corrected in one step': correctInvoice,
  'the baseline is corrected after the bills': correctBaseline,
  'everybody pays': settleAction,
  'it is opened again': (play, previousPurchaseId) =>
    play.officer(domain.OpenBulkPurchaseAgain, { previousPurchaseId, demandClosesAt: play.inDays(10) }),
};
