import { getOrAdd, oncePerState } from './by-key';

test('getOrAdd makes a value only for a key that has none', () => {
  const map = new Map([['known', 0]]);
  expect([getOrAdd(map, 'known', () => 1), getOrAdd(map, 'new', () => 2), getOrAdd(map, 'new', () => 3)]).toEqual([
    0, 2, 2,
  ]);
});

test('oncePerState computes once for each state', () => {
  const compute = jest.fn(({ count }: { count: number }) => count * 2);
  const doubled = oncePerState(compute);
  const state = { count: 2 };
  expect([doubled(state), doubled(state), doubled({ count: 3 })]).toEqual([4, 4, 6]);
  expect(compute).toHaveBeenCalledTimes(2);
});
