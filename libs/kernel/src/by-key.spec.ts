import { oncePerState } from './by-key';

test('oncePerState computes once for each state', () => {
  const compute = jest.fn(({ count }: { count: number }) => count * 2);
  const [doubled, state] = [oncePerState(compute), { count: 2 }];
  expect([doubled(state), doubled(state), doubled({ count: 3 })]).toEqual([4, 4, 6]);
  expect(compute).toHaveBeenCalledTimes(2);
});
