import { range, sumBy } from 'es-toolkit';
import { translatorFor } from '@jointly/languages';
import { buildEdgeList } from './edge-list';
import { placeMarks } from './layout';
import { sketchNetwork } from './sketch';

/** Each joint action belongs to one group. From a group's second one on, some of its members stay away. */
function buildNetwork(memberCount: number, groupCount: number, actionCount: number) {
  const describeNode = (kind: string, index: number) => ({
    id: kind + index,
    name: kind,
    group: 1 + (index % groupCount),
  });
  const measures = { actions: 1, partners: 1, isLinking: false };
  const nodes = range(memberCount).map((place) => ({ ...describeNode('firm', place), ...measures, isHub: place < 3 }));
  const ties = range(actionCount).map((index) => ({
    ...describeNode('seed', index),
    places: range(index % groupCount, memberCount, groupCount).filter(
      (place) => index < groupCount || (place + index) % 7,
    ),
  }));
  return { nodes, ties };
}

it('A purchase of 40 members has 40 lines', () => {
  expect(sketchNetwork(buildNetwork(40, 1, 1)).lines).toHaveLength(40);
});

it.each([
  [8, 2, 5],
  [40, 4, 12],
  [50, 1, 52],
  [50, 25, 25],
  [600, 6, 104],
  [600, 300, 300],
])('The picture of %d members in %d groups and %d actions is whole, clear and always the same', (...sizes) => {
  const sketch = sketchNetwork(buildNetwork(...sizes));
  const marks = placeMarks(sketch);
  const covered = marks.filter(({ x, y, radius }, index) =>
    marks.slice(0, index).some((earlier) => Math.hypot(x - earlier.x, y - earlier.y) < radius + earlier.radius),
  );
  expect(covered).toEqual([]);
  expect(sketch.lines.length).toBeLessThanOrEqual(110);
  expect(sumBy(marks, ({ members }) => members.length)).toBe(sizes[0]);
  expect(placeMarks(sketch)).toEqual(marks);
});

it('The file keeps members of the same name apart', () => {
  const { rows } = buildEdgeList(translatorFor('en'), 'Ties', buildNetwork(2, 1, 1));
  expect(rows.map(([source]) => source)).toEqual(['firm (firm0)', 'firm (firm1)']);
});
