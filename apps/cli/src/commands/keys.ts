import { orThrow } from '@jointly/kernel';
import { Command } from 'commander';
import { rotateMasterKey } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { isInstallation } from '../audit/owner';
import { dataDirectory, eventStoreUrl, keyDirectory, type LogOptions } from '../options';
import { embedded, openLog } from '../store/places';

/** `jointly keys rotate` replaces the master key, for example after somebody may have seen it. */
export const keysCommand = (): Command =>
  new Command('keys')
    .description('manage the keys')
    .addCommand(
      new Command('rotate')
        .description('change the master key; the server has to be stopped')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(rotate),
    );

async function rotate({ dataDir, eventStoreUrl: url }: LogOptions): Promise<void> {
  const directory = keyDirectory(dataDir);
  // Servers on one EventStoreDB log share the keys. They are kept beside the log, in the stream `log-keys`, and each
  // server has a copy in its data directory.
  const isShared = url !== embedded;
  if (!isShared && !isInstallation(dataDir)) throw new Failure(`There are no keys in ${directory}. Set --data-dir.`);
  const { JOINTLY_MASTER_KEY: presentKey, JOINTLY_NEW_MASTER_KEY: newKey } = process.env;
  if (Boolean(presentKey) !== Boolean(newKey))
    throw new Failure(
      'Set JOINTLY_MASTER_KEY to the present key and JOINTLY_NEW_MASTER_KEY to the new one. Set neither if the key is in keys/master.key.',
    );
  // First the copy here gets the keys that other servers made, so that they are encrypted with the new master key too.
  if (isShared) await synchronizeKeys(url, dataDir);
  // Without keys in the settings, the key in the file keys/master.key is replaced.
  const keysFromSettings = presentKey && newKey ? { from: decodeKey(presentKey), to: decodeKey(newKey) } : undefined;
  rotateMasterKey(directory, keysFromSettings);
  if (isShared) await synchronizeKeys(url, dataDir, newKey ? decodeKey(newKey) : undefined);
  console.log('The new master key is in use. Keep a copy of it, apart from the copies of the log.');
  if (newKey) console.log('Set JOINTLY_MASTER_KEY to it before the start.');
}

/**
 * Makes the keys in the data directory and those beside the log the same.
 * @param masterKey by default the one in the settings or in the key directory
 */
async function synchronizeKeys(url: string, dataDir: string, masterKey?: Buffer): Promise<void> {
  // Opening the log exchanges the keys. Without a clock for a new log, a missing log is not created.
  const noClockForNewLog = undefined;
  const log = await openLog(url, dataDir, noClockForNewLog, masterKey);
  try {
    await orThrow(log.keys, 'the keys beside the log').settled();
  } finally {
    await log.close();
  }
}

const decodeKey = (key: string): Buffer => Buffer.from(key, 'base64');
