// Places the marks of a sketch. d3-force takes its random numbers from a fixed seed, so a network always looks the same.
import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';
import { clamp } from 'es-toolkit';
import type { Mark, Sketch } from './sketch';

export const canvas = { width: 350, height: 400 };
const margin = 18;

export interface PlacedMark extends Mark {
  x: number;
  y: number;
  readonly radius: number;
}

function chooseRadius({ members }: Mark): number {
  if (members.length === 0) return 5;
  if (members.length > 1) return Math.min(14 + Math.sqrt(members.length), 40);
  return members.some(({ isHub, isLinking }) => isHub || isLinking) ? 12 : 10;
}

/** Lists the groups so that each one follows a group to which it has a line, where that is possible. */
function orderGroups({ marks, lines }: Sketch): Mark['group'][] {
  const pairs = lines.map(({ source, target }) => [marks[source]?.group, marks[target]?.group]);
  const ordered = new Set<number>();
  function follow(group: number | null | undefined): void {
    if (!group || ordered.has(group)) return;
    ordered.add(group);
    for (const neighbour of pairs.filter((pair) => pair.includes(group)).flat()) follow(neighbour);
  }
  for (const { group } of marks) follow(group);
  return [...ordered];
}

/** The groups start on a circle, so that they don't get tangled. */
function placeAtStart(sketch: Sketch): PlacedMark[] {
  const groups = orderGroups(sketch);
  const topLeft = 0.625;
  return sketch.marks.map((mark, index) => {
    const angle = 2 * Math.PI * (topLeft + groups.indexOf(mark.group) / groups.length);
    const distance = mark.group ? 120 : 0;
    const x = distance * Math.cos(angle) + 20 * Math.cos(index);
    const y = distance * Math.sin(angle) + 20 * Math.sin(index);
    return { ...mark, x, y, radius: chooseRadius(mark) };
  });
}

/** Centres the marks along one axis, and spreads them over its length. */
function spread(marks: readonly PlacedMark[], axis: 'x' | 'y', length: number): void {
  const low = Math.min(...marks.map((mark) => mark[axis] - mark.radius));
  const high = Math.max(...marks.map((mark) => mark[axis] + mark.radius));
  const scale = Math.min((length - 2 * margin) / (high - low), 2);
  for (const mark of marks) mark[axis] = length / 2 + (mark[axis] - (low + high) / 2) * scale;
}

function keepOnCanvas(marks: readonly PlacedMark[]): void {
  for (const mark of marks) {
    const edge = mark.radius + margin / 2;
    mark.x = Math.round(clamp(mark.x, edge, canvas.width - edge));
    mark.y = Math.round(clamp(mark.y, edge, canvas.height - edge));
  }
}

const keepApart = (gap: number) => forceCollide<PlacedMark>(({ radius }) => radius + gap);

export function placeMarks({ marks, lines }: Sketch): PlacedMark[] {
  const placed = placeAtStart({ marks, lines });
  // d3-force changes the links that it gets.
  const links = lines.map((line) => ({ ...line, isInGroup: marks[line.source]?.group === marks[line.target]?.group }));
  const pull = forceLink<PlacedMark, (typeof links)[number]>(links).distance(({ isInGroup }) => (isInGroup ? 40 : 100));
  forceSimulation(placed)
    .stop()
    .alphaDecay(0.04)
    .force('lines', pull)
    .force('push', forceManyBody().strength(-170))
    .force('x', forceX())
    .force('y', forceY())
    .tick(90);
  spread(placed, 'x', canvas.width);
  spread(placed, 'y', canvas.height);
  const untangling = forceSimulation(placed).stop().force('apart', keepApart(5));
  for (let step = 0; step < 25; step++) keepOnCanvas(untangling.tick().nodes());
  return placed;
}
