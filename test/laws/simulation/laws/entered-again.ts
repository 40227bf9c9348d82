// Law 3. No figure moves if a supplier's invoice is voided and entered again. Two plays are compared: `changed`, in
// which that happens, and `plain`, in which it does not. The functions marked "Exception" detect the cases in which
// figures may move.
import { sumBy } from 'es-toolkit';
import { BillRound } from '@jointly/domain';
import { billRound } from '../moves/round-billing';
import { listInvoices, listItems, listPostings } from '../books';
import { Dice } from '../dice';
import { members } from '../founding';
import { listActions } from '../moves/course';
import { billMembers, enterAgain } from '../moves/entering-again';
import { roundOf } from '../moves/round-settling';
import type { Play } from '../play';
import { holdsPrepayment, requireSameFigures, savingsAndDeeds } from './beside-the-point';
import type { Law } from './law';

export const enteredAgain: Law = {
  title: 'Law 3, an invoice that is voided and entered again',
  async check({ history: { seed }, play }) {
    const actions = ['bulkPurchase', 'orderRound'].flatMap((kind) => listActions(play, kind));
    const invoiced = actions.filter((id) => play.ids(id, 'invoiceId').length > 0);
    if (invoiced.length === 0) return;
    const actionId = new Dice(seed).pick(invoiced);
    const plain = play.fork().step('officers catch up, and days pass', (fork) => catchUp(fork, actionId), seed);
    const changed = plain.fork().step('the invoice is entered again', (fork) => enterAgain(fork, actionId), seed);
    if (hasOutdatedBills(plain, actionId) || isForgiven(plain, actionId) || movesCent(changed, plain, actionId)) return;
    const mayMoveReliability =
      holdsPrepayment(plain, actionId) ||
      wasReplaced(changed, plain) ||
      wasSetOff(changed, plain) ||
      isPartlyDisputed(plain, actionId);
    await requireSameFigures(changed, plain, mayMoveReliability ? savingsAndDeeds : undefined);
  },
};

function catchUp(play: Play, actionId: string): void {
  for (const proposal of play.waiting) play.decide(proposal, 'approve');
  billMembers(play, actionId);
  play.wait(play.dice.pick([130, 40, 1]));
}

/**
 * Exception: if the delivery has changed since the bills, they are provisional until the next invoice. A round's other
 * changes can't be billed either while its invoice asks for more than was received.
 */
function hasOutdatedBills(play: Play, actionId: string): boolean {
  if (play.progress.get(actionId)?.kind === 'orderRound') {
    const trial = play.fork();
    const { refusal } = billRound(trial, actionId);
    const code = refusal && trial.refusals.get(BillRound.type)?.code;
    return roundOf(play, actionId).hasLateGoods === true || code === 'INVOICE_ABOVE_RECEIPT';
  }
  const types = play.world.log.filter(({ stream }) => stream.endsWith(actionId)).map(({ type }) => type);
  const billedAt = types.lastIndexOf('CostsAllocated');
  return billedAt >= 0 && types.slice(billedAt).some((type) => /^(Delivery|Inspection)/.test(type));
}

/** Exception: a debt to the supplier that was written off is owed again with a new invoice. */
const isForgiven = ({ world }: Play, actionId: string): boolean =>
  listItems(world).some(
    ({ whose, action, lost }) => whose.party.kind === 'SUPPLIER' && action?.id === actionId && lost > 0,
  );

/** Exception: the invoice's id decides who pays an odd cent, so that cent can move to another member. */
function movesCent(changed: Play, plain: Play, actionId: string): boolean {
  const sumInvoiced = (member: string, { world }: Play): number => {
    const invoices = listInvoices(world, actionId)
      .filter(({ enterpriseId }) => enterpriseId === member)
      .filter(({ lines }) => !lines.some(({ kind }) => kind === 'DECISION'));
    return sumBy(invoices, ({ total }) => total.minor);
  };
  const largestChange = Math.max(...members.map((id) => Math.abs(sumInvoiced(id, changed) - sumInvoiced(id, plain))));
  return largestChange === 1 || largestChange === 2;
}

const listNewPostings = (changed: Play, plain: Play) =>
  listPostings(changed.world).slice(listPostings(plain.world).length);

/** Exception: a later invoice for the same cost that was approved beside the voided one takes over its due date. */
const wasReplaced = (changed: Play, plain: Play): boolean =>
  listNewPostings(changed, plain).some(({ itemId }) => itemId.endsWith('-redated'));

/** Exception: a billing in between can give a member credit. What that was set off against stays settled. */
const wasSetOff = (changed: Play, plain: Play): boolean =>
  listNewPostings(changed, plain).some(
    ({ party, amount, undoes, matches }) =>
      party.kind === 'MEMBER' && amount.minor < 0 && !undoes && matches.length > 0,
  );

/**
 * Exception: if a debt has several items and one is disputed, that item counts as a commitment of its own. The bill
 * that is entered again counts as a single commitment.
 */
function isPartlyDisputed({ world }: Play, actionId: string): boolean {
  const items = listItems(world).filter(({ action }) => action?.id === actionId);
  return items.some(({ continues, disputed, decidedBy }) => {
    const wasDisputed = (disputed ?? decidedBy) !== undefined;
    return wasDisputed && items.some(({ itemId, left }) => itemId === continues?.billId && left > 0);
  });
}
