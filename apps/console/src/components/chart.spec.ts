import { chooseTicks, listStretches } from './chart';

it.each([
  [
    [24_480, 181_040],
    [0, 100_000, 200_000],
  ],
  [
    [13, 52],
    [0, 30, 60],
  ],
  [[0], [0, 1]],
  [
    [-30, 80],
    [-100, 0, 100],
  ],
])('The axis of a chart of the values %j includes zero and has ticks at round numbers', (values, ticks) => {
  expect(chooseTicks(values)).toEqual(ticks);
});

test('A line has a gap at an unknown value, and none at zero', () => {
  const stretches = listStretches([null, 4, 0, null, null, 3]);
  expect(stretches.map((points) => points.map(({ index }) => index))).toEqual([[1, 2], [5]]);
});
