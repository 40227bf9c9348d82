// Backs up, verifies and restores the event log.
import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { findLostPapers, stateOfPaper, storedFiles } from '@jointly/backup';
import {
  backUpLog,
  openEventStoreDb,
  restoreLog,
  announceRestore,
  verifyLog,
  type LogSummary,
} from '@jointly/event-store';
import { isBucket } from '@jointly/papers';
import { openKeys, SharedFolder, UnusableMasterKey, WrongMasterKey, type Keys } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { isInstallation } from '../audit/owner';
import { lostPapersInWords } from '../backup/in-words';
import { keyDirectory, logDirectory, masterKeySetting, type LogOptions } from '../options';
import { withProgress } from '../with-progress';
import { checklistAdvice } from './after-restore';
import { catchUp } from './catch-up';
import { embedded, requireEmbedded } from './places';

/** Copies the embedded log as it is now. A server may be running. */
export async function backup(to: string, { dataDir, eventStoreUrl }: LogOptions): Promise<void> {
  requireEmbedded(eventStoreUrl, 'back up');
  const directory = logDirectory(dataDir, embedded);
  // A bid is deleted when it is opened, and the backup may have the log from before that. So the bids are copied first,
  // and again at the end, with those that arrived meanwhile.
  const onBegin = (): Promise<void> => copyBids(locatePapers(dataDir), to);
  const summary = await withPages('Copying the log', (onPages) => backUpLog({ directory, to, onBegin, onPages }));
  await copyBids(locatePapers(dataDir), to);
  mentionBucket(dataDir);
  console.log(`${to} has the log: ${inWords(summary)}.`);
  console.log('The keys are not in it. Neither are the uploaded papers. `jointly backup create` backs up everything.');
  console.log('Otherwise copy keys/, auth/, evidence/ and sign-in/ now, and keep the first two apart from this copy.');
}

/** Where uploaded papers and sealed bids are: a directory, or the address of a bucket. */
const locatePapers = (dataDir: string): string => process.env['JOINTLY_PAPERS_DIR'] ?? dataDir;

function mentionBucket(dataDir: string): void {
  if (isBucket(locatePapers(dataDir)))
    console.log('Papers and sealed bids are in a bucket, which has to be copied with the tools of its store.');
}

/**
 * Copies the sealed bids of suppliers, which are not in the log until they are opened. Each copy is complete or not
 * there at all.
 * @param keepsPresent whether bids that are already in `to` stay as they are
 */
async function copyBids(from: string, to: string, { keepsPresent = false } = {}): Promise<void> {
  const source = resolve(from, 'bids');
  const target = resolve(to, 'bids');
  if (isBucket(from) || isBucket(to) || source === target || !existsSync(source)) return;
  const bids = new SharedFolder(source);
  const copies = new SharedFolder(target);
  // A file that is still being written ends in .new, and a lock in .lock.
  for (const name of readdirSync(source).filter((file) => !/\.(new|lock)$/.test(file))) {
    if (keepsPresent && (await copies.has(name))) continue;
    const bid = await bids.read(name);
    if (bid) await copies.write(name, bid);
  }
}

/** Checks whether the log or a backup is as it was written. */
export async function verify(backup: string | undefined, { dataDir, eventStoreUrl }: LogOptions): Promise<void> {
  const directory = backup ?? logDirectory(dataDir, eventStoreUrl);
  if (backup === undefined) await catchUp(directory, eventStoreUrl);
  const events = await withPages('Reading every event', async (onPages) => verifyLog(directory, onPages));
  console.log(`${directory} has ${events} events. All are unchanged and in order.`);
  if (backup !== undefined) {
    const backupLacksPapers = await reportLostPapers(directory, dataDir, backup, `in ${backup}`);
    // Such a copy never had papers, so it is not faulty without them.
    if (backupLacksPapers)
      console.error('`jointly store backup` copies no papers. `jointly backup create` backs up everything.');
    return;
  }
  const serverLacksPapers = await reportLostPapers(directory, dataDir, locatePapers(dataDir), 'on this server');
  if (serverLacksPapers) throw new Failure('Check JOINTLY_PAPERS_DIR, or put these files back from a backup.');
}

