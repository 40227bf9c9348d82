// A search index in memory for the invoices and account items of each association. The references of payments are
// encrypted, so the database can't search them, and decrypting them all for each search would take seconds. Each search
// first brings the index up to date with the documents that have changed.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, compact } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { ReadModels } from '@jointly/installation';
import { oncePerState, type Instant } from '@jointly/kernel';
import {
  accounts,
  firstBookmark,
  memberInvoices,
  type Bookmark,
  type SearchedItem,
  type SearchedInvoice,
} from '@jointly/read-models';
import { groupOfItem, type Group } from './hits';
import { toFindable, type Findable } from './terms';

export interface MoneyEntry extends Findable {
  readonly id: string;
  readonly group: Group;
  readonly partyId: string;
  /**
   * The joint action of an invoice, or the book of an account item. The viewer's rights there decide whether they see
   * the entry. It is null for an item in the association's own book.
   */
  readonly placeId: string | null;
  readonly datedAt: Instant;
  readonly since: number;
  /** Set if its text may name other members. Its own member must not find it by that text. */
  readonly isPartOfRow?: boolean;
}

function fromItem(item: SearchedItem, models: ReadModels): MoneyEntry {
  const { id, partyId, bookId, datedAt, since, reference, reason, purpose, invoiceNumber, paymentReference } = item;
  const { texts, keys } = toFindable({
    names: [models.uncachedName(reference), models.uncachedName(reason), purpose],
    numbers: [invoiceNumber],
    codes: [paymentReference],
    amounts: [item.amount.minor === 0 ? null : item.amount, item.originalAmount, item.foreignAmount],
  });
  const isPartOfRow = Boolean(item.isPartOfRow);
  return { id, group: groupOfItem(item), partyId, placeId: bookId, datedAt, since, isPartOfRow, texts, keys };
}

/**
 * Reads the entries for these items. If an item undoes another one, the other item has changed too and is read again.
 */
async function readItems(ids: readonly string[], models: ReadModels): Promise<MoneyEntry[]> {
  if (ids.length === 0) return [];
  const items = await models.itemChanges.read(ids);
  const undoneEntries = await readItems(compact(items.map(({ undoesId }) => undoesId)), models);
  return [...items.map((item) => fromItem(item, models)), ...undoneEntries];
}

function fromInvoice(invoice: SearchedInvoice): MoneyEntry {
  const { id, enterpriseId, actionId, issuedAt, since, number, paymentReference, total } = invoice;
  const { texts, keys } = toFindable({ numbers: [number], codes: [paymentReference], amounts: [total] });
  return {
    id,
    group: 'MEMBER_INVOICES',
    partyId: enterpriseId,
    placeId: invoice.actionKind === 'dues' ? invoice.bookId : actionId,
    datedAt: issuedAt,
    since,
    texts,
    keys,
  };
}

const readInvoices = async (ids: readonly string[], models: ReadModels): Promise<MoneyEntry[]> =>
  (await models.invoiceChanges.read(ids)).map(fromInvoice);

/** A read model that feeds the index. `bookmark` marks how far its changes have been read. */
interface Source {
  readonly changes: 'itemChanges' | 'invoiceChanges';
  readonly read: (ids: readonly string[], models: ReadModels) => Promise<MoneyEntry[]>;
  bookmark: Bookmark;
}

/** After reading this many documents, an update pauses so that the server can answer other requests. */
const documentsAtOnce = 400;

/** The entries of one association, without regard to any viewer's rights. */
class MoneyIndex {
  readonly entries = new Map<string, MoneyEntry>();
  private readonly sources: readonly Source[] = [
    { changes: 'itemChanges', read: readItems, bookmark: firstBookmark },
    { changes: 'invoiceChanges', read: readInvoices, bookmark: firstBookmark },
  ];
  private lastUpdate: Promise<unknown> = Promise.resolve();

  constructor(readonly version: string) {}

  /** Reads what has changed. Updates run one after another, so that none replaces an entry by an older one. */
  update(models: ReadModels): Promise<void> {
    const update = this.lastUpdate.then(() => this.readChanges(models));
    this.lastUpdate = update.catch(() => undefined);
    return update;
  }

  private async readChanges(models: ReadModels): Promise<void> {
    for (const source of this.sources) {
      const { ids, bookmark } = await models[source.changes].after(source.bookmark);
      for (const someIds of chunk(ids, documentsAtOnce)) {
        for (const entry of await source.read(someIds, models)) this.entries.set(entry.id, entry);
        await nextTurn();
      }
      source.bookmark = bookmark;
    }
  }
}

/** The most entries that are cached for all associations together. A single larger index is still kept whole. */
const mostEntries = 300_000;

/** The cache holds no read models, since they would keep a closed server in memory. */
const cacheKeyOf = oncePerState(({ association }: ReadModels) => Symbol(association));

const indexes = new LRUCache<symbol, MoneyIndex>({
  maxSize: mostEntries,
  sizeCalculation: ({ entries }) => Math.min(entries.size + 1, mostEntries),
  ttl: 7 * 86_400_000,
  ttlAutopurge: true,
});

/**
 * Returns the entries for all invoices and items of the association, as they are now. The index is built anew when the
 * number of erased parties changes, so that it keeps no erased text. It is also built anew after a rebuild of one of
 * its read models.
 */
export async function loadMoneyEntries(models: ReadModels, erasedPartyCount: number): Promise<Iterable<MoneyEntry>> {
  const rebuildCounts = [accounts, memberInvoices].map(({ name }) => models.status.timesRemade(name));
  const version = [erasedPartyCount, ...rebuildCounts].join();
  const key = cacheKeyOf(models);
  const cachedIndex = indexes.get(key);
  const index = cachedIndex?.version === version ? cachedIndex : new MoneyIndex(version);
  // Beside a stopped read model, each query has `models` of its own, whose index would only push others out.
  if (!models.status.hasGaps(models.association)) indexes.set(key, index);
  await index.update(models);
  // The cache measures an index only when it is added, so the updated one is added again.
  if (indexes.peek(key) === index) {
    indexes.delete(key);
    indexes.set(key, index);
  }
  return index.entries.values();
}
