import { clockAhead } from './clock-ahead';

it('clockAhead measures again if a busy server answered with an old time', async () => {
  const answers = [Date.now() - 30_000];
  expect(await clockAhead({ time: () => Promise.resolve(answers.pop() ?? Date.now()) })).toBe(0);
});
