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
 * (RFC 6962, section 2.1.1).
 * @throws RangeError when there is no such leaf
 */
export function inclusionSpans(index: number, size: number): Span[] {
  if (!(index >= 0 && index < size)) throw new RangeError(`A tree of ${size} leaves has none at ${index}.`);
  return descend(size, { goesLeft: (middle) => index < middle, isTarget: () => false }).skipped;
}

/**
 * The subtrees whose roots prove that the tree of `size` leaves begins with the tree of `earlierSize` leaves
 * (RFC 6962, section 2.1.2).
 * @throws RangeError when the earlier tree is empty or larger than the later one
 */
export function consistencySpans(earlierSize: number, size: number): Span[] {
  if (!(earlierSize > 0 && earlierSize <= size))
    throw new RangeError(`A tree of ${size} leaves has none of ${earlierSize} in it.`);
  const { skipped, reached } = descend(size, {
    goesLeft: (middle) => earlierSize <= middle,
    isTarget: ({ to }) => to === earlierSize,
  });
  // If the whole earlier tree was reached, its root is known already and is not part of the proof.
  return reached.from === 0 ? skipped : [reached, ...skipped];
}

/** A way from the root of a tree down to one of its subtrees. */
interface Route {
  /** @param middle the index of the first leaf in the right half */
  goesLeft(middle: number): boolean;
  isTarget(span: Span): boolean;
}

/**
 * Goes down from the root, at each step into the left or the right half, until it reaches the target or a single leaf.
 * Returns that subtree, and the halves that were skipped, the lowest first.
 */
function descend(size: number, { goesLeft, isTarget }: Route): { skipped: Span[]; reached: Span } {
  const skipped: Span[] = [];
  let reached: Span = { from: 0, to: size };
  while (reached.to - reached.from > 1 && !isTarget(reached)) {
    const middle = reached.from + splitPoint(reached.to - reached.from);
    const left = { ...reached, to: middle };
    const right = { ...reached, from: middle };
    const isLeft = goesLeft(middle);
    skipped.unshift(isLeft ? right : left);
    reached = isLeft ? left : right;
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
  const steps = pairWithHashes(inclusionSpans(index, size), proof);
  if (!steps) return undefined;
  let node = leaf;
  for (const { span, hash } of steps) {
    const isRightSibling = span.from > index;
    node = isRightSibling ? hashNode(node, hash) : hashNode(hash, node);
  }
  return node;
}

/** One hash of a proof, with the subtree whose root it is. */
interface Step {
  readonly span: Span;
  readonly hash: Uint8Array;
}

/** Returns undefined unless the proof has exactly one hash for each subtree. */
function pairWithHashes(spans: readonly Span[], proof: readonly Uint8Array[]): Step[] | undefined {
  const steps: Step[] = [];
  for (const [index, span] of spans.entries()) {
    const hash = proof[index];
    if (!hash) return undefined;
    steps.push({ span, hash });
  }
  return steps.length === proof.length ? steps : undefined;
}

interface Tree {
  readonly size: number;
  readonly root: Uint8Array;
}

/** Whether a proof of consistency shows that the later tree begins with all of the earlier one. */
export function isConsistent(earlier: Tree, later: Tree, proof: readonly Uint8Array[]): boolean {
  const steps = pairWithHashes(consistencySpans(earlier.size, later.size), proof);
  if (!steps) return false;
  // Both roots are computed upwards from the last subtree of the earlier tree. The root of that subtree is the first
  // hash of the proof, unless the subtree is the whole earlier tree.
  const [firstStep] = steps;
  const startsFromProof = firstStep?.span.to === earlier.size;
  let earlierRoot = startsFromProof ? firstStep.hash : earlier.root;
  let laterRoot = earlierRoot;
  for (const { span, hash } of startsFromProof ? steps.slice(1) : steps) {
    const isInBothTrees = span.to <= earlier.size;
    if (isInBothTrees) {
      earlierRoot = hashNode(hash, earlierRoot);
      laterRoot = hashNode(hash, laterRoot);
    } else {
      laterRoot = hashNode(laterRoot, hash);
    }
  }
  return Buffer.from(earlierRoot).equals(earlier.root) && Buffer.from(laterRoot).equals(later.root);
}
