import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import { ProcessDatabase, createManagerProcess, startProcesses, type Process, type RunningProcesses } from '.';
import { takings, type market } from './market.fixture';

type Market = ReturnType<typeof market>;
export type Dispatch = (request: CommandRequest) => Promise<Outcome>;

/** The processes that a test file starts, and their databases. */
export class ProcessRuns {
  private readonly directory = mkdtempSync(join(tmpdir(), 'jointly-processes-'));
  private readonly databases: ProcessDatabase[] = [];
  private readonly started: RunningProcesses[] = [];
  private files = 0;

  readonly newPath = (): string => join(this.directory, `processes-${this.files++}.db`);

  readonly start = async (
    { store: feed, registry }: Market,
    processes: Process[],
    path = this.newPath(),
    prepare: (database: ProcessDatabase) => void = () => undefined,
    after?: Promise<void>,
  ) => {
    const batchSize = 3;
    const database = new ProcessDatabase(path);
    this.databases.push(database);
    prepare(database);
    const faults: string[] = [];
    const onFault = (_status: unknown, error: unknown): void => void faults.push((error as Error).name);
    const running = await startProcesses({ feed, registry, database, processes, onFault, after, batchSize });
    this.started.push(running);
    return { ...running, faults };
  };

  /** Runs until `n` commands are on the log and then leaves everything as a kill would: no answer, no checkpoint. */
  async dieAfter(n: number, fair: Market, path: string): Promise<void> {
    let left = n;
    const died = new Promise<void>((resolve) => {
      const dying = toPurses(fair, (dispatch) => async (request) => {
        const outcome = await dispatch(request);
        if (--left > 0) return outcome;
        resolve();
        return new Promise<Outcome>(() => undefined);
      });
      const database = new ProcessDatabase(path);
      this.databases.push(database);
      const { store: feed, registry } = fair;
      void startProcesses({ feed, registry, database, processes: [dying], onFault: () => undefined, batchSize: 3 });
    });
    await died;
  }

  async stop(): Promise<void> {
    for (const processes of this.started.splice(0)) await processes.stop();
    for (const database of this.databases.splice(0)) database.close();
  }

  remove(): void {
    rmSync(this.directory, { recursive: true });
  }
}

export const toPurses = (of: Market, around: (dispatch: Dispatch) => Dispatch = (dispatch) => dispatch): Process => {
  const executor = of.node();
  return createManagerProcess(
    takings,
    around((request) => executor.execute(request)),
  );
};
