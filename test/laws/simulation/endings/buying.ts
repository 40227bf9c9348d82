import * as domain from '@jointly/domain';
import { etb, kg, paper, supplierId } from '@jointly/domain/testing';
import { purchase } from '../moves/purchase';
import { purchaseOf } from '../moves/purchase-settling';
import { round } from '../moves/round';
import { articlesOf, billRound as bill } from '../moves/round-billing';
import { invoiceAndBill, receive, roundOf } from '../moves/round-settling';
import type { Play } from '../play';
import { reason, type Ending } from './ending';

/** Voids the purchase's invoices if one of them is still not approved. Credit notes go before their invoices. */
function withdrawUndecided(play: Play, purchaseId: string): void {
  const { invoices } = purchaseOf(play, purchaseId);
  const hasUnapprovedInvoice = invoices.some(({ voided, approval = 'GIVEN' }) => !voided && approval !== 'GIVEN');
  if (hasUnapprovedInvoice)
    for (const invoiceId of play.ids(purchaseId, 'invoiceId'))
      play.officer(domain.VoidInvoice, { purchaseId, invoiceId, reason });
}

function settlePurchase(play: Play, purchaseId: string): void {
  withdrawUndecided(play, purchaseId);
  for (const [deliveryId, { quantity, inspection }] of purchaseOf(play, purchaseId).deliveries)
    if (!inspection)
      play.officer(domain.InspectDelivery, { purchaseId, deliveryId, accepted: quantity, rejected: kg(0) });
  play.officer(domain.DeclareDeliveryComplete, { purchaseId });
  const { invoices } = purchaseOf(play, purchaseId);
  const invoice = { supplierId, number: `last-${play.world.log.length}`, evidence: paper };
  if (invoices.every(({ voided }) => Boolean(voided)))
    play.officer(domain.RecordInvoice, { purchaseId, ...invoice, lines: [{ kind: 'GOODS', amount: etb(240) }] });
  play.officer(domain.AbsorbExcessCost, { purchaseId, asLoss: true });
}

export const purchaseEnding: Ending = {
  course: purchase,
  findUnfinished(play, purchaseId) {
    const state = purchaseOf(play, purchaseId);
    return state.status === 'UNDERWAY' ? `its phase is ${domain.derivePurchasePhase(state)}` : undefined;
  },
  proceed: settlePurchase,
  callOff: (play, purchaseId) => play.officer(domain.CancelBulkPurchase, { purchaseId, reason }),
};

const awaitsInvoice = (play: Play, roundId: string): boolean =>
  domain.awaitsInvoice(roundOf(play, roundId), articlesOf(play, roundId));

/** Officers follow the advice of a refused billing. */
function billRound(play: Play, roundId: string): void {
  const { refusal } = bill(play, roundId);
  const code = refusal && play.refusals.get(domain.BillRound.type)?.code;
  if (code === 'INVOICE_ABOVE_RECEIPT')
    for (const invoiceId of play.ids(roundId, 'invoiceId'))
      play.officer(domain.VoidRoundInvoice, { roundId, invoiceId, reason });
  if (code === 'SAME_PERSON')
    for (const { key } of domain.figuresToAccept(roundOf(play, roundId), articlesOf(play, roundId)))
      play.officer(domain.AcceptRoundFigures, { roundId, accepts: [key] });
}

function settleRound(play: Play, roundId: string): void {
  if (roundOf(play, roundId).status === 'ORDERED') receive(play, roundId);
  if (!roundOf(play, roundId).receipt) return;
  billRound(play, roundId);
  if (awaitsInvoice(play, roundId)) invoiceAndBill(play, roundId);
}

export const roundEnding: Ending = {
  course: round,
  findUnfinished(play, roundId) {
    const state = roundOf(play, roundId);
    if (domain.isCalledOff(state)) return undefined;
    if (!state.receipt) return `its phase is ${state.status}`;
    if (awaitsInvoice(play, roundId)) return 'an invoice is awaited';
    return state.isUnbilled ? 'members are not billed' : undefined;
  },
  proceed: settleRound,
  callOff: (play, roundId) => play.officer(domain.CancelOrderRound, { roundId, reason }),
};
