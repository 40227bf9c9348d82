// What purchases and rounds have in common: a supplier's invoice is voided, and the same is entered again.
import { difference, omit, uniq } from 'es-toolkit';
import * as domain from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import type { Deed, Play } from '../play';
import { reason } from './course';
import { billRound, roundOf } from './round-billing';

type RoundPaper = Parameters<typeof domain.RecordRoundInvoice.decide>[0]['data'];

const isPurchase = (actionId: string): boolean => actionId.startsWith('purchase_');

/** A purchase bills by itself, unless its cost is above a member's maximum. */
export function billMembers(play: Play, actionId: string): void {
  if (isPurchase(actionId)) play.officer(domain.AbsorbExcessCost, { purchaseId: actionId, asLoss: true });
  else billRound(play, actionId);
}

/**
 * A round's invoice covers all that was received, unless it says otherwise. So the invoice that is entered again must
 * state the first one's quantities, and zero for goods that came after it. This returns its lines, if it needs any.
 */
function withoutLaterGoods({ world }: Play, entry: Deed, invoiceId: string) {
  const { roundId, lines, isPart, credits } = entry.data as Partial<RoundPaper>;
  const invoiceIndex = world.log.findIndex(
    ({ type, data }) => type === 'RoundInvoiceRecorded' && data['invoiceId'] === invoiceId,
  );
  if (!lines || invoiceIndex < 0 || isPart || credits) return {};
  const listArticles = ({ data }: RecordedEvent) =>
    (data['lines'] as RoundPaper['lines']).map(({ article }) => article);
  const paperEvent = world.log[invoiceIndex]!;
  const linesOfPaper = paperEvent.data['lines'] as RoundPaper['lines'];
  const laterEvents = world.log.slice(invoiceIndex).filter(({ data }) => data['roundId'] === roundId);
  const receivedArticles = laterEvents.filter(({ type }) => type === 'RoundReceiptRecorded').flatMap(listArticles);
  const receivedExtras = laterEvents
    .filter(({ type, data }) => type === 'RoundExtraSet' && data['received'])
    .map(({ data }) => data['code'] as string);
  const listedArticles = lines.map(({ article }) => article);
  const laterArticles = difference(
    uniq([...receivedArticles, ...receivedExtras, ...listArticles(paperEvent)]),
    listedArticles,
  );
  const findQuantity = (article: string) => linesOfPaper.find((line) => line.article === article)?.quantity ?? '0';
  return { lines: [...lines, ...laterArticles.map((article) => ({ article, quantity: findQuantity(article) }))] };
}

/** Finds the command that entered an invoice. If it waited for approval, other invoices may have been entered since. */
function findEntry({ world, story }: Play, type: string, actionId: string, invoiceId: string): Deed | undefined {
  const recorded = world.log.find(({ data }) => data['invoiceId'] === invoiceId && 'lines' in data)?.data;
  const describe = (input: object) => {
    const { number, credits, lines } = input as { number: string; credits?: string; lines: { kind?: string }[] };
    return [number, credits, lines[0]?.kind].join();
  };
  return story
    .filter((deed) => typeof deed !== 'string')
    .filter((deed) => deed.type === type && Object.values(deed.data as object).includes(actionId))
    .findLast(({ data }) => recorded && describe(data as object) === describe(recorded));
}

/** Voids the latest invoice or credit note of a joint action, enters it again, and bills the members. */
export function enterAgain(play: Play, actionId: string): void {
  const record = isPurchase(actionId) ? domain.RecordInvoice : domain.RecordRoundInvoice;
  const [invoiceId = ''] = play.ids(actionId, 'invoiceId');
  const entry = findEntry(play, record.type, actionId, invoiceId);
  if (!entry) return;
  // The returns of a moved basket belong to its new member.
  const paper = isPurchase(actionId)
    ? undefined
    : roundOf(play, actionId).invoices.find(({ owed }) => owed.invoiceId === invoiceId);
  const returned = paper?.returned?.map((goods) => omit(goods, ['withheld', 'taxRate']));
  const voided = isPurchase(actionId)
    ? play.officer(domain.VoidInvoice, { purchaseId: actionId, invoiceId, reason })
    : play.officer(domain.VoidRoundInvoice, { roundId: actionId, invoiceId, reason });
  if (voided.refusal) return;
  // Its voiding may still wait for a second person.
  const isVoided = play.world.log.some(({ type, data }) => type.endsWith('Voided') && data['invoiceId'] === invoiceId);
  if (!isVoided) return;
  if (play.dice.oneIn(2)) billMembers(play, actionId);
  // The invoice that a correction named is voided already.
  const again = {
    ...omit(entry.data as { corrects?: string }, ['corrects']),
    ...withoutLaterGoods(play, entry, invoiceId),
    ...(returned && { returned }),
  };
  play.officer(record as typeof domain.RecordInvoice, again as never);
  billMembers(play, actionId);
}
