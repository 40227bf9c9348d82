// The graph has members and joint actions as nodes, and an edge where a member took part. So a purchase of 40 members
// has 40 edges, and not one for each of its 780 pairs.
import { sortBy, sumBy } from 'es-toolkit';
import { UndirectedGraph } from 'graphology';
import { computeBetweenness } from './betweenness';

/** The members of one joint action, each by its place in the list of all members. */
export type Places = readonly number[];

/** These limits keep one request from holding up all others. */
const mostEdges = 4_000;
const mostNodesTimesEdges = 2_500_000;

/**
 * Builds the graph, in which a member's key is its place. Small joint actions say most about groups, so they come
 * first. Once the graph is full, a further joint action is added only if it brings in a new member.
 */
export function buildGraph(actions: readonly Places[]): UndirectedGraph {
  const graph = new UndirectedGraph();
  for (const [index, places] of sortBy(actions, [({ length }) => length]).entries()) {
    if (graph.size > mostEdges && places.every((place) => graph.hasNode(place))) continue;
    for (const place of places) graph.mergeEdge(place, `action ${index}`);
  }
  return graph;
}

/** Returns the betweenness of the members by their places, or undefined if the graph is too large. */
export function measureBetweenness(actions: readonly Places[]): Record<number, number> | undefined {
  if (sumBy(actions, ({ length }) => length) > mostEdges) return undefined;
  if (actions.length === 0) return {};
  const graph = buildGraph(actions);
  if (graph.order * graph.size > mostNodesTimesEdges) return undefined;
  return computeBetweenness(graph);
}
