// Law 3 for a supplier's invoice that is voided and entered again.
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
    const movesTrust =
      holdsPrepayment(plain, actionId) ||
      wasReplaced(changed, plain) ||
      wasSetOff(changed, plain) ||
      isPartlyDisputed(plain, actionId);
    await requireSameFigures(changed, plain, movesTrust ? savingsAndDeeds : undefined);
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
  const invoicedTo = (member: string, { world }: Play): number =>
    sumBy(listInvoices(world, actionId), ({ enterpriseId, lines, total }) =>
      enterpriseId === member && !lines.some(({ kind }) => kind === 'DECISION') ? total.minor : 0,
    );
  const largestChange = Math.max(...members.map((id) => Math.abs(invoicedTo(id, changed) - invoicedTo(id, plain))));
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

/** Exception: a dispute about one of a debt's items makes that a commitment of its own, and the new bill is one again. */
function isPartlyDisputed({ world }: Play, actionId: string): boolean {
  const items = listItems(world).filter(({ action }) => action?.id === actionId);
  return items.some(
    ({ continues, disputed, decidedBy }) =>
      (disputed ?? decidedBy) !== undefined &&
      items.some(({ itemId, left }) => itemId === continues?.billId && left > 0),
  );
}
