// The graph of members and of the joint actions in which they acted together.
import { sumBy } from 'es-toolkit';
import { UndirectedGraph } from 'graphology';
import { connectedComponents } from 'graphology-components';
import type { Tie } from '@jointly/read-models';

/** Each edge leads from a member to a joint action. Others than these members are left out. */
export function buildGraph(members: ReadonlySet<string>, ties: readonly Tie[]): UndirectedGraph {
  const graph = new UndirectedGraph();
  for (const { actionId, parties } of ties)
    for (const party of parties) if (members.has(party)) graph.mergeEdge(party, actionId);
  return graph;
}

/** How many members are linked: those in the largest group that acted together, directly or through others. */
export function countLinked(graph: UndirectedGraph, members: ReadonlySet<string>): number {
  const groups = connectedComponents(graph).map((group) => group.filter((one) => members.has(one)).length);
  const largest = Math.max(0, ...groups);
  // A member alone is linked to nobody.
  return largest > 1 ? largest : 0;
}

/** How many members would be linked without the one that took part in most joint actions. */
export function countLinkedWithoutFirst(graph: UndirectedGraph, members: ReadonlySet<string>): number {
  const [mostActive] = graph
    .filterNodes((one) => members.has(one))
    .sort((one, other) => graph.degree(other) - graph.degree(one));
  const others = graph.copy();
  if (mostActive) others.dropNode(mostActive);
  return countLinked(others, members);
}

/** How many pairs of members acted together. A set of members is a number with one bit for each of them. */
export function countPairs(graph: UndirectedGraph, members: ReadonlySet<string>): number {
  const present = graph.filterNodes((one) => members.has(one));
  const membersOf = new Map<string, bigint>();
  for (const [place, member] of present.entries())
    for (const action of graph.neighbors(member))
      membersOf.set(action, (membersOf.get(action) ?? 0n) | (1n << BigInt(place)));
  const countOthers = (member: string): number => {
    const together = graph.neighbors(member).reduce((all, action) => all | membersOf.get(action)!, 0n);
    return together.toString(2).replaceAll('0', '').length - 1;
  };
  // Each pair is counted for both of its members.
  return sumBy(present, countOthers) / 2;
}
