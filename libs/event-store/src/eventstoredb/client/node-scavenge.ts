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
/** The milliseconds between two questions to the node. The pause doubles while the node is not ready. */
const firstPause = 50;
const longestPause = 2_000;

/**
 * Scavenges one node: the node rewrites its files without the deleted events. A run removes only the events that were
 * deleted before the run's scavenge point, which is a mark in the log.
 *
 * The node does not tell which scavenge point a run uses. If the previous run is unfinished, the node continues to that
 * run's old point. Otherwise the node uses the latest point, or writes a new point if it has completed the latest. So a
 * run is known to have reached the latest point only if the run before it succeeded too.
 */
export class NodeScavenge {
  private readonly giveUpAt = Date.now() + maxHours * 3_600_000;

  /** @param report called with each step */
  constructor(
    private readonly node: NodeClient,
    private readonly repeating: Repeating,
    private readonly report: (step: string) => void,
  ) {}

  /** Resolves when the node has completed a scavenge point after this position. @throws Error, which says why not */
  async runPast(position: bigint): Promise<void> {
    let failures = 0;
    let hasLastRunSucceeded = false;
    for (let run = 1; ; run++) {
      const willPassPosition = hasLastRunSucceeded && (await this.latestPoint()) > position;
      const id = await this.start();
      this.report(`run ${run} has started.`);
      const { result, error } = await this.poll(() => this.findCompletion(id));
      hasLastRunSucceeded = result === 'Success';
      if (hasLastRunSucceeded && willPassPosition) return;
      if (result === 'Stopped') throw new Error('somebody has stopped the scavenge.');
      if (!hasLastRunSucceeded) failures++;
      if (failures === maxFailures) throw new Error(`${failures} runs have failed. ${error ?? result}`);
    }
  }

  /** Reads the position of the latest scavenge point that this node has. The leader may have a later one. */
  private async latestPoint(): Promise<bigint> {
    const [point] = await this.repeating(() => this.node.lastEvents('$scavengePoints', 1));
    return point?.position?.commit ?? 0n;
  }

  /** Starts a run as soon as the node has no other one under way. @returns the id of the run */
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

  /** Repeats `ask` until it returns something other than undefined. */
  private async poll<Answer>(ask: () => Promise<Answer | undefined>): Promise<Answer> {
    for (let pause = firstPause; Date.now() < this.giveUpAt; pause = Math.min(pause * 2, longestPause)) {
      const answer = await this.repeating(ask);
      if (answer !== undefined) return answer;
      await sleep(pause);
    }
    throw new Error(`it is still busy after ${maxHours} hours.`);
  }
}
