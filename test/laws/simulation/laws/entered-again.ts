// Law 3. No figure moves if a supplier's invoice is voided and entered again. Two plays are compared: `changed`, in
// which that happens, and `plain`, in which it does not.
import { BillRound, findOutputTax } from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import { billRound } from '../moves/round-billing';
import { Dice } from '../dice';
import { listActions } from '../moves/course';
import { billMembers, enterAgain } from '../moves/entering-again';
import { purchaseOf } from '../moves/purchase-settling';
import { roundOf } from '../moves/round-settling';
import { findSalesTax } from '../moves/sale-tax';
import type { Play } from '../play';
import { exemptHeldPrepayments, requireSameFigures } from './beside-the-point';
import { allExcept, type Law } from './law';

export const enteredAgain: Law = {
  title: 'Law 3, an invoice that is voided and entered again',
  async check({ history: { seed }, play, onNothingToCheck }) {
    const actions = ['bulkPurchase', 'orderRound'].flatMap((kind) => listActions(play, kind));
    const invoiced = actions.filter((id) => play.ids(id, 'invoiceId').length > 0);
    if (invoiced.length === 0) return onNothingToCheck?.();
    const actionId = new Dice(seed).pick(invoiced);
    const plain = play.fork().step('officers catch up, and days pass', (fork) => catchUp(fork, actionId), seed);
    const changed = plain.fork().step('the invoice is entered again', (fork) => enterAgain(fork, actionId), seed);
    if (changed.world.log.length === plain.world.log.length) return onNothingToCheck?.();
    const exempt = exemptHeldPrepayments(plain, changed, actionId);
    await requireSameFigures(changed, plain, allExcept(exempt));
  },
};

function catchUp(play: Play, actionId: string): void {
  for (const proposal of play.waiting) play.decide(proposal, 'approve');
  billMembers(play, actionId);
  if (hasOutdatedBills(play, actionId)) enterAgain(play, actionId);
  play.wait(play.dice.pick([130, 40, 1]));
}

/** Whether the delivery or the rate of tax has changed since the bills. Only the next invoice brings them up to date. */
function hasOutdatedBills(play: Play, actionId: string): boolean {
  if (play.progress.get(actionId)?.kind === 'orderRound') {
    const trial = play.fork();
    const { refusal } = billRound(trial, actionId);
    const code = refusal && trial.refusals.get(BillRound.type)?.code;
    return roundOf(play, actionId).hasLateGoods === true || code === 'INVOICE_ABOVE_RECEIPT';
  }
  const types = play.world.log.filter(({ stream }) => stream.endsWith(actionId)).map(({ type }) => type);
  const billedAt = types.lastIndexOf('CostsAllocated');
  const isDeliveryChanged = billedAt >= 0 && types.slice(billedAt).some((type) => /^(Delivery|Inspection)/.test(type));
  return isDeliveryChanged || hasOutdatedTax(play, actionId);
}

/** Voiding a purchase's invoices is how a treasurer gives its bills the association's new rate. A correction keeps the old one. */
function hasOutdatedTax(play: Play, purchaseId: string): boolean {
  const purchase = purchaseOf(play, purchaseId);
  const rules = ifSet({ salesTax: findSalesTax(play) });
  return findOutputTax(purchase, rules) !== findOutputTax({ ...purchase, invoices: purchase.invoices.clear() }, rules);
}
