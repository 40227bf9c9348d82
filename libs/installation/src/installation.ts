import { join } from 'node:path';
import { CommandExecutor, LogRows, openSqliteFeed, openSqliteSnapshots, type EventStore } from '@jointly/event-store';
import { findEndOfPause, rulesNote, type Contact } from '@jointly/domain';
import { wallClock, type Clock } from '@jointly/kernel';
import {
  accessTokens,
  consistencyTokens,
  createSealer,
  openLocalIssuer,
  SealedFiles,
  type Keys,
} from '@jointly/privacy';
import { ControlledClock } from '@jointly/processes';
import { requireWholeLog } from '@jointly/projections';
import { formulaNote, readModels } from '@jointly/read-models';
import type { Logger } from 'pino';
import { openSharedFiles } from '@jointly/papers';
import { openChannels } from '@jointly/messages';
import { commandLineVerifier, tokenVerifier } from './sign-in/tokens';
import { openReadModels, type Load } from './read-models';
import { embeddedLog, type InstallationSettings } from './settings';
import { aggregates, registry } from './catalogue';
import { makeDataDirectory } from './data-directory';
import { Eraser } from './eraser';
import { FirstData } from './log/first-data';
import { EmbeddedHealth } from './health/health';
import { openClock } from './log/open-clock';
import { openLog } from './log/open-log';
import { requireOwnKeys } from './log/own-keys';
import { reportOtherPlaceOfPapers } from './health/place-of-papers';
import { startProjectionsWorker } from './projections';
import { reportFaults } from './report-faults';
import { reportPreparation } from './report-preparation';
import { runProcesses } from './run-processes';
import { shareFirstData } from './log/share-first-data';
import { preparedProcessesPath, tidyAfterUpgrade } from './upgrade';

export type Installation = Awaited<ReturnType<typeof openInstallation>>;

/**
 * Opens an installation: log, keys, read models, processes and tokens.
 * @param log the logger of the server's output; the event log is `store` and `feed`
 * @param listening resolves when the server accepts requests. The processes begin to read only then, since catching up
 * would delay the start.
 * @throws UnusableDataDirectory, BucketRefused, UnknownKey, the errors of openLog, ClockInDoubt,
 * LogShortened, ProjectionsFailed
 */
