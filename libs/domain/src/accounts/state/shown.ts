// Keeps `shown`, the history of what a member's account showed as open of each bill. Lateness is judged by it, since an
// officer's wrong entry must not make a member late.
//
// A payment that the bank returns is different, since the member knew that it had not paid. So it is taken out of that
// history: a bill of 100 that looked paid from 5 March until the payment bounced on 10 May then counts as open all that
// time. A payment's "difference" is a small unpaid rest that was let go with it.
import { sumBy, uniq } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import type { Effects, Posting } from '../events';
import { findOriginalItemId, type OpenAccount } from './account';
import { getMatches, settlingCredits } from './balances';
import { listShownAsWhole } from './continued-bills';
import { differenceId, paymentOfDifference, replacedReversalId } from './item-ids';
import type { Item, Shown } from './items';

/** For each payment whose part in this bill an event has changed, says how much of the bill it settles now. */
function sumChangedPayments(account: OpenAccount, bill: Item, { matches }: Effects): Record<string, number> {
  const changes = matches.filter(({ debit }) => debit === bill.itemId);
  const creditIds = uniq(changes.map(({ credit }) => paymentOfDifference(credit) ?? credit));
  const paymentIds = creditIds.filter((id) => account.items.get(id)?.kind === 'PAYMENT');
  const credits = settlingCredits(account, bill);
  return Object.fromEntries(
    paymentIds.map((id) => [id, sumMinor(credits.filter(({ credit }) => credit.itemId === id))]),
  );
}

/** Passes the history of a wrong payment to the one that corrects it, as far as that settles the bill too. */
function withCorrectedPayment(shown: readonly Shown[], wrongId: string, paymentId: string, settled: number): Shown[] {
  return shown.map((entry) => {
    const { [wrongId]: minor, ...others } = entry.payments ?? {};
    return minor === undefined ? entry : { ...entry, payments: { ...others, [paymentId]: Math.min(minor, settled) } };
  });
}

/** Adds the present moment to the history of each bill that an event has touched. */
export function withShownBills(
  account: OpenAccount,
  effects: Effects & { readonly itemId?: string },
  at: Instant,
): OpenAccount {
  const { itemId: postedId = '' } = effects;
  // If the posted item corrects a payment, this is the id of that wrong payment.
  const wrongId = account.items.get(replacedReversalId(postedId))?.undoes;
  let { items } = account;
  for (const { itemId, open, dueAt } of effects.standing) {
    const bill = getOrThrow(items, itemId);
    if (bill.minor <= 0 || !dueAt) continue;
    const payments = sumChangedPayments(account, bill, effects);
    // A part that was split off a bill begins with that bill's history.
    let shown = bill.shown ?? listShownAsWhole(items, bill, at);
    if (wrongId && payments[postedId]) shown = withCorrectedPayment(shown, wrongId, postedId, payments[postedId]);
    // The small difference of a returned payment is reversed only after that payment.
    const returned = sumBy(settlingCredits(account, bill), ({ credit, minor }) => (credit.wasReturned ? minor : 0));
    const entry = { at, open: open + returned, ...(Object.keys(payments).length > 0 && { payments }) };
    items = updateOrThrow(items, itemId, { shown: shown.concat(entry) });
  }
  return { ...account, items };
}

/** Lists the ids of the bills that a payment, or its difference, has ever settled. */
export function listBillIdsOfPayment(account: OpenAccount, paymentId: string): string[] {
  const creditIds = [paymentId, differenceId(paymentId)].filter((id) => account.items.has(id));
  return uniq(creditIds.flatMap((id) => getMatches(account, id).map(({ debit }) => debit)));
}

/** Adds what a payment settled at each moment to the open amounts of a history, or takes it off again. */
function shiftByPayment(shown: readonly Shown[], paymentId: string, sign: 1 | -1): Shown[] {
  let settled = 0;
  return shown.map((entry) => {
    settled = entry.payments?.[paymentId] ?? settled;
    return { ...entry, open: entry.open + sign * settled };
  });
}

/** Takes a payment out of its bills' histories if a reversal says that it was returned. Any other reversal puts it back. */
export function withReturnNoted(account: OpenAccount, { kind, undoes, isReturned = false }: Posting): OpenAccount {
  if (kind !== 'PAYMENT' || !undoes) return account;
  const paymentId = findOriginalItemId(account.items, undoes);
  const { wasReturned = false } = getOrThrow(account.items, paymentId);
  if (wasReturned === isReturned) return account;
  let items = updateOrThrow(account.items, paymentId, { wasReturned: isReturned });
  for (const billId of listBillIdsOfPayment(account, paymentId)) {
    const { shown } = getOrThrow(items, billId);
    if (shown) items = updateOrThrow(items, billId, { shown: shiftByPayment(shown, paymentId, isReturned ? 1 : -1) });
  }
  return { ...account, items };
}
