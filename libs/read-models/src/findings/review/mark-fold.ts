// The auditor's review marks entries that deserve a look. This file has the checks that run while the log is folded:
// cash receipts that are taken back late, rises in price lists, and write-offs of bills that may have been paid.
import { absoluteAmount, type AccountEvent } from '@jointly/domain';
import { indexBy, money } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { sumBy, union, unionBy, uniqBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Tables } from '../tables';
import type { Entry } from './documents';
import type { MarkDetail } from './mark-documents';
import { findRise } from './rises';

/** Gives an entry a mark, together with the details that explain it. */
export function addMark(id: string, detail: MarkDetail, { entries }: Tables): void {
  entries.update(id, ({ marks, seen = [] }) => ({
    marks: union(marks, [detail.mark]),
    seen: uniqBy([...seen, detail], ({ mark }) => mark),
  }));
}

/** A mistake in a cash entry shows at the next count, within about a week. */
const cashMistakeDays = 7;

/**
 * Marks an entry that reverses or lowers a cash receipt after more than a week. A bank can take a payment back, but
 * cash does not bounce. Call this once the entry is stored.
 */
export function markCashTakenBack(entry: Entry, replacedId: string | undefined, tables: Tables): void {
  const receipt = tables.entries.get(entry.undoes ?? replacedId ?? '');
  if (!receipt?.isCashIn || !receipt.amount) return;
  const days = daysBetween(receipt.at, entry.at);
  if (days <= cashMistakeDays) return;
  const amount = absoluteAmount(receipt.amount);
  // A correction enters a new amount, below zero if it is received. Only the rest of the receipt is taken back.
  const enteredMinor = entry.amount?.minor ?? 0;
  const stillReceivedMinor = entry.undoes ? 0 : Math.max(0, -enteredMinor);
  if (stillReceivedMinor >= amount.minor) return;
  const details = { earlier: receipt.sequence, comparedAt: receipt.datedAt, days };
  const difference = money(amount.minor - stillReceivedMinor, amount.currency);
  addMark(entry.id, { mark: 'CASH_TAKEN_BACK', ...details, amount, difference }, tables);
}

/** Stores an approved price list as the supplier's latest prices, and returns how they differ from the earlier ones. */
export function replacePrices(priceListId: string, supplierId: string, { articles }: Tables) {
  const { listed = [], currency } = articles.get(priceListId) ?? {};
  const earlierArticles = articles.get(supplierId)?.listed ?? [];
  articles.put(supplierId, { listed: unionBy(listed, earlierArticles, ({ code }) => code) });
  const byCode = indexBy(earlierArticles, 'code');
  const priceComparisons = listed.map(({ code, name, prices }) => ({
    name,
    before: byCode.get(code)?.prices,
    after: prices,
  }));
  return currency ? findRise(priceComparisons, currency) : undefined;
}

/** Follows what is said about the payment of each bill, and marks the write-off of a bill whose payment is in doubt. */
export function followBills(event: Recorded<AccountEvent>, tables: Tables): void {
  if (event.type === 'PaymentReported') {
    const { itemId, amount } = event.data;
    storeDoubts(itemId, { unentered: readUnentered(itemId, tables) + amount.minor }, tables);
  }
  if (event.type === 'PaymentNoticeWithdrawn') storeDoubts(event.data.itemId, { unentered: 0 }, tables);
  if (event.type !== 'ItemPosted') return;
  if (event.data.kind === 'PAYMENT') followPayment(event, tables);
  if (event.data.kind === 'WRITE_OFF' && !event.data.undoes) markWriteOff(event, tables);
}

/** In this event, `standing` lists the bills that the posting changed, each with the amount that is still open. */
type Posted = RecordedOfType<AccountEvent, 'ItemPosted'>;

/** Stores doubts about the payment of a bill. With an account's stream as `id`, they concern the whole account. */
function storeDoubts(id: string, change: ReturnType<Tables['bills']['getOrThrow']>, { bills }: Tables): void {
  bills.put(id, { ...bills.get(id), ...change });
}

/** Returns what the member reported as paid for a bill and nobody has entered, in minor units. */
const readUnentered = (billId: string, { bills }: Tables): number => bills.get(billId)?.unentered ?? 0;

/** Compares a payment with what the member reported. If it reported 1,000 and 700 are entered, 300 stay unentered. */
function followPayment({ data, stream, sequence, recordedAt }: Posted, tables: Tables): void {
  const { undoes, standing: bills, amount } = data;
  // The payment may also go to other bills than the one that the member named.
  const reportedAmount = sumBy(bills, ({ itemId }) => readUnentered(itemId, tables));
  // A payment that comes in is below zero.
  const unenteredRest = reportedAmount + amount.minor;
  for (const { itemId, open } of bills) {
    const isOpenAgain = Boolean(undoes) && open > 0;
    if (isOpenAgain) {
      const reversal = { earlier: sequence, comparedAt: recordedAt, amount: absoluteAmount(amount) };
      storeDoubts(itemId, { reversal }, tables);
    } else if (reportedAmount > 0) {
      const isPaidInFull = open === 0;
      storeDoubts(itemId, { unentered: isPaidInFull ? 0 : Math.max(0, unenteredRest) }, tables);
    }
  }
  if (reportedAmount > 0) {
    // An unentered amount beyond what these bills still owe was meant for other bills. It is stored for the whole
    // account, with the account's stream as the key.
    const openAmount = sumBy(bills, ({ open }) => open);
    storeDoubts(stream, { unentered: Math.max(0, unenteredRest - openAmount) }, tables);
  }
}

/** Marks a write-off if its bill was not due yet, had a payment reversed, or was reported as paid by the member. */
function markWriteOff({ data, stream }: Posted, tables: Tables): void {
  const { itemId: writeOffId, standing: bills, amount } = data;
  const writeOff = tables.entries.get(writeOffId);
  if (!writeOff) return;
  const markWith = (detail: MarkDetail) => addMark(writeOffId, detail, tables);
  for (const { itemId: billId, dueAt } of bills) {
    const doubts = tables.bills.get(billId);
    const unentered = doubts?.unentered ?? tables.bills.get(stream)?.unentered;
    if (dueAt && writeOff.at < dueAt) {
      markWith({ mark: 'BEFORE_DUE', comparedAt: dueAt, days: daysBetween(writeOff.at, dueAt) });
    }
    if (doubts?.reversal) markWith({ mark: 'AFTER_REVERSAL', ...doubts.reversal });
    if (unentered) markWith({ mark: 'LESS_THAN_REPORTED', amount: money(unentered, amount.currency) });
  }
}
