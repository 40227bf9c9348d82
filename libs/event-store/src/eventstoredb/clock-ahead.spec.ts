import timers from 'node:timers/promises';
import { clockAhead } from './clock-ahead';

afterEach(() => jest.restoreAllMocks());

it('clockAhead measures again if a busy server answered with an old time', async () => {
  jest.spyOn(timers, 'setTimeout').mockResolvedValue(undefined);
  const answers = [Date.now() - 30_000];
  expect(await clockAhead({ time: () => Promise.resolve(answers.pop() ?? Date.now()) })).toBe(0);
});
