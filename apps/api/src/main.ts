// The entry point of the server. It reads the settings, starts the server and stops it on a signal. The Nest
// application is put together in serve.ts, from the modules in app.module.ts.

// This import comes first, so that the process can be stopped while the other modules are still loading.
import { onStop } from './stopping';
import { isAbsolute, resolve } from 'node:path';
import { isLogReadOnly, logWritable } from '@jointly/installation';
import { version } from '@jointly/version';
import { CannotListen, serve, type RunningServer } from './serve';
import { ignoreErrorsOfAbandonedRows } from './core/graphql/execution/abandoned-rows';
import { InvalidSettings, readSettings, type Settings } from './core/settings/settings';

/** The names of errors that an operator can fix. Their message is enough, and a stack trace would only hide it. */
const fixableErrors = new Set([
  'SqliteDriverMissing',
  'UnusableDataDirectory',
  'DataMoved',
  'BucketRefused',
  'LogLocked',
  'LogMissing',
  'PapersOfEarlierLog',
  'PapersUnreadable',
  'LogOnNetworkDisk',
  'LogDamaged',
  'LogShortened',
  'LogUnusable',
  'ClockInDoubt',
  'ClockMismatch',
  'UnknownLogFormat',
  'UnreleasedLog',
  'InvalidEventStoreUrl',
  'LogUnreachable',
  'LogRefused',
  'NotACopy',
  'CopyStopped',
  'MasterKeyMissing',
  'KeysMissing',
  'OtherKeys',
  'UnusableMasterKey',
  'WrongMasterKey',
  'UnknownKey',
  'UnusableTokenKey',
  'ProjectionsFailed',
  'LogBehindReadModel',
  'NoOperator',
]);

async function bootstrap(): Promise<void> {
  ignoreErrorsOfAbandonedRows();
  const settings = readSettings(process.env);
  if (!isAbsolute(settings.dataDir)) settings.dataDir = resolve(settings.dataDir);
  const startedReadOnly = isLogReadOnly(settings);
  const server = await serve(settings);
  printAddress(server);
  onStop(() => void stop(server));
  await server.announceSetup();
  if (startedReadOnly) await restartOnceWritable(server, settings);
}

/** Prints a line that scripts can wait for. It is printed at every log level. */
function printAddress({ url }: RunningServer): void {
  const line = JSON.stringify({ listening: url, graphql: `${url}/graphql`, version });
  process.stdout.write(`${line}\n`);
}

/**
 * Waits until the log's disk can be written, and then restarts the server on the same port. A restart is needed, since
 * SQLite keeps a log read-only until this process has closed all its connections to that log.
 */
async function restartOnceWritable(server: RunningServer, settings: Settings): Promise<void> {
  await logWritable(settings);
  onStop(() => process.exit(0));
  const port = settings.port || Number(new URL(server.url).port);
  await server.close();
  const restartedServer = await serve({ ...settings, port });
  onStop(() => void stop(restartedServer));
}

/**
 * `docker stop` ends the process after 10 seconds. Requests that are not answered by then are cut off, and can be sent
 * again.
 */
const maxStopMs = 8_000;

async function stop(server: RunningServer): Promise<void> {
  setTimeout(() => process.exit(1), maxStopMs).unref();
  await server.close();
  process.exit(0);
}

function describeStartError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return String(error);
  const isFixable = error instanceof InvalidSettings || error instanceof CannotListen || fixableErrors.has(error.name);
  return isFixable ? error.message : error.stack;
}

bootstrap().catch((error: unknown) => {
  process.stderr.write(`${describeStartError(error)}\n`);
  process.exit(1);
});
