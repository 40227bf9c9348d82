import { getOrAdd, type AssociationId } from '@jointly/kernel';
import type { Database, Statement } from '@jointly/sqlite';
import { eventsPerBlock, type EventLists } from '../event-lists';
import { quote, type SqlValue } from '../tables';
import type { Place, TableWriter } from './table-writer';

/** What is not written yet of one block of events. */
interface Block {
  readonly association: AssociationId;
  readonly start: number;
  readonly offsetsById: Map<string, number[]>;
}

/** Writes each list once for a block and a batch. The rows are the same however the log is cut into batches. */
export class EventListWriter implements EventLists, TableWriter {
  /** Only the latest block of each association waits, so memory does not grow with the log. */
  readonly waitingCount = 0;
  private readonly latestBlocks = new Map<AssociationId, Block>();
  private readonly extend: Statement<SqlValue[]>;

  constructor(
    database: Database,
    name: string,
    private readonly place: Place,
  ) {
    this.extend = database.prepare<SqlValue[]>(
      `INSERT INTO ${quote(name)} (association, sequence, id, offsets) VALUES (?, CAST(? AS INTEGER), ?, ?)
       ON CONFLICT DO UPDATE SET offsets = offsets || ',' || excluded.offsets`,
    );
  }

  add(id: string): void {
    const { start, offsetsById } = this.currentBlock();
    const offset = this.place.sequence - start;
    const offsets = getOrAdd(offsetsById, id, () => []);
    if (offsets.at(-1) !== offset) offsets.push(offset);
  }

  /** Lists have no totals. */
  changes(): never[] {
    return [];
  }

  flush(): void {
    for (const block of this.latestBlocks.values()) this.write(block);
    this.latestBlocks.clear();
  }

  afterCommit(): void {}

  afterRollback(): void {
    this.latestBlocks.clear();
  }

  private currentBlock(): Block {
    const { association, sequence } = this.place;
    const start = sequence - (sequence % eventsPerBlock);
    const latestBlock = this.latestBlocks.get(association);
    if (latestBlock?.start === start) return latestBlock;
    if (latestBlock) this.write(latestBlock);
    const block: Block = { association, start, offsetsById: new Map() };
    this.latestBlocks.set(association, block);
    return block;
  }

  private write({ association, start, offsetsById }: Block): void {
    for (const [id, offsets] of offsetsById) this.extend.run(association, start, id, offsets.join());
  }
}
