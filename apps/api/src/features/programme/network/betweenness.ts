// Betweenness says how much a node connects the others: it is the share of their shortest paths that lead through it.
// In the chain A - B - C, it is 1 for B, and 0 for A and C. This is the method of Brandes (2001), which takes each node
// in turn as the source of paths.
// The library graphology has it too, but counts paths in 32 bits. A chain of eight groups that each act 16 times has
// more.
import type { UndirectedGraph } from 'graphology';
import { orThrow } from '@jointly/kernel';

/** `distance`, `paths` and `dependency` refer to the present source. */
class Node {
  neighbours: readonly Node[] = [];
  distance = Infinity;
  /** The number of shortest paths from the source. */
  paths = 0;
  /** The sum, over all targets, of the share of shortest paths that pass through this node. */
  dependency = 0;
  /** The sum of the dependencies of all sources. */
  total = 0;
}

/** Counts the shortest paths from a source. Returns the nodes that it reaches, the nearest first. */
function countPaths(source: Node): Node[] {
  source.distance = 0;
  source.paths = 1;
  const reached = [source];
  for (const { neighbours, distance, paths } of reached)
    for (const next of neighbours) {
      if (next.distance <= distance) continue;
      if (next.paths === 0) reached.push(next);
      next.distance = distance + 1;
      next.paths += paths;
    }
  return reached;
}

/** Each node passes its dependency on towards the source, and is then cleared for the next source. */
function addDependencies(source: Node): void {
  for (const node of countPaths(source).toReversed()) {
    const perPath = (1 + node.dependency) / node.paths;
    for (const previous of node.neighbours)
      if (previous.distance < node.distance) previous.dependency += previous.paths * perPath;
    if (node !== source) node.total += node.dependency;
    node.distance = Infinity;
    node.paths = 0;
    node.dependency = 0;
  }
}

/** Returns each node's share of the shortest paths between the other nodes, of which there must be at least two. */
export function computeBetweenness(graph: UndirectedGraph): Record<string, number> {
  const nodes = new Map(graph.nodes().map((key) => [key, new Node()]));
  for (const [key, node] of nodes)
    node.neighbours = graph.neighbors(key).map((neighbour) => orThrow(nodes.get(neighbour), 'a neighbour'));
  for (const source of nodes.values()) addDependencies(source);
  const orderedPairs = (nodes.size - 1) * (nodes.size - 2);
  return Object.fromEntries([...nodes].map(([key, { total }]) => [key, total / orderedPairs]));
}
