import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import {
  consistencySpans,
  emptyFrontier,
  withLeaf,
  inclusionSpans,
  isConsistent,
  provenRoot,
  calculateTreeRoot,
  type Span,
} from '.';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/** The leaves that implementations of RFC 6962 have tested each other with since the first of them. */
const entries = ['', '00', '10', '2021', '3031', '40414243', '5051525354555657', '606162636465666768696a6b6c6d6e6f'];
const leaves = entries.map((entry) =>
  createHash('sha256')
    .update(Buffer.from([0]))
    .update(Buffer.from(entry, 'hex'))
    .digest(),
);
const roots = [
  '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
  'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
  'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
  'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
  '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
  '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
  'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
  '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
];

const rootsOf = (spans: readonly Span[], of: readonly Uint8Array[] = leaves): Uint8Array[] =>
  spans.map(({ from, to }) => calculateTreeRoot(of.slice(from, to).reduce(withLeaf, emptyFrontier)));

describe('A Merkle proof by RFC 6962', () => {
  it('gives the known root for every leaf of every tree size', () => {
    for (const [index, root] of roots.entries()) {
      const size = index + 1;
      for (const [at, leaf] of leaves.slice(0, size).entries())
        expect(hex(provenRoot(leaf, at, size, rootsOf(inclusionSpans(at, size)))!)).toBe(root);
    }
  });

  it('matches the known test vector for inclusion', () => {
    expect(rootsOf(inclusionSpans(5, 8)).map(hex)).toEqual([
      'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
    ]);
  });

  it('matches the known test vector for consistency', () => {
    expect(rootsOf(consistencySpans(6, 8)).map(hex)).toEqual([
      '0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
    ]);
  });

  const anyTrees = fc.integer({ min: 1, max: 70 }).chain((size) =>
    fc.record({
      size: fc.constant(size),
      first: fc.integer({ min: 1, max: size }),
      changed: fc.nat({ max: size - 1 }),
    }),
  );
  const many = Array.from({ length: 70 }, (_, index) => createHash('sha256').update(String(index)).digest());
  const treeOf = (of: readonly Uint8Array[]) => ({
    size: of.length,
    root: calculateTreeRoot(of.reduce(withLeaf, emptyFrontier)),
  });

  it('shows consistency only if the earlier tree is an unchanged prefix of the later one', async () => {
    await fc.assert(
      fc.property(anyTrees, ({ size, first, changed }) => {
        const all = many.slice(0, size);
        const proof = rootsOf(consistencySpans(first, size), all);
        expect(isConsistent(treeOf(all.slice(0, first)), treeOf(all), proof)).toBe(true);
        const other = all.with(changed, Buffer.alloc(32));
        const otherProof = rootsOf(consistencySpans(first, size), other);
        expect(isConsistent(treeOf(all.slice(0, first)), treeOf(other), otherProof)).toBe(changed >= first);
      }),
    );
  });

  it('proves nothing with a hash too many or too few', () => {
    const proof = rootsOf(inclusionSpans(5, 8));
    expect(provenRoot(leaves[5]!, 5, 8, proof.slice(1))).toBeUndefined();
    const whole = treeOf(leaves);
    expect(isConsistent(treeOf(leaves.slice(0, 6)), whole, [...rootsOf(consistencySpans(6, 8)), whole.root])).toBe(
      false,
    );
  });

  it('throws a RangeError if it is asked for a leaf or an earlier size that is out of range', () => {
    expect(() => inclusionSpans(8, 8)).toThrow(RangeError);
    expect(() => consistencySpans(0, 8)).toThrow(RangeError);
    expect(() => consistencySpans(9, 8)).toThrow(RangeError);
  });
});
