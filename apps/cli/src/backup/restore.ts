import { join, resolve } from 'node:path';
import { findBackup, requireEmptyPlace, restoreBackup, verifyBackup, type Manifest } from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { version } from '@jointly/version';
import { makeReadModels } from '../commands/projections';
import type { LogOptions } from '../options';
import { checklistAdvice } from '../store/after-restore';
import { embedded } from '../store/places';
import { askSecret, type SecretOptions } from './ask-secret';
import { describeBackupContents, faultsInWords, inUtc, lostPapersInWords } from './in-words';
import { backupSettings } from './settings';

type OpeningOptions = SecretOptions & Pick<LogOptions, 'dataDir'>;

/** Finds the backup and asks for its secret. Returns all that is needed to open the backup. */
async function findBackupWithSecret(backupName: string, options: OpeningOptions) {
  const found = await findBackup(backupName, process.env['JOINTLY_BACKUP_TO'], options.dataDir);
  if (found.whyChosen) console.error(found.whyChosen);
  return { ...found, version, secret: await askSecret(options) };
}

export async function verify(backupName: string, options: OpeningOptions): Promise<void> {
  const backup = await findBackupWithSecret(backupName, options);
  const { manifest, lostPapers } = await verifyBackup(backup);
  console.log(
    `${backup.place.shown}${backup.name} is from ${inUtc(manifest.createdAt)}, by Jointly ${manifest.version}.`,
  );
  console.log(`It has ${describeBackupContents(manifest)}.`);
  if (lostPapers.length === 0) return console.log('Every event and paper is intact.');
  console.error(lostPapersInWords(lostPapers, 'in the backup'));
  throw new Failure('The rest of it can be restored. An earlier backup may have these papers.');
}

type RestoreOptions = LogOptions & SecretOptions & { readonly replace?: boolean; readonly moved?: boolean };

const adviceOnLosses =
  'You can start the server now. What was entered after the backup has to be entered again, also erasures.';

export async function restore(backupName: string, options: RestoreOptions): Promise<void> {
  const { dataDir, eventStoreUrl, replace = false, moved: isMove = false } = options;
  if (eventStoreUrl !== embedded)
    throw new Failure(
      'A backup is restored to the embedded log. Run this without JOINTLY_EVENT_STORE_URL; `jointly store migrate` then moves the log to EventStoreDB.',
    );
  const restoreOptions = { ...backupSettings(dataDir), replace, isMove, prepare: makeReadModels };
  requireEmptyPlace(restoreOptions);
  const backup = await findBackupWithSecret(backupName, options);
  const { manifest, lostPapers, setAside, faults } = await restoreBackup(backup, restoreOptions);
  const origin = isMove ? 'the data that was moved here' : `the backup of ${inUtc(manifest.createdAt)}`;
  console.log(`${resolve(dataDir)} has ${origin}: ${describeBackupContents(manifest)}.`);
  if (setAside) console.log(`The data that was there is kept in ${setAside}. Delete it when all is well.`);
  for (const note of notesOnSettings(manifest, dataDir)) console.log(note);
  if (!isMove) console.log(`${adviceOnLosses}\n${checklistAdvice}`);
  if (faults.length > 0) console.error(`The installation is restored, but impaired.\n${faultsInWords(faults)}`);
  if (lostPapers.length === 0) return;
  console.error(lostPapersInWords(lostPapers, 'in the backup'));
  console.error('An earlier backup may have these papers. docs/operations/backup.md says how to put them back.');
}

/** Settings that have a note of their own, or that a restored server does not miss. */
const needNoReminder =
  /^JOINTLY_(MASTER_KEY|NEW_MASTER_KEY|PAPERS_DIR|DATA_DIR|CLOCK.*|BACKUP_SECRET|URL|.*_(STORE|MODEL)_URL)$/;

/** Returns sentences about how the settings here differ from those of the server that made the backup. */
function notesOnSettings({ settings, clock }: Manifest, dataDir: string): string[] {
  const missingSettings = settings.filter((name) => !process.env[name]);
  const settingsToMention = missingSettings.filter((name) => !needNoReminder.test(name));
  const notes = [
    missingSettings.includes('JOINTLY_MASTER_KEY') &&
      `JOINTLY_MASTER_KEY is not set here, so the master key is in ${join(dataDir, 'keys', 'master.key')}. The server needs no other.`,
    missingSettings.includes('JOINTLY_PAPERS_DIR') &&
      'JOINTLY_PAPERS_DIR is not set here, so the papers are in the data directory.',
    clock !== (process.env['JOINTLY_CLOCK'] ?? 'wall') && `This log starts only with JOINTLY_CLOCK=${clock}.`,
    settingsToMention.length > 0 &&
      `A backup has no settings. These were set when it was made, and are not here: ${settingsToMention.join(', ')}.`,
  ];
  return notes.filter((note) => note !== false);
}
