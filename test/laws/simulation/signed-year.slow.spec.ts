import { range } from 'es-toolkit';
import { tours } from './history';
import { explainedSavings, signedYear } from './laws/signed-year';
import { findBreach, trySeed } from './search';

const laws = [signedYear, explainedSavings];

describe('Closed statements and explained savings', () => {
  it.each(Object.entries(tours))('follow from the events in the tour of %s', async (_name, tour) => {
    expect((await findBreach(tour, laws))?.report).toBeUndefined();
  });

  it.each(range(1, 9))('follow from the events in the random history of seed %i', async (seed) => {
    expect(await trySeed(seed, laws)).toBeUndefined();
  });
});