/**
 * Prints the uploaded papers that the log names and that are missing or damaged in `place`, a directory or a bucket.
 * Returns whether there are any.
 * @param where the place in words, for the message
 */
async function reportLostPapers(log: string, dataDir: string, place: string, where: string): Promise<boolean> {
  const files = storedFiles(place);
  const keys = keysIfAny(dataDir);
  const lostPapers = await findLostPapers(log, keys, async (name) => {
    const bytes = await files.read(name);
    return bytes ? stateOfPaper(name, [bytes]) : 'missing';
  }).finally(() => keys?.store.close());
  if (lostPapers.length > 0) console.error(lostPapersInWords(lostPapers, where));
  return lostPapers.length > 0;
}

/** Opens the installation's keys. Returns undefined if they or the right master key are missing. */
export function keysIfAny(dataDir: string): Keys | undefined {
  try {
    return isInstallation(dataDir) ? openKeys(keyDirectory(dataDir), masterKeySetting()) : undefined;
  } catch (error) {
    if (error instanceof UnusableMasterKey || error instanceof WrongMasterKey) return undefined;
    throw error;
  }
}

/** Replaces the log by a backup. No server may run. */
export async function restore(
  from: string,
  { dataDir, eventStoreUrl, replace = false }: LogOptions & { readonly replace?: boolean },
): Promise<void> {
  requireEmbedded(eventStoreUrl, 'restore');
  const directory = logDirectory(dataDir, embedded);
  const summary = await withPages('Restoring the log', (onPages) =>
    restoreLog({ backup: from, directory, replace, onPages }),
  );
  // Bids that are still there are newer than those of the backup.
  await copyBids(from, locatePapers(dataDir), { keepsPresent: true });
  mentionBucket(dataDir);
  console.log(`${directory} has the log of ${from}: ${inWords(summary)}.`);
  if (summary.setAside) console.log(`The log that was there is kept as ${summary.setAside}.`);
  if (!existsSync(resolve(dataDir, 'keys')))
    console.log(`${dataDir} has no keys/. Put your copies of keys/, auth/ and evidence/ there first.`);
  console.log(afterRestore);
  // The log is restored, even if the store of papers can't be asked.
  const lacksPapers = await reportLostPapers(directory, dataDir, locatePapers(dataDir), 'on this server').catch(
    ({ message }: Error) => console.error(`The papers could not be checked: ${message}`),
  );
  if (lacksPapers) console.error('Put your copy of evidence/ back, and check it with `jointly store verify`.');
}

/**
 * `jointly store restored`: records that the operator restored an EventStoreDB server from a backup. This begins a new
 * epoch of the log, so that consistency tokens from before the restore are refused.
 */
export async function restored({ dataDir, eventStoreUrl: url }: LogOptions): Promise<void> {
  if (url === embedded)
    throw new Failure('The log is in the data directory: `jointly store restore <backup>` restores it.');
  const log = await openEventStoreDb({ url, directory: logDirectory(dataDir, url), restored: true });
  try {
    await withProgress('Telling every association', await log.head(), (onProgress) => announceRestore(log, onProgress));
  } finally {
    await log.close();
  }
  console.log(afterRestore);
}

const afterRestore =
  'Older consistency tokens are refused from now on. Run `jointly projections rebuild` before you start the server.\n' +
  'If suppliers were invited to sealed bids, bids from after the backup may be lost, and replaced ones may be back. The pages of these tenders say so, and the suppliers are asked to bid again.\n' +
  checklistAdvice;

const inWords = ({ events, recordedAt }: LogSummary): string =>
  recordedAt === undefined ? 'no events' : `${events} events, the last of ${recordedAt}`;

/**
 * Shows the progress of work that counts database pages. The bar is in percent, since the total is not known at first.
 */
const withPages = <Result>(label: string, work: (onPages: (done: number, total: number) => void) => Promise<Result>) =>
  withProgress(label, 100, (onProgress) => work((done, total) => onProgress((100 * done) / total)));
