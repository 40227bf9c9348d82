/** With `--tiny`, nobody looks at times. So nothing is warmed up or measured twice. */
export const isTiny = process.argv.includes('--tiny');

/** One comparison: what the product does in a second beside what a bare loop or server does on the same machine, in the same run. */
export interface Figure {
  readonly name: string;
  /** Of one round each, per second; what is printed are the medians. */
  readonly ours: readonly number[];
  readonly bare: readonly number[];
  /** What is counted: "events", "requests". */
  readonly unit: string;
  /** ours / bare that is to be reached; absent where the figure only tells where time goes. */
  readonly goal?: number;
  readonly note?: string;
}

/** What something costs, where no bare program does the same work. */
export interface Cost {
  readonly name: string;
  /** Of one round each; what is printed is the median. */
  readonly used: readonly number[];
  /** Such as "s" or "MB". */
  readonly unit: string;
  /** The goal, if there is one. */
  readonly atMost?: number;
  readonly note?: string;
}

/** A `*.bench.ts` file exports one of these as `bench`. */
export interface Bench {
  /** It takes long, as on a million events, so it runs only if it is asked for by its whole name. */
  readonly onRequest?: boolean;
  /** It measures the checkout of `--beside` itself, in the same rounds. Otherwise, that checkout's own bench runs first. */
  readonly measuresBeside?: boolean;
  /** It measures only the server of the working directory. So it can measure a checkout that lacks this bench. */
  readonly onlyAsksServer?: boolean;
  /** A size at which it ends soon. CI runs it at this size, to see that it still works. */
  readonly tinySize: number;
  /**
   * Everything it measures, interleaved so that a noisy minute falls on both sides.
   * @param part a word that chooses some of its figures
   * @param beside the folder of another built checkout
   */
  run(size?: number, part?: string, beside?: string): Promise<readonly (Figure | Cost)[]>;
}

/** @throws RangeError when there is nothing to take the median of */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle];
  const lower = sorted[sorted.length % 2 === 0 ? middle - 1 : middle];
  if (upper === undefined || lower === undefined) throw new RangeError('There is no median of nothing.');
  return (lower + upper) / 2;
}

/**
 * Runs the programs in turn, `rounds` times, and returns the results of each.
 * @param warmUp the number of rounds before these, which are not counted
 */
export async function takeTurns(
  rounds: number,
  programs: readonly (() => Promise<number>)[],
  warmUp = 0,
): Promise<number[][]> {
  if (isTiny) [rounds, warmUp] = [1, 0];
  const turns = programs.map((run) => ({ run, results: [] as number[] }));
  for (let round = 0; round < warmUp + rounds; round++) for (const { run, results } of turns) results.push(await run());
  return turns.map(({ results }) => results.slice(warmUp));
}

/** The same for two programs, each of which returns how much it did per second. */
export async function interleaved(
  rounds: number,
  runOurs: () => Promise<number>,
  runBare: () => Promise<number>,
  warmUp = 0,
): Promise<{ ours: number[]; bare: number[] }> {
  const [bare = [], ours = []] = await takeTurns(rounds, [runBare, runOurs], warmUp);
  return { ours, bare };
}

/** How much per second `work` does, when it says how much it did. */
export async function perSecond(work: () => Promise<number>): Promise<number> {
  const start = process.hrtime.bigint();
  const done = await work();
  return done / (Number(process.hrtime.bigint() - start) / 1e9);
}

/** The same by the time that processors work for it: for what waits for nobody, and beside whatever else a machine does. */
export async function perBusySecond(work: () => Promise<number>): Promise<number> {
  const start = process.cpuUsage();
  const done = await work();
  const { user, system } = process.cpuUsage(start);
  return done / ((user + system) / 1e6);
}
