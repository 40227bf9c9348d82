// Plays the histories of consecutive seeds, and reports those that break a law.
import { chooseTimeZone } from './founding';
import type { Law } from './laws/law';
import { findBreach, trySeed } from './search';

interface Run {
  readonly firstSeed: number;
  /** The run goes on until this time has passed, and at least `histories` are played. */
  readonly minutes: number;
  readonly histories: number;
  readonly laws: readonly Law[];
  readonly shrinks: boolean;
  readonly print: (text: string) => unknown;
}

/** Laws that play cases of their own get a history without steps. */
async function tryWithoutSteps(seed: number, laws: readonly Law[]): Promise<string | undefined> {
  const finding = await findBreach({ seed, timeZone: chooseTimeZone(seed), steps: [] }, laws);
  return finding?.report;
}

/** @returns the seeds that broke a law */
export async function playSeeds({ firstSeed, minutes, histories, laws, shrinks, print }: Run): Promise<number[]> {
  const playSeed = laws.every((law) => law.needsNoHistory) ? tryWithoutSteps : trySeed;
  const endsAt = Date.now() + minutes * 60_000;
  const failed: number[] = [];
  let played = 0;
  print(`The first seed is ${firstSeed}.`);
  do {
    const seed = firstSeed + played;
    const report = await playSeed(seed, laws, shrinks ? undefined : 0);
    played++;
    if (report) {
      failed.push(seed);
      print(`\n${report}\n`);
    }
  } while (Date.now() < endsAt || played < histories);
  print(`Histories played: ${played}. Seeds that broke a law: ${failed.join(', ') || 'none'}.`);
  return failed;
}
