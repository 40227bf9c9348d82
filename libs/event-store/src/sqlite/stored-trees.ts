import type { AssociationId } from '@jointly/kernel';
import { emptyFrontier, packRoots, unpackRoots, type Frontier } from '@jointly/merkle';
import type { Database, Statement } from '@jointly/sqlite';

/**
 * Reads and writes each association's hash tree in a log's file. Only a tree's "frontier" is stored: its size and the
 * roots of its complete subtrees. That is enough to add further events and to compute the root.
 */
export class StoredTrees {
  private readonly select: Statement<[AssociationId], { size: number; frontier: Buffer }>;
  private readonly replace: Statement<[AssociationId, number, Buffer]>;

  constructor(db: Database) {
    this.select = db.prepare('SELECT size, frontier FROM associations WHERE association = ?');
    this.replace = db.prepare('INSERT OR REPLACE INTO associations (association, size, frontier) VALUES (?, ?, ?)');
  }

  of(association: AssociationId): Frontier {
    const row = this.select.get(association);
    return row ? { size: row.size, roots: unpackRoots(row.frontier) } : emptyFrontier;
  }

  save(trees: ReadonlyMap<AssociationId, Frontier>): void {
    for (const [association, tree] of trees) this.replace.run(association, tree.size, packRoots(tree));
  }
}
