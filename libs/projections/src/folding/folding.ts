import type { Database } from '@jointly/sqlite';
import { mapValues, sumBy } from 'es-toolkit';
import { orThrow, type AssociationId } from '@jointly/kernel';
import type { PreparedEvent } from './incoming';
import type { AnyProjection, StreamStates } from '../projection';
import { DocumentRows } from './document-rows';
import { DocumentWriter } from './document-writer';
import { EventListWriter } from './event-list-writer';
import { RowWriter } from './row-writer';
import type { Place, TableWriter } from './table-writer';
import type { Changed, Writers } from '../tables';

const noStates: StreamStates = { before: undefined, after: undefined };

/** Folds events into the tables of one projection's file. Changed documents stay in memory until `flush`. */
export class Folding {
  private readonly tables: Readonly<Record<string, TableWriter>>;
  private readonly writers: readonly TableWriter[];
  /** The association and number of the current event. The writers share this object, and store it with each change. */
  private readonly place: Place = { association: '' as AssociationId, sequence: 0 };
  /** The categories of the streams that the projection folds. */
  private readonly foldedCategories: ReadonlySet<string>;
  /** The categories for which its fold also needs the stream's state before and after each event. */
  private readonly categoriesWithStates: ReadonlySet<string>;

  constructor(
    database: Database,
    private readonly projection: AnyProjection,
  ) {
    this.tables = mapValues(projection.tables, (table, name): TableWriter => {
      if ('isEventLists' in table) return new EventListWriter(database, name, this.place);
      if (table.kind === 'rows') return new RowWriter(database, name, table, this.place);
      return new DocumentWriter(new DocumentRows(database, name, table), this.place);
    });
    this.writers = Object.values(this.tables);
    this.foldedCategories = new Set(projection.categories);
    this.categoriesWithStates = new Set(projection.aggregates?.map(({ category }) => category));
  }

  /**
   * Passes the events to the projection's fold. Events of categories that it does not fold are skipped.
   * @throws the error of the first event that can't be folded
   */
  fold(events: readonly PreparedEvent[]): void {
    const writers = this.tables as unknown as Writers<AnyProjection['tables']>;
    for (const { event, category, error, states = noStates, stateError } of events) {
      if (!this.foldedCategories.has(category)) continue;
      // `error` says that the event can't be read, and `stateError` that the states of its stream are unknown.
      const needsStates = this.categoriesWithStates.has(category);
      const preparationError = needsStates ? (error ?? stateError) : error;
      if (preparationError) throw preparationError as Error;
      this.place.association = event.association;
      this.place.sequence = event.sequence;
      this.projection.fold(event, writers, states as StreamStates<never>);
    }
  }

  /** The number of documents that wait to be written. */
  get waitingCount(): number {
    return sumBy(this.writers, (writer) => writer.waitingCount);
  }

  /** Writes the waiting documents and rows. Must be called inside a transaction. */
  flush(): void {
    this.updateAllTotals();
    for (const writer of this.writers) writer.flush();
  }

  /** Called after the transaction was committed. */
  afterCommit(): void {
    for (const writer of this.writers) writer.afterCommit();
  }

  /** Called after the transaction was rolled back, so that documents are read from the file again. */
  afterRollback(): void {
    for (const writer of this.writers) writer.afterRollback();
  }

  /** Updates the totals of each table from its documents that are about to be written. */
  private updateAllTotals(): void {
    for (const [table, updateTotals] of Object.entries(this.projection.totals ?? {}))
      for (const changed of orThrow(this.tables[table], 'the table of a total').changes()) {
        this.place.association = changed.association;
        this.place.sequence = changed.sequence;
        (updateTotals as (changed: Changed<object>, tables: unknown) => void)(changed, this.tables);
      }
  }
}
