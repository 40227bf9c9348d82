// Account items as the API shows them.
import { mapAsync, memoize } from 'es-toolkit';
import { momentBefore, isLapsedNotice, isPrepayment, isWithin, makePaymentReference } from '@jointly/domain';
import { money, sumMinor, type CommandId, type Instant, type Money } from '@jointly/kernel';
import {
  accounts,
  findDeadline,
  listOverdue,
  openInForeignCurrency,
  standingAt,
  withDeadlinesAt,
  type ItemDocument,
  type ItemStanding,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { cutOffAt, findCutOff } from './audited-items';
import { findPeriod, keepsBook } from './book-rights';

export interface Item extends ItemDocument {
  /** Whether its amount is due, overdue or settled. Its `status` says whether the item counts yet. */
  readonly standing: ItemStanding;
  readonly extendedDueAt: Instant | null;
  readonly overduePart: Money | null;
  readonly paymentReference: string | null;
  readonly isPrepayment: boolean;
}

/** A member's notice that it has paid is stored as OPEN. Without a receipt, it is shown as LAPSED after 14 days. */
function markLapsedNotice({ paymentNotice: notice }: ItemDocument, now: Instant) {
  if (notice?.status !== 'OPEN' || !isLapsedNotice(notice, now)) return {};
  return { paymentNotice: { ...notice, status: 'LAPSED' as const } };
}

/** Returns the function that adds to a stored item what the API computes, such as whether it is overdue at `now`. */
export async function itemAt(now: Instant, models: ReadModels): Promise<(item: ItemDocument) => Item> {
  // This clock stands still while the association is closed, so that no bill becomes overdue then.
  const dueClock = await models.accounts.dueClock(now);
  function findOverduePart(item: ItemDocument): Money | null {
    const minor = sumMinor(listOverdue(item, dueClock));
    return minor > 0 && minor < item.open.minor ? money(minor, item.open.currency) : null;
  }
  function findExtension(item: ItemDocument): Instant | null {
    // The time to pay can end after the due date, as for a bill that a reversed payment has opened again.
    const deadline = findDeadline(withDeadlinesAt(item, dueClock));
    return item.open.minor > 0 && deadline !== item.dueAt ? deadline : null;
  }
  return (item) => ({
    standing: standingAt(item, dueClock),
    extendedDueAt: findExtension(item),
    overduePart: findOverduePart(item),
    // An item can have been on the other side at a past date. It then has no stored reference.
    paymentReference: item.inFavourOf === 'ASSOCIATION' ? (item.billReference ?? makePaymentReference(item.id)) : null,
    isPrepayment: isPrepayment(item.id),
    ...item,
    ...openInForeignCurrency(item),
    ...markLapsedNotice(item, now),
  });
}

/** The text of a split bank row names the other payers, who may be the member's competitors. */
export const withoutSharedText = (item: ItemDocument): ItemDocument =>
  item.isPartOfRow ? { ...item, reference: null } : item;

const hideSharedTexts = (viewer: Viewer, items: readonly ItemDocument[]): Promise<ItemDocument[]> =>
  mapAsync(items, async (item) =>
    item.isPartOfRow && (await findPeriod(viewer, { book: item.bookId })) ? item : withoutSharedText(item),
  );

/** Returns the items as they are now or, for an auditor, as they were at the end of the permit's period. */
export async function showItems(viewer: Viewer, stored: readonly ItemDocument[], models: ReadModels): Promise<Item[]> {
  const items = await hideSharedTexts(viewer, stored);
  const showNow = await itemAt(models.clock.now(), models);
  if (!viewer.auditedUntil) return items.map(showNow);
  const showThen = await itemAt(momentBefore(viewer.auditedUntil), models);
  return mapAsync(items, async (item) => {
    const end = await findCutOff(viewer, { partyId: item.partyId, book: item.bookId });
    return end ? showThen(await cutOffAt(end, item, viewer, models)) : showNow(item);
  });
}

/** The items with these ids that the viewer may see. */
export async function itemsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Item[]> {
  const items = await models.accounts.itemsById(ids);
  const seesWholeBook = memoize((book: string | null) => keepsBook(viewer, book));
  const visible = await filterAsync(items, async ({ partyId, bookId: book, datedAt }) => {
    if (await seesWholeBook(book)) return true;
    const period = await findPeriod(viewer, { partyId, book });
    return period !== undefined && isWithin(period, datedAt);
  });
  return showItems(viewer, visible, models);
}

const maxChangedItems = 1000;

/** Everything that a mutation changed on its account. A person who may change an account may see it. */
export const changedItems = defineQuery({
  waitsFor: [accounts],
  async answer(viewer, { changedBy }: { readonly changedBy: CommandId }, models): Promise<Item[]> {
    const { entries } = await models.accounts.items({ first: maxChangedItems }, { changedBy });
    return (await hideSharedTexts(viewer, entries)).map(await itemAt(models.clock.now(), models));
  },
});
