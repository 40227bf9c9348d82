import { getOrAdd, orThrow, type AssociationId } from '@jointly/kernel';
import { MissingDocument } from '../errors';
import {
  documentKey,
  withChange,
  type Change,
  type Changed,
  type DocumentId,
  type Documents,
  type SqlValue,
} from '../tables';
import type { DocumentRows } from './document-rows';
import type { Place, TableWriter } from './table-writer';

/** With more documents of a table in memory, all are forgotten. Few of them are ever needed again. */
const maxCachedDocuments = 5_000;

/** What is known about one key. Its place is that of the event that changed the document last. */
interface Slot<Document> extends Place {
  readonly key: string;
  /** The document as the file has it. It is undefined until it is read, and null if the file has none. */
  stored: Document | null | undefined;
  storedValues: readonly SqlValue[] | undefined;
  /** The document that waits to be written, or the function that makes it. */
  waiting: Document | (() => Document) | undefined;
}

/** Keeps changed documents in memory until `flush`, so that each is written once. */
export class DocumentWriter<Document extends object> implements Documents<Document>, TableWriter {
  /** The slots by association and id. Building the whole key for each lookup would cost more than the lookup. */
  private readonly slots = new Map<AssociationId, Map<string | undefined, Slot<Document>>>();
  private slotCount = 0;
  private waitingSlots: Slot<Document>[] = [];

  constructor(
    private readonly rows: DocumentRows<Document>,
    private readonly place: Place,
  ) {}

  get waitingCount(): number {
    return Math.max(this.waitingSlots.length, this.slotCount - maxCachedDocuments);
  }

  get(id: DocumentId): Document | undefined {
    const slot = this.slotOf(id);
    return slot.waiting ? makeWaiting(slot) : this.readStored(slot);
  }

  getOrThrow(id: DocumentId): Document {
    const document = this.get(id);
    if (!document) throw new MissingDocument(this.slotOf(id).key);
    return document;
  }

  update(id: DocumentId, change: Change<Document>): void {
    this.put(id, withChange(this.getOrThrow(id), change));
  }

  put(id: DocumentId, document: Document | (() => Document)): void {
    const slot = this.slotOf(id);
    if (!slot.waiting) this.waitingSlots.push(slot);
    slot.waiting = document;
    slot.sequence = this.place.sequence;
  }

  putLazily(id: DocumentId, document: () => Document): void {
    this.put(id, document);
  }

  changes(): (Changed<Document> & Place)[] {
    // oxlint-disable-next-line jointly/no-hand-written-idiom -- a rebuild sorts every changed document, and sortBy does more work for each comparison
    const inOrder = this.waitingSlots.toSorted((a, b) => a.sequence - b.sequence);
    return inOrder.map((slot) => ({
      before: this.readStored(slot),
      after: makeWaiting(slot),
      association: slot.association,
      sequence: slot.sequence,
    }));
  }

  flush(): void {
    for (const slot of this.waitingSlots) {
      slot.stored = makeWaiting(slot);
      slot.storedValues = this.rows.write(slot.key, slot, slot.stored, slot.storedValues);
      slot.waiting = undefined;
    }
    this.waitingSlots = [];
  }

  afterCommit(): void {
    if (this.slotCount > maxCachedDocuments) this.forgetAll();
  }

  afterRollback(): void {
    this.forgetAll();
  }

  private forgetAll(): void {
    this.slots.clear();
    this.slotCount = 0;
    this.waitingSlots = [];
  }

  private slotOf(id: DocumentId): Slot<Document> {
    const name = nameOf(id);
    return this.slots.get(this.place.association)?.get(name) ?? this.addSlot(name);
  }

  private addSlot(name: string | undefined): Slot<Document> {
    const { association, sequence } = this.place;
    const key = documentKey(association, name ?? []);
    const slot = { key, association, sequence, stored: undefined, storedValues: undefined, waiting: undefined };
    getOrAdd(this.slots, association, () => new Map<string | undefined, Slot<Document>>()).set(name, slot);
    this.slotCount++;
    return slot;
  }

  private readStored(slot: Slot<Document>): Document | undefined {
    if (slot.stored === undefined) slot.stored = this.rows.read(slot.key) ?? null;
    return slot.stored ?? undefined;
  }
}

/** An id as one text. The id of the whole association has none. */
function nameOf(id: DocumentId): string | undefined {
  if (typeof id === 'string') return id;
  return id.length === 0 ? undefined : id.join('/');
}

function makeWaiting<Document extends object>(slot: Slot<Document>): Document {
  const waiting = orThrow(slot.waiting, 'a changed document');
  const document = typeof waiting === 'function' ? waiting() : waiting;
  slot.waiting = document;
  return document;
}
