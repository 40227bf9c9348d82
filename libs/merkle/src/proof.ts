// Proofs of RFC 6962: that a leaf is in a tree, and that a later tree begins with an earlier one.
import { hashNode } from './tree';

/** The leaves from one index up to another, exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The largest power of two below `count`. RFC 6962 splits a list of `count` leaves there. */
const splitPoint = (count: number): number => 2 ** Math.floor(Math.log2(count - 1));

/**
 * The subtrees whose roots prove that the leaf at `index` is in the tree of `size` leaves, from its sibling upwards
 * (RFC 6962, section 2.1.1). @throws RangeError when there is no such leaf
 */
export function inclusionSpans(index: number, size: number): Span[] {
  if (!(index >= 0 && index < size)) throw new RangeError(`A tree of ${size} leaves has none at ${index}.`);
  return descend(
    size,
    (middle) => index < middle,
    () => false,
  ).skipped;
}

/**
 * The subtrees whose roots prove that the tree of `size` leaves begins with the tree of `first` leaves (RFC 6962,
 * section 2.1.2).
 * @throws RangeError when the first tree is empty or larger than the second
 */
export function consistencySpans(first: number, size: number): Span[] {
  if (!(first > 0 && first <= size)) throw new RangeError(`A tree of ${size} leaves has none of ${first} in it.`);
  const { skipped, reached } = descend(
    size,
    (middle) => first <= middle,
    ({ to }) => to === first,
  );
  // If the whole first tree was reached, its root is known already and is not part of the proof.
  return reached.from === 0 ? skipped : [reached, ...skipped];
}

/**
 * Goes down from the root, at each step into the left or the right half, until a single leaf is reached or `isThere`
 * holds. Returns the halves that were skipped, the smallest first.
 */
function descend(size: number, goesLeft: (middle: number) => boolean, isThere: (span: Span) => boolean) {
  const skipped: Span[] = [];
  let reached: Span = { from: 0, to: size };
  while (reached.to - reached.from > 1 && !isThere(reached)) {
    const middle = reached.from + splitPoint(reached.to - reached.from);
    const left = { ...reached, to: middle };
    const right = { ...reached, from: middle };
    const [entered, other] = goesLeft(middle) ? [left, right] : [right, left];
    skipped.unshift(other);
    reached = entered;
  }
  return { skipped, reached };
}

/** The root that follows from a proof of inclusion; undefined when the proof has the wrong number of hashes. */
export function provenRoot(
  leaf: Uint8Array,
  index: number,
  size: number,
  proof: readonly Uint8Array[],
): Uint8Array | undefined {
  const spans = inclusionSpans(index, size);
  if (spans.length !== proof.length) return undefined;
  return proof.reduce(
    (node, sibling, at) => (spans[at]!.from > index ? hashNode(node, sibling) : hashNode(sibling, node)),
    leaf,
  );
}

interface Tree {
  readonly size: number;
  readonly root: Uint8Array;
}

/** Whether a proof of consistency shows that the later tree begins with all of the earlier one. */
export function isConsistent(earlier: Tree, later: Tree, proof: readonly Uint8Array[]): boolean {
  const spans = consistencySpans(earlier.size, later.size);
  if (spans.length !== proof.length) return false;
  // If the earlier tree is complete, both computations start from its root. Otherwise they start from its last subtree,
  // whose root is the first hash of the proof.
  const startsFromProof = spans[0]?.to === earlier.size;
  let earlierRoot = startsFromProof ? proof[0]! : earlier.root;
  let laterRoot = earlierRoot;
  for (let at = startsFromProof ? 1 : 0; at < spans.length; at++) {
    const isShared = spans[at]!.to <= earlier.size;
    if (isShared) earlierRoot = hashNode(proof[at]!, earlierRoot);
    laterRoot = isShared ? hashNode(proof[at]!, laterRoot) : hashNode(laterRoot, proof[at]!);
  }
  return Buffer.from(earlierRoot).equals(earlier.root) && Buffer.from(laterRoot).equals(later.root);
}
