import type { Tie } from '@jointly/read-models';
import { graphOf, linkedIn, linkedWithoutFirst, partnersOf } from './tie-graph';

const tie = (actionId: string, ...parties: string[]): Tie => ({ actionId, parties, recordedAt: '2026' as never });
const members = new Set(['a', 'b', 'c', 'd', 'e', 'f']);

describe('Members that acted together', () => {
  const graph = graphOf(members, [tie('seed', 'a', 'b', 'c'), tie('fair', 'c', 'd'), tie('mill', 'e', 'former')]);

  it('are linked directly or through others', () => {
    expect(linkedIn(graph, members)).toBe(4);
    expect([...partnersOf(graph, 'c')].sort()).toEqual(['a', 'b', 'd']);
    expect(partnersOf(graph, 'f').size).toBe(0);
  });

  it('are counted again without the most active member, to show how much the network depends on it', () => {
    expect(linkedWithoutFirst(graph, members)).toBe(2);
    expect(linkedWithoutFirst(graphOf(members, []), members)).toBe(0);
  });
});
