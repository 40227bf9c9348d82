import { BackupFailed } from '@jointly/backup';
import { BucketRefused, BucketUnreachable } from '@jointly/papers';
import { Failure } from '@jointly/terminal';

/**
 * Handles a signal by `process.exit`. That removes the folder with unencrypted copies, which a killed process would
 * leave.
 */
const exit = (): never => process.exit(1);
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Wraps a command's action, so that a failure of a backup or a bucket is printed as a plain sentence. */
export const withAdvice =
  <Args extends unknown[]>(action: (...args: Args) => Promise<void>) =>
  async (...args: Args): Promise<void> => {
    for (const signal of signals) process.on(signal, exit);
    try {
      await action(...args);
    } catch (error) {
      const isExpected = [BackupFailed, BucketRefused, BucketUnreachable].some((kind) => error instanceof kind);
      throw isExpected ? new Failure((error as Error).message) : error;
    } finally {
      for (const signal of signals) process.off(signal, exit);
    }
  };
