import { range } from 'es-toolkit';
import { tours } from './history';
import { periodReplay } from './laws/period-replay';
import { findBreach, trySeed } from './search';

describe('The replay of a period from opening values', () => {
  it.each(Object.entries(tours))('gives the server’s figures in the tour of %s', async (_name, tour) => {
    expect((await findBreach(tour, [periodReplay]))?.report).toBeUndefined();
  });

  it.each(range(1, 7))('gives the server’s figures in the history of seed %i', async (seed) => {
    expect(await trySeed(seed, [periodReplay])).toBeUndefined();
  });
});
