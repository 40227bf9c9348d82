// All checks of `jointly doctor`, in the order of their lines.
import { embeddedLog } from '@jointly/installation';
import { openChannels } from '@jointly/messages';
import type { Environment } from '../core/settings/problems';
import { InvalidSettings, readSettings, type Settings } from '../core/settings/settings';
import { checkClock } from './clock';
import { checkDatabase } from './database';
import { checkDataDirectory, checkRoom, measureFreeBytes } from './disk';
import { runWithTimeLimit, failure, warning, type Finding } from './finding';
import { checkMail, checkTexts, sendTest, withSendingFault } from './messages';
import { checkBackupPlace, checkForLostLog, checkLastBackup, checkPapers } from './places';
import { checkMetrics, checkPublicAddress } from './public-address';
import { checkPush } from './push';
import { checkReadModels } from './read-models';
import { askServer, checkServer } from './server';
import { checkNames } from './settings';
import { checkSqlite } from './sqlite';

type Line = readonly [subject: string, finding: Finding];

/** Runs all checks, and yields one line for each. @param recipients who gets a test message */
export async function* examine(environment: Environment, recipients: readonly string[]): AsyncGenerator<Line> {
  const namesFinding = checkNames(environment);
  let settings: Settings;
  try {
    settings = readSettings(environment);
  } catch (error) {
    if (!(error instanceof InvalidSettings)) throw error;
    for (const problem of error.problems) yield ['Settings', failure(problem)];
    if (namesFinding.level !== 'ok') yield ['Settings', namesFinding];
    // With a default in place of an invalid setting, another directory or provider would be checked.
    yield ['Other checks', warning('They need valid settings. Mend those, and run this command again.')];
    return;
  }
  yield ['Settings', namesFinding];
  for (const [subject, finding] of startChecks(settings)) yield [subject, await finding];
  for (const to of recipients)
    yield ['Test message', await runWithTimeLimit(() => sendTest(to, openChannels(settings)))];
}

/** Starts all checks at the same time, so that several hosts that don't answer take no longer than one. */
function startChecks(settings: Settings): [string, Promise<Finding>][] {
  const { dataDir, backupTo } = settings;
  const server = askServer(dataDir);
  const channels = openChannels(settings);
  const checks: Record<string, () => Finding | Promise<Finding>> = {
    SQLite: checkSqlite,
    'Data directory': () => checkDataDirectory(settings),
    Disk: () => checkRoom(measureFreeBytes(dataDir)),
    Clock: async () => checkClock(settings, (await server)?.report),
    ...(settings.eventStoreUrl !== embeddedLog && { Database: () => checkDatabase(settings) }),
    Server: async () => checkServer(await server, settings),
    'Read models': () => checkReadModels(dataDir),
    'Public address': async () => checkPublicAddress(settings, await server),
    Metrics: () => checkMetrics(settings),
    Mail: async () => withSendingFault(await checkMail(channels), 'EMAIL', await server),
    'Text messages': async () => withSendingFault(await checkTexts(channels), 'PHONE', await server),
    Notifications: async () => checkPush(settings, await server),
    Papers: () => checkPapers(settings),
    'Last backup': async () => (await checkForLostLog(settings)) ?? checkLastBackup(settings),
    ...(backupTo && { 'Backup place': () => checkBackupPlace(backupTo, settings) }),
  };
  return Object.entries(checks).map(([subject, check]) => [subject, runWithTimeLimit(check)]);
}
