// Makes and checks proofs that an event is in a log, or that a log has only grown. The events are the leaves of a
// Merkle tree, and a checkpoint signs the root of that tree. A proof lists the roots of a few subtrees, from which the
// reader computes the signed root again. A `Frontier` is a tree that is built leaf by leaf.
import {
  consistencySpans,
  emptyFrontier,
  withLeaf,
  inclusionSpans,
  isConsistent,
  provenRoot,
  calculateTreeRoot,
  type Frontier,
  type Span,
} from '@jointly/merkle';
import { NamedError } from '@jointly/kernel';
import { readCheckpoint, type Checkpoint } from './checkpoint';
import { parseLogEntry, type Entry } from '../entry';
import type { NoteKey } from './note';

/** The text is no proof, or the proof is not valid. */
export class InvalidProof extends NamedError {
  constructor(why: string) {
    super(`The proof is not valid: ${why}.`);
  }
}

/** Collects the tree roots for a proof while all events of an association are read once. */
abstract class Prover {
  private readonly trees: Frontier[];

  /**
   * @param spans the ranges of events of which the proof lists the tree roots
   * @param note the signed checkpoint at the end of the proof
   */
  protected constructor(
    private readonly spans: readonly Span[],
    private readonly note: string,
  ) {
    this.trees = spans.map(() => emptyFrontier);
  }

  add({ sequence, leaf }: Pick<Entry, 'sequence' | 'leaf'>): void {
    const index = this.spans.findIndex(({ from, to }) => from < sequence && sequence <= to);
    // An event that is in no span has no tree.
    const tree = this.trees[index];
    if (tree) this.trees[index] = withLeaf(tree, leaf);
  }

  protected text(...head: readonly string[]): string {
    const hashes = this.trees.map((tree) => Buffer.from(calculateTreeRoot(tree)).toString('base64'));
    return [...head, ...hashes, '', this.note].join('\n');
  }
}

const inclusionHeader = 'c2sp.org/tlog-proof@v1';

/**
 * Proves that an event is in the log, in the format of https://c2sp.org/tlog-proof. The extra data contains the event.
 */
export class EventProver extends Prover {
  private event: Pick<Entry, 'body'> | undefined;

  /**
   * @param note the checkpoint that the proof refers to
   * @throws RangeError if the checkpoint does not cover the event
   */
  constructor(
    private readonly sequence: number,
    note: string,
  ) {
    super(inclusionSpans(sequence - 1, readCheckpoint(note).size), note);
  }

  override add(entry: Pick<Entry, 'sequence' | 'leaf' | 'body'>): void {
    super.add(entry);
    if (entry.sequence === this.sequence) this.event = entry;
  }

  /** @throws InvalidProof if the event was not read */
  proof(): string {
    if (!this.event) throw new InvalidProof(`event ${this.sequence} is not there`);
    return this.text(
      inclusionHeader,
      `extra ${Buffer.from(this.event.body).toString('base64')}`,
      `index ${this.sequence - 1}`,
    );
  }
}

/** Proves that the log still begins with the same events, in the form that https://c2sp.org/tlog-witness requires. */
export class GrowthProver extends Prover {
  /** @throws RangeError if the earlier checkpoint covers more events */
  constructor(
    private readonly size: number,
    note: string,
  ) {
    super(consistencySpans(size, readCheckpoint(note).size), note);
  }

  proof(): string {
    return this.text(`old ${this.size}`);
  }
}

/** Splits a proof into its lines and the checkpoint below them. @throws InvalidCheckpoint, UntrustedNote */
function splitProof(proof: string, key: NoteKey) {
  const end = proof.indexOf('\n\n');
  return { lines: proof.slice(0, end).split('\n'), checkpoint: readCheckpoint(proof.slice(end + 2), key) };
}

const fromBase64 = (hash: string): Buffer => Buffer.from(hash, 'base64');

/** Whether it proves an event, and not the growth of the log. */
export const provesEvent = (proof: string): boolean => proof.startsWith(inclusionHeader);

/**
 * Checks the proof of an event, and returns the event with the checkpoint that covers it.
 * @throws InvalidProof, InvalidCheckpoint, UntrustedNote
 */
export function checkEvent(proof: string, key: NoteKey): { readonly entry: Entry; readonly checkpoint: Checkpoint } {
  const { lines, checkpoint } = splitProof(proof, key);
  // The lines are the header, "extra <the event in base64>", "index <its position from 0>" and the hashes.
  const [, extraLine = '', indexLine = '', ...hashes] = lines;
  const index = /^index (\d+)$/.exec(indexLine)?.[1];
  if (!extraLine.startsWith('extra ') || index === undefined)
    throw new InvalidProof('it does not have the format of a proof');
  const entry = parseLogEntry(Number(index) + 1, fromBase64(extraLine.slice('extra '.length)).toString());
  const root = provenRoot(entry.leaf, Number(index), checkpoint.size, hashes.map(fromBase64));
  if (!root || !Buffer.from(root).equals(checkpoint.root))
    throw new InvalidProof('the event is not in the tree that was signed');
  return { entry, checkpoint };
}

/**
 * Checks that the log still begins with the events of the earlier checkpoint, and returns the proof's later checkpoint.
 * @throws InvalidProof, UntrustedNote
 */
export function checkGrowth(proof: string, earlier: Checkpoint, key: NoteKey): Checkpoint {
  const { lines, checkpoint } = splitProof(proof, key);
  const [oldSizeLine, ...hashes] = lines;
  if (oldSizeLine !== `old ${earlier.size}`)
    throw new InvalidProof('it is about another checkpoint than the one that was kept');
  if (!isConsistent(earlier, checkpoint, hashes.map(fromBase64)))
    throw new InvalidProof('the log no longer begins with the same events: its past was changed');
  return checkpoint;
}
