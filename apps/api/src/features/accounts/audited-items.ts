// Shows an auditor the account items as they stood at the end of the permit's period. Like the books, this goes by
// accounting dates, so a payment of the period counts even if it was entered later.
import { sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { indexBy, money, type Instant } from '@jointly/kernel';
import { wholeList, type ItemDocument } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import { findPeriod } from './book-rights';

/** The moment from which the viewer may not follow this account. Undefined if they see its present state. */
export async function findCutOff(
  viewer: Viewer,
  account: Parameters<typeof findPeriod>[1],
): Promise<Instant | undefined> {
  return viewer.auditedUntil && (await findPeriod(viewer, account))?.end;
}

/** What is left of an item after the reversals among `items`, which may have been reversed in their turn. */
function sumAfterReversals({ id, originalAmount }: ItemDocument, items: readonly ItemDocument[]): number {
  const reversals = items.filter(({ undoesId }) => undoesId === id);
  return originalAmount.minor - sumBy(reversals, (reversal) => sumAfterReversals(reversal, items));
}

/** Takes later corrections and write-offs out of an item's amounts. */
async function readAmountsAt(end: Instant, item: ItemDocument, models: ReadModels) {
  const { id, bookId: book, partyId: party, amount, originalAmount, writtenOff, debtBillIds = [id] } = item;
  if (amount.minor === originalAmount.minor && writtenOff.minor === 0) return { amount, writtenOff };
  const { entries } = await models.accounts.items(wholeList, { book, party, status: 'POSTED' });
  const earlierItems = entries.filter(({ datedAt }) => datedAt < end);
  const laterWriteOffs = entries.filter(
    ({ kind, datedAt, settlesId }) => kind === 'WRITE_OFF' && datedAt >= end && debtBillIds.includes(settlesId ?? ''),
  );
  const lostLater = sumBy(laterWriteOffs, (writeOff) => writeOff.amount.minor);
  return {
    amount: money(sumAfterReversals(item, earlierItems), amount.currency),
    writtenOff: money(Math.max(0, writtenOff.minor - lostLater), amount.currency),
  };
}

export async function cutOffAt(
  end: Instant,
  item: ItemDocument,
  viewer: Viewer,
  models: ReadModels,
): Promise<ItemDocument> {
  const openItems = await viewer.once(cutOffAt, String(item.bookId), async () =>
    indexBy(await models.accounts.yearsOfBook(item.bookId).openBefore(end, Number.MAX_SAFE_INTEGER), 'id'),
  );
  const openItem = openItems.get(item.id);
  const ifEarlier = (at: Instant | null | undefined) => (at && at < end ? at : null);
  const { paymentNotice, wasReturned, ...fields } = openItem ?? item;
  const amounts = await readAmountsAt(end, item, models);
  const [dispute] = item.disputeId ? await models.disputes.byIds([item.disputeId]) : [];
  return {
    ...fields,
    ...amounts,
    ...(wasReturned && amounts.amount.minor === 0 && { wasReturned }),
    ...(paymentNotice && paymentNotice.reportedAt < end && { paymentNotice }),
    open: openItem?.open ?? money(0, item.open.currency),
    settledAt: openItem ? null : ifEarlier(item.settledAt),
    lapsedAt: ifEarlier(item.lapsedAt),
    disputeId: ifEarlier(dispute?.openedAt) ? item.disputeId : null,
  };
}
