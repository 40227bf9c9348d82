import { copyLog, OutcomeUnknown } from '@jointly/event-store';
import { openLocalIssuer, OtherKeys } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { withProgress } from '../with-progress';
import { chooseEnds, openLog, type HeldLog } from './places';

interface MigrateOptions {
  readonly dataDir: string;
  readonly from?: string;
  readonly to?: string;
}

/** Copies the log and its keys to another kind of store. No server may run. */
export async function migrate({ dataDir, ...options }: MigrateOptions): Promise<void> {
  const { from, to } = chooseEnds(options.from, options.to, process.env['JOINTLY_EVENT_STORE_URL']);
  const source = await openLog(from, dataDir);
  try {
    // The target is created if it does not exist, with the same kind of clock as the source.
    const target = await openLog(to, dataDir, source.feed.identity.clock).catch(explainOtherKeys);
    try {
      const count = await copy(source, target);
      // Only a log on EventStoreDB has `keys`, which its servers share. The issuer itself is not needed here. Opening
      // it waits until the shared keys include all keys of the data directory, and the key that signs tokens.
      await openLocalIssuer(dataDir, source.keys ?? target.keys);
      console.log(
        `${count} events are in both logs, in the same order, in the same sequences and with the same leaves.`,
      );
      console.log('Set JOINTLY_EVENT_STORE_URL to the new place and run `jointly projections rebuild`.');
      console.log('The keys and checkpoints that auditors have kept stay valid.');
    } finally {
      await target.close();
    }
  } finally {
    await source.close();
  }
}

/**
 * Replaces the message of the error that the target has other keys. The usual message advises moving the file of keys
 * aside, which here would lose the only keys of the log that is copied.
 */
function explainOtherKeys(error: unknown): never {
  if (!(error instanceof OtherKeys)) throw error;
  throw new Failure('The target holds another log, with other keys. Choose an empty database. Nothing was changed.');
}

async function copy(source: HeldLog, target: HeldLog): Promise<number> {
  const head = await source.feed.head();
  try {
    return await withProgress('Copying the log', head, (onProgress) =>
      copyLog({ from: source.feed, to: target.store, target: target.feed, onProgress }),
    );
  } catch (error) {
    if (!(error instanceof OutcomeUnknown)) throw error;
    throw new Failure(`${error.message} Run the same command again: it continues where it stopped.`);
  }
}
