import { range } from 'es-toolkit';
import { tours } from './history';
import { periodReplay } from './laws/period-replay';
import { findBreach, trySeed } from './search';

describe('The replay of a period from opening values', () => {
  it.each(Object.entries(tours))(
    'gives the same figures as the server in the scripted tour of %s',
    async (_name, tour) => {
      expect((await findBreach(tour, [periodReplay]))?.report).toBeUndefined();
    },
  );

  it.each(range(1, 7))('gives the same figures as the server in the random history of seed %i', async (seed) => {
    expect(await trySeed(seed, [periodReplay])).toBeUndefined();
  });
});
