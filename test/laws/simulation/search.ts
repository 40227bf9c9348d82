// Looks for a history that breaks a law, and shrinks it to a short story.
import * as fc from 'fast-check';
import { withFigures } from './figures';
import { anyHistory, playHistory, type History } from './history';
import { Breach, type Law } from './laws/law';
import { Play } from './play';
import { ShrinkingHistories } from './shrinking';
import { tell } from './telling';

interface Finding {
  /** Absent if a command, a process or the read model threw an error. */
  readonly law: Law | undefined;
  readonly report: string;
}

/** Plays a history and checks the laws in turn. Returns the first breach, or undefined if all laws hold. */
export async function findBreach(
  history: History,
  laws: readonly Law[],
  playAll: (history: History, start: Play) => Play = playHistory,
): Promise<Finding | undefined> {
  let play = new Play(history);
  let currentLaw: Law | undefined;
  try {
    play = playAll(history, play);
    await withFigures(play.world, async (figures) => {
      for (const law of laws) {
        currentLaw = law;
        await law.check({ history, play, figures });
      }
    });
    return undefined;
  } catch (error) {
    const breach = error instanceof Breach ? error : new Breach((error as Error).stack ?? String(error));
    const story = tell(`${currentLaw?.title ?? 'The play failed'}. ${breach.message}`, breach.play ?? play);
    return { law: currentLaw, report: `${story}\n\nThe history: ${JSON.stringify(history)}` };
  }
}

/**
 * Plays the history of a seed. While it is shrunk, only the law that it broke is checked.
 * @returns the shortest story that was found in time, or undefined if all laws hold
 */
export async function trySeed(seed: number, laws: readonly Law[], shrinkSeconds = 120): Promise<string | undefined> {
  const stopAt = Date.now() + shrinkSeconds * 1000;
  let shortest: Finding | undefined;
  const holds = async (history: History): Promise<boolean> => {
    if (shortest && (shortest.law?.needsNoHistory || Date.now() > stopAt)) return true;
    const lawsToCheck = laws.filter((law) => !shortest || law === shortest.law);
    const finding = await findBreach(history, lawsToCheck);
    shortest = finding ?? shortest;
    return !finding;
  };
  // Without its default plugins, fast-check does not throw when the property fails.
  await fc.assert(fc.property(new ShrinkingHistories(anyHistory), holds), { seed, numRuns: 1, noDefaultPlugins: true });
  return shortest && `${shortest.report}\nPlay it again: npm run simulate -- --seed ${seed}`;
}
