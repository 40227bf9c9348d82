import { createHash } from 'node:crypto';
import { MessageSettings } from './message-settings';
import { listSettingRows } from './setting';
import type { Settings } from './settings';

/**
 * Hashes the settings for messages and backups. `jointly doctor` tests these settings in its own process, and compares
 * the hashes to learn whether the running server has the same settings.
 */
export function digestOfSettings(settings: Settings): string {
  const messages = listSettingRows(MessageSettings).map(({ property }) => settings[property]);
  const values = [...messages, settings.backupTo, settings.backupPublicKey];
  return createHash('sha256').update(JSON.stringify(values)).digest('hex');
}
