// Builds the hash tree of each association's events, and compares its root with checkpoints. There are two sorts of
// checkpoints. Those that come with the events locate damage. Those that somebody kept from an earlier day (`Kept`)
// show whether the past was rewritten.
import { LogRestored, type AssociationId } from '@jointly/kernel';
import { emptyFrontier, withLeaf, calculateTreeRoot, type Frontier } from '@jointly/merkle';
import type { Kept } from './checkpoint';
import type { Entry } from '../entry';

/** A checkpoint that came with the events: their number, and the root that their tree should have. */
interface Claim {
  readonly association: AssociationId;
  readonly size: number;
  readonly root: Uint8Array;
}

const base64 = (root: Uint8Array): string => Buffer.from(root).toString('base64');

/** Each association's growing tree, which is compared with checkpoints. */
export class Roots {
  private readonly trees = new Map<AssociationId, Frontier>();
  /** The size of the last checkpoint that each tree was compared with, whether or not the roots were the same. */
  private readonly comparedSizes = new Map<AssociationId, number>();
  /** The associations whose tree differs from a checkpoint. It then differs from all later ones, too. */
  private readonly changed = new Set<AssociationId>();
  /** The kept checkpoints that have not matched yet. */
  private readonly unmatched: Set<Kept>;
  /** The sequence number of each association's first event after a restore from a backup. */
  private readonly firstRestores = new Map<AssociationId, number>();
  /** For each association, the number of events in the latest kept checkpoint that matched. */
  readonly confirmed = new Map<AssociationId, number>();

  constructor(kept: readonly Kept[]) {
    this.unmatched = new Set(kept);
  }

  add({ leaf, event, sequence, place: { association } }: Entry): void {
    if (event?.type === LogRestored.type && !this.firstRestores.has(association))
      this.firstRestores.set(association, sequence);
    const tree = withLeaf(this.trees.get(association) ?? emptyFrontier, leaf);
    this.trees.set(association, tree);
    for (const kept of this.unmatched) {
      if (kept.size !== tree.size || !isAbout(kept, association)) continue;
      // The short form on paper has only the beginning of the root.
      if (!base64(calculateTreeRoot(tree)).startsWith(kept.root)) continue;
      this.unmatched.delete(kept);
      this.confirmed.set(association, Math.max(tree.size, this.confirmed.get(association) ?? 0));
    }
  }

  root(association: AssociationId): Uint8Array {
    return calculateTreeRoot(this.trees.get(association) ?? emptyFrontier);
  }

  /**
   * Compares the tree so far with a checkpoint, and describes the difference if there is one. `from` is the first event
   * that may be at fault. A difference is reported only once, since all later checkpoints then differ too.
   */
  contradiction({ association, size, root }: Claim): { readonly from: number; readonly says: string } | undefined {
    const tree = this.trees.get(association) ?? emptyFrontier;
    const from = (this.comparedSizes.get(association) ?? 0) + 1;
    this.comparedSizes.set(association, Math.max(size, tree.size));
    const isReportedAlready = this.changed.has(association);
    const isSame = tree.size === size && base64(calculateTreeRoot(tree)) === base64(root);
    if (isReportedAlready || isSame) return undefined;
    this.changed.add(association);
    if (tree.size !== size)
      return { from: tree.size, says: `there are ${tree.size} events here, and ${size} in the checkpoint` };
    const says = `one of the events ${from} to ${size} was changed after the checkpoint was made, so later checkpoints can’t be compared`;
    return { from, says };
  }

  /** The first event of each association that no checkpoint covers. */
  unsigned(): { readonly association: AssociationId; readonly sequence: number }[] {
    return [...this.trees]
      .map(([association, { size }]) => ({
        association,
        size,
        sequence: (this.comparedSizes.get(association) ?? 0) + 1,
      }))
      .filter(({ size, sequence }) => sequence <= size);
  }

  /** Returns a message for each kept checkpoint that never matched: the log was changed, cut off, or is another one. */
  unmet(): string[] {
    return [...this.unmatched].map((kept) => {
      const sizes = [...this.trees].filter(([association]) => isAbout(kept, association)).map(([, { size }]) => size);
      const mostEvents = Math.max(0, ...sizes);
      const says =
        mostEvents < kept.size
          ? `The checkpoint that was kept has ${kept.size} events, and there are only ${mostEvents} here. The end was cut off, or this is another log.`
          : `The first ${kept.size} events are not those of the checkpoint that was kept. They were changed since then, or this is another log.`;
      return `${says}${this.restoreNote(kept)}`;
    });
  }

  /** Returns a sentence about a restore from a backup, if that restore may have lost events of this checkpoint. */
  private restoreNote(kept: Kept): string {
    const restore = [...this.firstRestores].find(
      ([association, restoredAt]) => isAbout(kept, association) && restoredAt <= kept.size,
    );
    if (!restore) return '';
    const [association, sequence] = restore;
    return ` Event ${sequence} of ${association} says that the log was restored from a backup, which may have lost events of this checkpoint.`;
  }
}

/** A checkpoint that was kept in its short form does not name its association, so it may be about any. */
const isAbout = ({ checkpoint }: Kept, association: AssociationId): boolean =>
  checkpoint === undefined || checkpoint.association === association;
