// Gives the marks that are known when an entry takes effect.
import type { AccountEvent } from '@jointly/domain';
import { indexBy } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { compact, sumBy, union, unionBy } from 'es-toolkit';
import type { Tables } from '../tables';
import type { ReviewMark } from './mark-documents';
import { findRise } from './prices';

export const addMarks = (id: string, marks: readonly (ReviewMark | false | undefined)[], { entries }: Tables): void =>
  entries.update(id, (entry) => ({ marks: union(entry.marks, compact(marks)) }));

/** Compares an approved price list with the supplier's prices so far, article by article. */
export function replacePrices(priceListId: string, supplierId: string, { articles }: Tables) {
  const [before = [], after = []] = [supplierId, priceListId].map((id) => articles.get(id)?.listed);
  articles.put(supplierId, { listed: unionBy(after, before, ({ code }) => code) });
  const byCode = indexBy(before, 'code');
  return findRise(after.map(({ code, prices }) => [byCode.get(code)?.prices, prices]));
}

/** Follows what is said about the payment of each bill, and marks the write-off of a bill whose payment is in doubt. */
export function followBills({ type, data, stream }: Recorded<AccountEvent>, tables: Tables): void {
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
      if (undoes && open > 0) note(id, { wasReversed: true });
      else if (reported > 0) note(id, { unentered: open && Math.max(0, reported + amount.minor) });
    // What these bills can't explain was meant for others on the account.
    if (reported > 0)
      note(stream, { unentered: Math.max(0, reported + amount.minor - sumBy(standing, ({ open }) => open)) });
  }
  const writeOff = kind === 'WRITE_OFF' && !undoes && entries.get(itemId);
  if (!writeOff) return;
  for (const { itemId: id, dueAt } of standing) {
    const { wasReversed, unentered = bills.get(stream)?.unentered } = bills.get(id) ?? {};
    const isEarly = dueAt && writeOff.at < dueAt;
    addMarks(
      itemId,
      [isEarly && 'BEFORE_DUE', wasReversed && 'AFTER_REVERSAL', !!unentered && 'LESS_THAN_REPORTED'],
      tables,
    );
  }
}
