// `npm run simulate`: plays new seeds for some minutes, or one seed again. See docs/simulation.md.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { chooseTimeZone } from './founding';
import type { History } from './history';
import { laws } from './laws';
import type { Law } from './laws/law';
import { findBreach, trySeed } from './search';

const slowLawsEvery = 20;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string' },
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
const quickLaws = chosenLaws.filter(({ isSlow }) => !isSlow);

const print = (text: string) => process.stdout.write(`${text}\n`);

/** Laws that play cases of their own get a history without steps. */
async function tryWithoutSteps(seed: number, lawsToCheck: readonly Law[]): Promise<string | undefined> {
  const finding = await findBreach({ seed, timeZone: chooseTimeZone(seed), steps: [] }, lawsToCheck);
  return finding?.report;
}

const playSeed = chosenLaws.every((law) => law.needsNoHistory) ? tryWithoutSteps : trySeed;

async function simulate(firstSeed: number, minutes: number): Promise<void> {
  const endsAt = Date.now() + minutes * 60_000;
  const failed: number[] = [];
  let played = 0;
  print(`The first seed is ${firstSeed}.`);
  do {
    const seed = firstSeed + played;
    const lawsToCheck = played % slowLawsEvery === 0 || quickLaws.length === 0 ? chosenLaws : quickLaws;
    const report = await playSeed(seed, lawsToCheck, values['no-shrink'] ? 0 : undefined);
    played++;
    if (report) {
      failed.push(seed);
      print(`\n${report}\n`);
    }
  } while (Date.now() < endsAt);
  print(`Histories played: ${played}. Seeds that broke a law: ${failed.join(', ') || 'none'}.`);
  if (failed.length > 0) process.exitCode = 1;
}

async function replay(history: History): Promise<void> {
  const finding = await findBreach(history, chosenLaws);
  print(finding?.report ?? 'All laws hold.');
  if (finding) process.exitCode = 1;
}

const seed = Number(values.seed ?? randomInt(1e9));
const minutes = Number(values.minutes ?? (values.seed === undefined ? 1 : 0));
if (!Number.isInteger(seed) || !(minutes >= 0)) throw new Error('--seed takes a whole number, and --minutes a number.');
if (values.history === undefined) void simulate(seed, minutes);
else void replay(JSON.parse(values.history) as History);
