import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeClient } from './node-client';

/** Repeats a call for some time while the database does not answer. */
export type Repeating = <Answer>(call: () => Promise<Answer>) => Promise<Answer>;

/** What a node records at the end of a run. It records `Interrupted` when it starts again after a crash. */
interface Completion {
  readonly result: 'Success' | 'Errored' | 'Stopped' | 'Interrupted';
  readonly error?: string | null;
}

const maxFailures = 3;
const maxHours = 6;
/** The milliseconds between two questions, which grow while nothing changes. */
const firstPause = 50;
const longestPause = 2_000;

/**
 * Scavenges one node, which rewrites its files without deleted events. A run removes only what was deleted before its
 * scavenge point, a mark in the log. The node does not tell which point it took. It continues an unfinished run to its
 * old point. Otherwise it takes the latest point, or writes a new one if it has completed the latest. So a run is known
 * to have reached the latest point only if the run before it succeeded too.
 */
export class NodeScavenge {
  private readonly until = Date.now() + maxHours * 3_600_000;

  /** @param report called with each step */
  constructor(
    private readonly node: NodeClient,
    private readonly repeating: Repeating,
    private readonly report: (step: string) => void,
  ) {}

  /** Resolves when the node has completed a scavenge point after this position. @throws Error, which says why not */
  async runPast(position: bigint): Promise<void> {
    let failures = 0;
    let hasSucceeded = false;
    for (let run = 1; ; run++) {
      const isLast = hasSucceeded && (await this.latestPoint()) > position;
      const id = await this.start();
      this.report(`run ${run} has started.`);
      const { result, error } = await this.poll(() => this.findCompletion(id));
      hasSucceeded = result === 'Success';
      if (hasSucceeded && isLast) return;
      if (result === 'Stopped') throw new Error('somebody has stopped the scavenge.');
      if (!hasSucceeded) failures++;
      if (failures === maxFailures) throw new Error(`${failures} runs have failed. ${error ?? result}`);
    }
  }

  /** Reads the position of the latest scavenge point that this node has. The leader may have a later one. */
  private async latestPoint(): Promise<bigint> {
    const [point] = await this.repeating(() => this.node.lastEvents('$scavengePoints', 1));
    return point?.position?.commit ?? 0n;
  }

  /** @returns the id of the run */
  private start(): Promise<string> {
    let refusals = 0;
    return this.poll(async () => {
      const id = await this.node.startScavenge();
      if (id) return id;
      refusals++;
      // A node is still busy for a moment after a run has ended, so the first refusals are not reported.
      if (refusals === 5) this.report('waiting for another scavenge.');
      return id;
    });
  }

  private async findCompletion(id: string): Promise<Completion | undefined> {
    // Records about single files may arrive after the one about the whole run.
    const records = await this.node.lastEvents(`$scavenges-${id}`, 100);
    return records.find(({ type }) => type === '$scavengeCompleted')?.data as Completion | undefined;
  }

  private async poll<Answer>(ask: () => Promise<Answer | undefined>): Promise<Answer> {
    for (let pause = firstPause; Date.now() < this.until; pause = Math.min(pause * 2, longestPause)) {
      const answer = await this.repeating(ask);
      if (answer !== undefined) return answer;
      await sleep(pause);
    }
    throw new Error(`it is still busy after ${maxHours} hours.`);
  }
}
