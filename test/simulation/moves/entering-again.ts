// What purchases and rounds have in common: a supplier's invoice is voided, and the same is entered again.
import { omit } from 'es-toolkit';
import * as domain from '@jointly/domain';
import type { Deed, Play } from '../play';
import { reason } from './course';

const isPurchase = (actionId: string): boolean => actionId.startsWith('purchase_');

/** A purchase bills by itself, unless its cost is above a member's maximum. */
export function billMembers(play: Play, actionId: string): void {
  if (isPurchase(actionId)) play.officer(domain.AbsorbExcessCost, { purchaseId: actionId, asLoss: true });
  else play.officer(domain.BillRound, { roundId: actionId, isBeforeInvoice: true });
}

/** Takes the latest invoice or credit note. */
export function enterAgain(play: Play, actionId: string): void {
  const record = isPurchase(actionId) ? domain.RecordInvoice : domain.RecordRoundInvoice;
  const isEntry = (deed: string | Deed): deed is Deed =>
    typeof deed !== 'string' && deed.type === record.type && Object.values(deed.data as object).includes(actionId);
  const entry = play.story.findLast(isEntry);
  const [invoiceId] = play.ids(actionId, 'invoiceId');
  if (!invoiceId || !entry) return;
  const voided = isPurchase(actionId)
    ? play.officer(domain.VoidInvoice, { purchaseId: actionId, invoiceId, reason })
    : play.officer(domain.VoidRoundInvoice, { roundId: actionId, invoiceId, reason });
  // Its voiding may still wait for a second person.
  if (
    voided.refusal ||
    !play.world.log.some(({ type, data }) => type.endsWith('Voided') && data['invoiceId'] === invoiceId)
  )
    return;
  if (play.dice.oneIn(2)) billMembers(play, actionId);
  // The invoice that a correction named is voided already.
  play.officer(record as typeof domain.RecordInvoice, omit(entry.data as { corrects?: string }, ['corrects']) as never);
  billMembers(play, actionId);
}
