// Gives the marks that are known when an entry takes effect.
import { absoluteAmount, type AccountEvent } from '@jointly/domain';
import { indexBy, money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { compact, sumBy, union, unionBy, uniqBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Tables } from '../tables';
import type { Entry } from './documents';
import type { MarkDetail, ReviewMark } from './mark-documents';
import { findRise } from './rises';

const addMarks = (id: string, marks: readonly (ReviewMark | false | undefined)[], { entries }: Tables): void =>
  entries.update(id, (entry) => ({ marks: union(entry.marks, compact(marks)) }));

/** Gives a mark together with what it saw. */
export function addMark(id: string, detail: MarkDetail, tables: Tables): void {
  addMarks(id, [detail.mark], tables);
  tables.entries.update(id, ({ seen = [] }) => ({ seen: uniqBy([...seen, detail], ({ mark }) => mark) }));
}

/** A mistake in a cash entry shows at the next count, within about a week. */
const cashMistakeDays = 7;

/** A bank can take a payment back, but cash does not bounce. Call this once the entry is stored. */
export function markCashTakenBack(entry: Entry, replacedId: string | undefined, tables: Tables): void {
  const receipt = tables.entries.get(entry.undoes ?? replacedId ?? '');
  if (!receipt?.isCashIn || !receipt.amount || daysBetween(receipt.at, entry.at) <= cashMistakeDays) return;
  const amount = absoluteAmount(receipt.amount);
  // A correction keeps what it enters again as received, in cash or not.
  const kept = entry.undoes ? 0 : Math.max(0, -(entry.amount?.minor ?? 0));
  if (kept >= amount.minor) return;
  const saw = { earlier: receipt.sequence, comparedAt: receipt.datedAt, days: daysBetween(receipt.at, entry.at) };
  const difference = money(amount.minor - kept, amount.currency);
  addMark(entry.id, { mark: 'CASH_TAKEN_BACK', ...saw, amount, difference }, tables);
}

/** Compares an approved price list with the supplier's prices so far, article by article. */
export function replacePrices(priceListId: string, supplierId: string, { articles }: Tables) {
  const { listed = [], currency } = articles.get(priceListId) ?? {};
  const before = articles.get(supplierId)?.listed ?? [];
  articles.put(supplierId, { listed: unionBy(listed, before, ({ code }) => code) });
  const byCode = indexBy(before, 'code');
  const compared = listed.map(({ code, name, prices }) => ({ name, before: byCode.get(code)?.prices, after: prices }));
  return currency ? findRise(compared, currency) : undefined;
}

/** Follows what is said about the payment of each bill, and marks the write-off of a bill whose payment is in doubt. */
export function followBills(
  { type, data, stream, sequence, recordedAt }: Recorded<AccountEvent>,
  tables: Tables,
): void {
  const { bills, entries } = tables;
  const note = (id: string, change: object) => bills.put(id, { ...bills.get(id), ...change });
  const unenteredOf = ({ itemId }: { readonly itemId: string }) => bills.get(itemId)?.unentered ?? 0;
  if (type === 'PaymentReported') note(data.itemId, { unentered: unenteredOf(data) + data.amount.minor });
  if (type === 'PaymentNoticeWithdrawn') note(data.itemId, { unentered: 0 });
  if (type !== 'ItemPosted') return;
  const { itemId, kind, undoes, standing, amount } = data;
  if (kind === 'PAYMENT') {
    // The payment may also go to other bills than the one that the member named.
    const reported = sumBy(standing, unenteredOf);
    for (const { itemId: id, open } of standing)
      if (undoes && open > 0)
        note(id, { reversal: { earlier: sequence, comparedAt: recordedAt, amount: absoluteAmount(amount) } });
      else if (reported > 0) note(id, { unentered: open && Math.max(0, reported + amount.minor) });
    // What these bills can't explain was meant for others on the account.
    if (reported > 0)
      note(stream, { unentered: Math.max(0, reported + amount.minor - sumBy(standing, ({ open }) => open)) });
  }
  const writeOff = kind === 'WRITE_OFF' && !undoes && entries.get(itemId);
  if (!writeOff) return;
  for (const { itemId: id, dueAt } of standing) {
    const { reversal, unentered = bills.get(stream)?.unentered } = bills.get(id) ?? {};
    if (dueAt && writeOff.at < dueAt)
      addMark(itemId, { mark: 'BEFORE_DUE', comparedAt: dueAt, days: daysBetween(writeOff.at, dueAt) }, tables);
    if (reversal) addMark(itemId, { mark: 'AFTER_REVERSAL', ...reversal }, tables);
    if (unentered) addMark(itemId, { mark: 'LESS_THAN_REPORTED', amount: money(unentered, amount.currency) }, tables);
  }
}
