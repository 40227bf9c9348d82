// A read model of a few events, which has no file.
import { openDatabase } from '@jointly/sqlite';
import type { CompiledQuery, Kysely } from 'kysely';
import { Folding } from '../folding/folding';
import type { PreparedEvent } from '../folding/incoming';
import { createIndexes, createTables } from '../folding/projection-file';
import type { AnyProjection } from '../projection';
import { readWith, type SchemaOf } from './open-read-model';

/** The tables of a projection in memory. They are freed once nothing refers to them. */
export class ProjectionInMemory<P extends AnyProjection> {
  private readonly database = openDatabase(':memory:');
  private readonly folding: Folding;

  constructor(projection: P) {
    createTables(this.database, projection, { logId: '', restoreEpoch: 0, clock: 'wall' });
    createIndexes(this.database, projection);
    this.folding = new Folding(this.database, projection);
  }

  fold(events: readonly PreparedEvent[]): void {
    this.database.transaction(() => {
      this.folding.fold(events);
      this.folding.flush();
    })();
    this.folding.afterCommit();
  }

  read(): Kysely<SchemaOf<P>> {
    return readWith({
      executeQuery: async <Row>({ sql, parameters }: CompiledQuery) => ({
        rows: this.database.prepare<unknown[], Row>(sql).all(...parameters),
      }),
      streamQuery() {
        throw new Error('Read models are read page by page.');
      },
      close: () => this.database.close(),
    });
  }
}
