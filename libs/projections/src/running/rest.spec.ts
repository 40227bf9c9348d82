import { setTimeout as sleep } from 'node:timers/promises';
import { Rest } from './rest';

describe('The projector’s pause at the end of the log', () => {
  const which = (rest: Rest, events = 10) =>
    Promise.race([rest.take(0, events).then(() => 'ended'), sleep(50).then(() => 'goes on')]);

  it('continues while many events arrive and no reader waits', async () => {
    await expect(which(new Rest())).resolves.toBe('goes on');
  });

  it('is short while few events arrive', async () => {
    await expect(which(new Rest(), 9)).resolves.toBe('ended');
  });

  it('ends when a reader waits', async () => {
    const rest = new Rest();
    const ending = which(rest);
    rest.end();
    await expect(ending).resolves.toBe('ended');
  });
});
