import { randomInt } from 'node:crypto';
import { laws } from './laws';
import { playSeeds } from './seeds';

const minutes = 20;

// Jest would hold back the console's output until the end, and lose the first seed if the run is stopped.
const print = (text: string) => process.stderr.write(`${text}\n`);

it(`New histories keep all laws for ${minutes} minutes`, async () => {
  const run = { firstSeed: randomInt(1e9), minutes, histories: 1, laws, shrinks: true, print };
  expect(await playSeeds(run)).toEqual([]);
});
