import { UndirectedGraph } from 'graphology';
import forceAtlas2 from 'graphology-layout-forceatlas2';
import { percentOf } from './figures';

interface LinksProps {
  readonly label: string;
  /** The members, with their names where the viewer may see them. */
  readonly members: readonly (string | undefined)[];
  /** For each joint action, the members that acted together, by their index in `members`. */
  readonly actions: readonly (readonly number[])[];
}

/** Members as dots, and lines to the joint actions in which they acted together. Linked members stand close. */
export function Links({ label, members, actions }: LinksProps) {
  const graph = new UndirectedGraph();
  members.forEach((_, index) => graph.addNode(index));
  actions.forEach((indexes, action) => indexes.forEach((index) => graph.mergeEdge(index, `action ${action}`)));
  // The layout needs a different start for each dot, and the same in each run: places on a circle.
  let angle = 0;
  graph.updateEachNodeAttributes(() => ({ x: Math.cos(++angle), y: Math.sin(angle) }));
  // The more dots there are, the longer each iteration takes.
  const iterations = Math.ceil(20_000 / (graph.order + 100));
  const positions = forceAtlas2(graph, { iterations, settings: forceAtlas2.inferSettings(graph) });
  const [xs, ys] = [Object.values(positions).map(({ x }) => x), Object.values(positions).map(({ y }) => y)];
  const scaled = (all: readonly number[], value: number) => {
    const least = Math.min(...all);
    return percentOf(0.03 + (0.94 * (value - least)) / (Math.max(...all) - least || 1));
  };
  const placeOf = (node: string) => [scaled(xs, positions[node]!['x']), scaled(ys, positions[node]!['y'])] as const;
  return (
    <svg class="links" role="img" aria-label={label}>
      {graph.mapEdges((_edge, _attributes, one, other) => {
        const [[x1, y1], [x2, y2]] = [placeOf(one), placeOf(other)];
        return <line {...{ x1, y1, x2, y2 }} />;
      })}
      {members.map((name, index) => {
        const [cx, cy] = placeOf(String(index));
        return (
          <circle class={graph.degree(index) > 0 ? undefined : 'alone'} {...{ cx, cy }} r={5}>
            {name && <title>{name}</title>}
          </circle>
        );
      })}
    </svg>
  );
}
