// Finds the groups of members that mostly act with each other, and the members that link such groups.
// A member's "place" is its index in the list of all members. A joint action is the list of its members' places. The
// graph has a node for each of both, and only members' nodes have numbers as keys.
import { countBy, maxBy, sortBy, without } from 'es-toolkit';
import louvain from 'graphology-communities-louvain';
import { getOrAdd, groupBy } from '@jointly/kernel';
import { buildGraph, type Places } from './graph';

/** The number of each member's group, by the member's place. A member that is alone has none. */
type Groups = ReadonlyMap<number, number>;

/** With the usual resolution of 1, the method also splits members that all do the same things. */
const resolution = 0.6;

/** With exactly so many edges, graphology's index overflows and loses a node's edges. A weightless edge avoids that. */
const overflowingEdgeCounts = new Set([2 ** 7, 2 ** 15]);

/** The method can make a group of the one or two members between larger groups. Each joins its partners instead. */
function dissolveTinyGroups(communities: Map<number, number>, actions: readonly Places[], largestSize: number): void {
  const sizes = countBy([...communities.values()], (community) => community);
  const communityOf = (place: number) => communities.get(place) ?? 0;
  const sizeAround = (place: number) => sizes[communityOf(place)] ?? 0;
  for (const [member, community] of communities) {
    if (sizeAround(member) > largestSize) continue;
    const ownActions = actions.filter((places) => places.includes(member));
    const partners = maxBy(ownActions, ({ length }) => length) ?? [];
    const host = maxBy(without(partners, member), sizeAround) ?? member;
    sizes[community] = sizeAround(member) - 1;
    communities.set(member, communityOf(host));
    sizes[communityOf(host)] = sizeAround(host) + 1;
  }
}

/** Finds groups by the Louvain method, without chance. The largest group gets the number 1. */
export function findGroups(actions: readonly Places[]): Groups {
  const graph = buildGraph(actions);
  if (overflowingEdgeCounts.has(graph.size)) graph.mergeEdge('padding', 'more padding', { weight: 0 });
  const byNode = louvain(graph, { resolution, randomWalk: false });
  const members = graph.nodes().map(Number).filter(Number.isInteger);
  const communities = new Map(members.map((place) => [place, byNode[place] ?? 0]));
  // Dissolving a pair can leave one of the two behind.
  for (const size of [2, 1]) dissolveTinyGroups(communities, actions, size);
  const groups = [...groupBy(members, (place) => String(communities.get(place))).values()];
  const largestFirst = sortBy(groups, [({ length }) => -length, (group) => Math.min(...group)]);
  return new Map(largestFirst.flatMap((group, index) => group.map((place) => [place, index + 1] as const)));
}

/** Returns the group that has more than half of a joint action's members, or null. */
export function findGroupOfAction(places: Places, groups: Groups): number | null {
  const counts = Object.entries(countBy(places, (place) => groups.get(place) ?? 0));
  const majority = counts.find(([, count]) => count > places.length / 2);
  return majority ? Number(majority[0]) : null;
}

/** If more members than these take the same way out of their group, the link depends on none of them. */
const mostLinkingMembers = 2;

/** Finds the few members through which a group takes part in another group's joint actions, or in one of no group. */
export function findLinkingMembers(actions: readonly Places[], groups: Groups): Set<number> {
  const membersByWay = new Map<string, Set<number>>();
  for (const [index, places] of actions.entries()) {
    const host = findGroupOfAction(places, groups) ?? `action ${index}`;
    for (const guest of places.filter((place) => groups.get(place) !== host))
      getOrAdd(membersByWay, `${groups.get(guest)} to ${host}`, () => new Set()).add(guest);
  }
  const narrowWays = [...membersByWay.values()].filter(({ size }) => size <= mostLinkingMembers);
  return new Set(narrowWays.flatMap((members) => [...members]));
}