export async function openInstallation(settings: InstallationSettings, log: Logger, listening?: Promise<void>) {
  const inDataDir = (...path: string[]): string => join(settings.dataDir, ...path);
  makeDataDirectory(settings.dataDir);
  const { filesOf, bucket } = await openSharedFiles(settings);
  // An embedded log is a file in the data directory. Any other log is on EventStoreDB, where servers can share it.
  const isLogEmbedded = settings.eventStoreUrl === embeddedLog;
  // Papers are uploaded files, such as photos and PDFs.
  const arePapersShared = Boolean(settings.papersDir);
  if (!isLogEmbedded && !arePapersShared) log.warn(papersNotShared);
  /**
   * Opens the "first data", a shared copy of what another server computed from the log. With it, a new server need not
   * read the whole log. It exists only for a log on EventStoreDB whose servers share a folder or bucket.
   */
  const openFirstData = (logKeys: Keys): FirstData | undefined => {
    if (isLogEmbedded || !arePapersShared) return undefined;
    return new FirstData(filesOf('first-data'), logKeys.secrets.firstData, settings.dataDir);
  };

  // The log may be on a server that other API servers use too. This API server then reads from a local copy.
  const {
    store,
    feed,
    directory: logDirectory,
    keys,
    clockAhead,
    markOfPapers,
  } = await openLog(settings, log, openFirstData);
  // `localFeed` reads only what is in the directory. A local copy of the log may still be incomplete.
  const localFeed = openSqliteFeed(logDirectory);
  await requireOwnKeys(localFeed, keys.store);
  // This waits until the other servers on the log can find this server's keys.
  await keys.settled();
  // A controlled clock continues at the time of the last event, so it needs the whole log.
  const feedForClock = settings.clock === 'wall' ? localFeed : feed;
  const clock = await openClock(settings, feedForClock, clockAhead);
  await localFeed.close();

  const snapshotsPath = inDataDir('snapshots.db');
  const { executor, sealer, lostKeys, snapshots } = openExecutor({ store, keys, clock, snapshotsPath, log });

  const readDirectory = inDataDir('read');
  // The start fails with `LogShortened` if the read models have seen events that the log lacks.
  if (isLogEmbedded) await requireWholeLog(feed, readDirectory, readModels);
  const rows = new LogRows(logDirectory);
  const countEvents = rows.eventsBetween.bind(rows);
  const endAtStart = await store.head();
  const projections = await startProjectionsWorker(
    { logDirectory, readDirectory, snapshotsPath, endAtStart },
    countEvents,
  );
  const preparationReporter = reportPreparation(projections.status, log);
  const faultReporter = reportFaults(projections.status, log);
  const tidying = tidyAfterUpgrade(readDirectory, projections.status, log);
  const anyRevision = undefined;
  const load: Load = (stream, asOf) => executor.load(stream, anyRevision, asOf);
  const channels = openChannels(settings);
  const models = openReadModels(readDirectory, {
    status: projections.status,
    head: () => store.head(),
    opener: sealer,
    isErased: (association) => keys.store.erasedAssociations.has(association),
    load,
    // Queries use the machine's clock, even if commands refuse it.
    clock: clock instanceof ControlledClock ? clock : wallClock,
    legalIdentityKey: keys.secrets.legalIdentityKey,
    signInCode: keys.secrets.signInCode,
    contacts: Object.keys(channels) as Contact[],
    bidLink: keys.secrets.bidLink,
    joinLink: keys.secrets.joinLink,
    bids: new SealedFiles(filesOf('bids'), keys.secrets.bids),
    papers: filesOf('evidence'),
    log: rows,
    execute: (request) => executor.execute(request),
    signingKey: keys.secrets.checkpoint,
  });

  const readModelNames = readModels.map(({ name }) => name);
  /** Resolves when the read models contain everything that is in the log by now. */
  const waitForReadModels = async () => projections.status.waitFor(readModelNames, await store.head(), maxMoveMs);
  const eraser = new Eraser(keys, filesOf, settings.papersDir ?? settings.dataDir);
  const runningProcesses = await runProcesses({
    endAtStart,
    executor,
    clock,
    feed,
    keys,
    eraseAssociation: (association) => eraser.erase(association),
    log,
    path: inDataDir('processes.db'),
    preparedPath: preparedProcessesPath(settings.dataDir),
    waitForReadModels,
    // Read models that have stopped or are far behind must not hold up the books.
    keepPaceWithReadModels: (position) =>
      projections.status.waitFor(readModelNames, position, maxPaceMs).catch(() => undefined),
    listening,
  });
  const firstDataSharing = shareFirstData({
    data: openFirstData(keys),
    isComplete: () =>
      store.status().state === 'running' &&
      projections.status.all().every(({ lagEvents, error }) => lagEvents === 0 && !error),
    log,
  });

  const localIssuer = await openLocalIssuer(settings.dataDir, keys);
  const verifier = tokenVerifier(settings, localIssuer, accessTokens(keys.secrets.session));

  const health = new EmbeddedHealth({
    store,
    clock,
    verifier,
    lostKeys,
    count: countEvents,
    keys: keys.store,
    projections: projections.status,
    processes: runningProcesses.processes,
  });
  if (bucket) health.others.push(bucket);
  // Only a log that servers can share has `markOfPapers`. It names a file that all these servers must be able to find.
  if (markOfPapers) {
    const place = { files: filesOf('bids'), isShared: arePapersShared, mark: markOfPapers };
    const otherPlaceWarning = await reportOtherPlaceOfPapers({ ...place, log });
    if (otherPlaceWarning) health.others.push({ health: otherPlaceWarning });
  }

  return {
    executor,
    /** Executes a command, and answers when its automatic consequences are done too. */
    carryOut: runningProcesses.carryOut,
    keys,
    filesOf,
    eraser,
    tokens: consistencyTokens(keys.secrets.token, store.identity),
    models,
    channels,
    identity: store.identity,
    /** The time for everything in this installation. */
    time: clock,
    /** The clock of a demonstration, which can be moved. Undefined with real time. */
    clock: runningProcesses.movable,
    verifier,
    commandLineVerifier: commandLineVerifier(localIssuer),
    health,
    /** Closes all parts. Each part is closed before the parts that it needs. */
    async close(): Promise<void> {
      preparationReporter.stop();
      faultReporter.stop();
      tidying.stop();
      await firstDataSharing.stop();
      await runningProcesses.stop();
      await models.close();
      await projections.stop();
      rows.close();
      await feed.close();
      await store.close();
      snapshots.close();
      keys.store.close();
    },
  };
}

const papersNotShared =
  'JOINTLY_PAPERS_DIR is not set, so papers and sealed bids are kept in the data directory; all other servers on this log must use the same place';

/**
 * The longest wait for the read models after the clock of a demonstration was moved. It may jump by months, so that
 * many deadlines pass at once.
 */
const maxMoveMs = 60_000;

/** The longest wait for the read models between two portions of a command's consequences. */
const maxPaceMs = 250;

interface ExecutorParts {
  readonly store: EventStore;
  readonly keys: Keys;
  readonly clock: Clock;
  readonly snapshotsPath: string;
  readonly log: Logger;
}

/** Opens what decides commands. Each missing key is logged once. */
function openExecutor({ store, keys, clock, snapshotsPath, log }: ExecutorParts) {
  const lostKeys = new Set<string>();
  const sealer = createSealer(keys.store, keys.secrets, (keyId) => {
    if (!lostKeys.has(keyId))
      log.error({ keyId }, 'a key that the log names is missing in keys/; what it encrypted is shown as null');
    lostKeys.add(keyId);
  });
  const snapshots = openSqliteSnapshots(snapshotsPath, (err, stream) =>
    log.warn({ err, stream }, 'a snapshot could not be used; the log is read instead'),
  );
  const executor = new CommandExecutor({
    store,
    registry,
    aggregates,
    sealer,
    clock,
    snapshots,
    findEndOfPause,
    commonLookups: { ...formulaNote, ...rulesNote },
  });
  return { executor, sealer, lostKeys, snapshots };
}
