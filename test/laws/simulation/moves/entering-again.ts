// What purchases and rounds have in common: a supplier's invoice is voided, and the same is entered again.
import { difference, omit, uniq } from 'es-toolkit';
import * as domain from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import type { Deed, Play } from '../play';
import { reason } from './course';
import { billRound } from './round-billing';

type RoundPaper = Parameters<typeof domain.RecordRoundInvoice.decide>[0]['data'];

const isPurchase = (actionId: string): boolean => actionId.startsWith('purchase_');

/** A purchase bills by itself, unless its cost is above a member's maximum. */
export function billMembers(play: Play, actionId: string): void {
  if (isPurchase(actionId)) play.officer(domain.AbsorbExcessCost, { purchaseId: actionId, asLoss: true });
  else billRound(play, actionId);
}

/** A round's invoice covers all that was received, unless it says otherwise. So it must name the goods that came after it. */
function withoutLaterGoods({ world }: Play, entry: Deed, invoiceId: string) {
  const { roundId, lines, isPart, credits } = entry.data as Partial<RoundPaper>;
  const place = world.log.findIndex(
    ({ type, data }) => type === 'RoundInvoiceRecorded' && data['invoiceId'] === invoiceId,
  );
  if (!lines || place < 0 || isPart || credits) return {};
  const articlesIn = ({ data }: RecordedEvent) => (data['lines'] as RoundPaper['lines']).map(({ article }) => article);
  const receipts = world.log
    .slice(place)
    .filter(({ type, data }) => type === 'RoundReceiptRecorded' && data['roundId'] === roundId);
  const extras = world.log
    .slice(place)
    .flatMap(({ type, data }) =>
      type === 'RoundExtraSet' && data['roundId'] === roundId && data['received'] ? (data['code'] as string) : [],
    );
  const later = difference(
    uniq([...receipts.flatMap(articlesIn), ...extras]),
    world.log.slice(place, place + 1).flatMap(articlesIn),
  );
  return { lines: [...lines, ...later.map((article) => ({ article, quantity: '0' }))] };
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
  const again = {
    ...omit(entry.data as { corrects?: string }, ['corrects']),
    ...withoutLaterGoods(play, entry, invoiceId),
  };
  play.officer(record as typeof domain.RecordInvoice, again as never);
  billMembers(play, actionId);
}
