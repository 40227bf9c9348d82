import { sha256 } from './sha256';

const hashLength = 32;
const nodePrefix = Uint8Array.of(0x01);

/** SHA-256(0x01 ‖ left ‖ right) */
export const hashNode = (left: Uint8Array, right: Uint8Array): Buffer =>
  sha256(Buffer.concat([nodePrefix, left, right]));

/**
 * What must be stored of an RFC 6962 Merkle tree to add leaves to it: its size and the roots of its complete subtrees,
 * the largest first. It is never changed in place, so that an append that is rolled back changes nothing.
 */
export interface Frontier {
  readonly size: number;
  readonly roots: readonly Uint8Array[];
}

export const emptyFrontier: Frontier = { size: 0, roots: [] };

/**
 * The tree with one more leaf. Every subtree that the leaf completes is merged into its parent. There is one subtree
 * for each binary 1 in `size`, and the last ones merge as 1s carry over when a number is increased. For example, 11
 * leaves (binary 1011) form subtrees of 8, 2 and 1. One more leaf merges with the last two, which gives 8 and 4.
 */
export function withLeaf({ size, roots }: Frontier, leaf: Uint8Array): Frontier {
  const newRoots = [...roots];
  let node = leaf;
  for (let bits = size; bits % 2 === 1; bits = Math.floor(bits / 2)) {
    const leftSibling = newRoots.pop();
    if (!leftSibling)
      throw new TypeError(`A tree of ${size} leaves needs more than ${roots.length} roots of subtrees.`);
    node = hashNode(leftSibling, node);
  }
  newRoots.push(node);
  return { size: size + 1, roots: newRoots };
}

/** The root hash of the tree. For an empty tree it is the hash of the empty string. */
export const calculateTreeRoot = ({ roots }: Frontier): Uint8Array =>
  roots.length === 0 ? sha256('') : roots.reduceRight((right, left) => hashNode(left, right));

export const packRoots = ({ roots }: Frontier): Buffer => Buffer.concat(roots);

export const unpackRoots = (packed: Buffer): Uint8Array[] =>
  Array.from({ length: packed.length / hashLength }, (_, index) =>
    packed.subarray(index * hashLength, (index + 1) * hashLength),
  );
