// `npm run simulate`: plays new seeds for some minutes, or one seed again. See docs/simulation.md.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import type { History } from './history';
import { laws } from './laws';
import type { Law } from './laws/law';
import { findBreach } from './search';
import { playSeeds } from './seeds';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string' },
    histories: { type: 'string' },
    seed: { type: 'string' },
    history: { type: 'string' },
    law: { type: 'string', multiple: true },
    'no-shrink': { type: 'boolean' },
  },
});

/** Finds the laws with this number, or with these words in their title. */
function findLaws(name: string): Law[] {
  const words = /^\d+$/.test(name) ? `Law ${name},` : name;
  const found = laws.filter(({ title }) => title.includes(words));
  if (found.length === 0) throw new Error(`There is no law "${name}". --law takes a number or words of a title.`);
  return found;
}

const chosenLaws = values.law?.flatMap(findLaws) ?? laws;

const print = (text: string) => process.stdout.write(`${text}\n`);

async function simulate(firstSeed: number, minutes: number, histories: number): Promise<void> {
  const shrinks = !values['no-shrink'];
  const failedSeeds = await playSeeds({ firstSeed, minutes, histories, laws: chosenLaws, shrinks, print });
  if (failedSeeds.length > 0) process.exitCode = 1;
}

async function replay(history: History): Promise<void> {
  const finding = await findBreach(history, chosenLaws);
  print(finding?.report ?? 'All laws hold.');
  if (finding) process.exitCode = 1;
}

const seed = Number(values.seed ?? randomInt(1e9));
const minutes = Number(values.minutes ?? ((values.seed ?? values.histories) ? 0 : 1));
const histories = Number(values.histories ?? 1);
if (![seed, histories].every(Number.isInteger) || !(minutes >= 0))
  throw new Error('--seed and --histories take a whole number, and --minutes a number.');
if (values.history === undefined) void simulate(seed, minutes, histories);
else void replay(JSON.parse(values.history) as History);
