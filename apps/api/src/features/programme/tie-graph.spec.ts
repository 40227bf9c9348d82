import type { Tie } from '@jointly/read-models';
import { buildGraph, countLinked, countLinkedWithoutFirst, countPairs } from './tie-graph';

const tie = (actionId: string, ...parties: string[]): Tie => ({
  actionId,
  parties,
  isHire: false,
  recordedAt: '2026' as never,
});
const members = new Set(['a', 'b', 'c', 'd', 'e', 'f']);

describe('The graph of members that acted together', () => {
  const graph = buildGraph(members, [tie('seed', 'a', 'b', 'c'), tie('fair', 'c', 'd'), tie('mill', 'e', 'former')]);

  it('counts members that are linked directly or through others', () => {
    expect(countLinked(graph, members)).toBe(4);
    // Three pairs bought seed, and one went to the fair.
    expect(countPairs(graph, members)).toBe(4);
    expect(countPairs(buildGraph(members, [tie('seed', 'a', 'b'), tie('fair', 'a', 'b')]), members)).toBe(1);
  });

  it('counts the linked members again without the most active one', () => {
    expect(countLinkedWithoutFirst(graph, members)).toBe(2);
    expect(countLinkedWithoutFirst(buildGraph(members, []), members)).toBe(0);
  });
});
