import { sha256 } from '@noble/hashes/sha2.js';
import * as fc from 'fast-check';
import { emptyFrontier, withLeaf, hashLeaf, packRoots, calculateTreeRoot, unpackRoots } from '.';

const leaves = (count: number): Uint8Array[] =>
  Array.from({ length: count }, (_, index) => hashLeaf(`[{"index":${index}},{"data":{}}]`));

/** RFC 6962 section 2.1, word for word: split at the largest power of two below n. */
function merkleTreeHash(of: readonly Uint8Array[]): Uint8Array {
  if (of.length === 1) return of[0]!;
  let split = 1;
  while (split * 2 < of.length) split *= 2;
  return sha256(
    Buffer.concat([[1], merkleTreeHash(of.slice(0, split)), merkleTreeHash(of.slice(split))].map(Buffer.from)),
  );
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

test('a tree that grew leaf by leaf has the root that RFC 6962 defines, at every size', () => {
  let tree = emptyFrontier;
  for (const [index, leaf] of leaves(130).entries()) {
    tree = withLeaf(tree, leaf);
    expect(tree.size).toBe(index + 1);
    expect(hex(calculateTreeRoot(tree))).toBe(hex(merkleTreeHash(leaves(index + 1))));
  }
});

test('a saved and loaded tree continues like the original', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 70 }), fc.integer({ min: 1, max: 70 }), (before, after) => {
      const all = leaves(before + after);
      const first = all.slice(0, before).reduce(withLeaf, emptyFrontier);
      const again = { size: first.size, roots: unpackRoots(packRoots(first)) };
      expect(calculateTreeRoot(all.slice(before).reduce(withLeaf, again))).toEqual(
        calculateTreeRoot(all.reduce(withLeaf, emptyFrontier)),
      );
    }),
  );
});

test('withLeaf does not change the tree that it is given', () => {
  const small = leaves(3).reduce(withLeaf, emptyFrontier);
  const root = hex(calculateTreeRoot(small));
  withLeaf(small, leaves(4)[3]!);
  expect([small.size, hex(calculateTreeRoot(small))]).toEqual([3, root]);
});

test('The root of an empty tree is the SHA-256 of no bytes', () => {
  expect(hex(calculateTreeRoot(emptyFrontier))).toBe(hex(sha256(new Uint8Array())));
});
