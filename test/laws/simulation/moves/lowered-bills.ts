// A bill is lowered and raised again, with or without a refund in between.
import * as domain from '@jointly/domain';
import { etb, paper, supplierId } from '@jointly/domain/testing';
import { daysAfter, money } from '@jointly/kernel';
import { isMembersBill, listDebts, listItems, type AccountItem } from '../books';
import { attempt, type Play } from '../play';
import { reason, type Moves } from './course';
import { disputeBill } from './disputes';
import { callFair } from './fair';
import { pay, payBack } from './payments';
import { buyAtKnownPrice } from './purchase-known-price';
import { purchaseOf } from './purchase-settling';

/** A joint action that has billed its members. `setCost` corrects its cost to a share of the first one. */
type Billing = (play: Play) => { readonly id: string; readonly setCost: (share: number) => void };

const fair: Billing = (play) => {
  const { campaignId, enterpriseIds } = callFair(play);
  function setCost(share: number): void {
    const cost = { line: 'Stands', amount: etb(Math.max(1, Math.round(1300 * share))), supplierId, evidence: paper };
    const [corrects] = play.ids(campaignId, 'costId');
    if (corrects) play.officer(domain.RecordCampaignCost, { campaignId, ...cost, corrects });
    else play.officer(domain.EndCampaign, { campaignId, enterpriseIds, costs: [cost] });
  }
  return { id: campaignId, setCost };
};

const purchase: Billing = (play) => {
  const purchaseId = buyAtKnownPrice(play);
  const { number, total } = play.dice.pick([...purchaseOf(play, purchaseId).invoices.values()]);
  function setCost(share: number): void {
    const [invoiceId = ''] = play.ids(purchaseId, 'invoiceId');
    play.officer(domain.VoidInvoice, { purchaseId, invoiceId, reason });
    const lines = [{ kind: 'GOODS' as const, amount: money(Math.round(total.minor * share), 'ETB') }];
    if (share > 0) play.officer(domain.RecordInvoice, { purchaseId, supplierId, number, lines, evidence: paper });
  }
  return { id: purchaseId, setCost };
};

const listOpenBills = ({ world }: Play, actionId: string) =>
  listDebts(world).filter((debt) => isMembersBill(debt) && debt.action?.id === actionId);

function payAll(play: Play, { action, whose }: AccountItem, paidAt = play.now): void {
  for (const bill of listOpenBills(play, action!.id))
    if (bill.whose.party.id === whose.party.id) pay(play, bill, { paidAt, evidence: paper });
}

function refund(play: Play, { whose }: AccountItem): void {
  for (const item of listItems(play.world))
    if (item.kind === 'PAYMENT' && item.minor < 0 && item.open > 0 && item.whose.party.id === whose.party.id)
      payBack(play, item);
}

const refundAndRaise = (billing: Billing) => (play: Play) => {
  const { dice, world } = play;
  const { id, setCost } = billing(play);
  const bill = dice.pick(listOpenBills(play, id));
  const paidAt = daysAfter(bill.dues[0]!.dueAt, dice.pick([-5, -5, 17]));
  world.passTime(daysAfter(paidAt, dice.pick([20, 0])));
  payAll(play, bill, paidAt);
  play.wait(1);
  setCost(dice.pick([0.6, 0.6, 0]));
  if (!dice.oneIn(4)) refund(play, bill);
  for (const share of [0.9, dice.pick([0.89, 0.7, 1])]) {
    play.wait(dice.pick([40, 2]));
    setCost(share);
    play.wait(dice.pick([5, 5, 35]));
    if (!dice.oneIn(4)) payAll(play, bill);
  }
};

const lowerAndRaise = (billing: Billing) => (play: Play) => {
  const { dice, world } = play;
  const { id, setCost } = billing(play);
  const bill = dice.pick(listOpenBills(play, id));
  if (dice.oneIn(4)) attempt(() => disputeBill(play, bill));
  setCost(dice.pick([0.1, 0]));
  payAll(play, bill);
  world.passTime(daysAfter(bill.dues[0]!.dueAt, dice.pick([20, 20, -2, -10])));
  setCost(1);
  play.wait(dice.pick([5, 5, 35]));
  payAll(play, bill);
};

export const loweredBillMoves: Moves = {
  'a fair refunds a member, and then costs more': refundAndRaise(fair),
  'a purchase refunds a member, and then costs more': refundAndRaise(purchase),
  'a friend lowers a fair’s bill over its due day': lowerAndRaise(fair),
  'a friend lowers a purchase’s bill over its due day': lowerAndRaise(purchase),
};
