import type { Tie } from '@jointly/read-models';
import { TieGraph } from './tie-graph';

const tie = (actionId: string, ...parties: string[]): Tie => ({
  actionId,
  parties,
  isHire: false,
  recordedAt: '2026' as never,
});
const members = ['a', 'b', 'c', 'd', 'e', 'f'];

describe('The graph of members that acted together', () => {
  const graph = new TieGraph(members, [tie('seed', 'a', 'b', 'c'), tie('fair', 'c', 'd'), tie('mill', 'e', 'former')]);

  it('counts members that are linked directly or through others', () => {
    expect(graph.countLinked()).toBe(4);
    // Three pairs bought seed, and one went to the fair.
    expect(graph.countPairs()).toBe(4);
    expect(new TieGraph(members, [tie('seed', 'a', 'b'), tie('fair', 'a', 'b')]).countPairs()).toBe(1);
  });

  it('connects two separate groups once a member of each takes part in the same joint action', () => {
    const apart = [tie('seed', 'a', 'b'), tie('fair', 'c', 'd')];
    expect(new TieGraph(members, apart).countLinked()).toBe(2);
    expect(new TieGraph(members, [...apart, tie('mill', 'b'), tie('mill', 'd')]).countLinked()).toBe(4);
  });

  it('ignores links that run through an enterprise outside the counted group', () => {
    expect(graph.countLinked(['a', 'b', 'd'])).toBe(2);
    expect(graph.countActions(['a', 'b', 'd'])).toBe(2);
  });

  it('counts how many members stay linked if the most active member is left out', () => {
    expect(graph.countLinkedWithoutFirst()).toBe(2);
    expect(new TieGraph(members).countLinkedWithoutFirst()).toBe(0);
  });

  it('lists each joint action with the indexes of its members', () => {
    expect(graph.actions().map(({ places }) => places)).toEqual([[0, 1, 2], [2, 3], [4]]);
  });
});
