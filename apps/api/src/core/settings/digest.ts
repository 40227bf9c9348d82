import { createHash } from 'node:crypto';
import { MessageSettings } from './message-settings';
import { listSettingRows } from './setting';
import type { Settings } from './settings';

/**
 * A digest of the settings for messages and backups. `jointly doctor` tries those itself, so it has to know whether the
 * running server has the same.
 */
export function digestOfSettings(settings: Settings): string {
  const messages = listSettingRows(MessageSettings).map(({ property }) => settings[property]);
  const values = [...messages, settings.backupTo, settings.backupPublicKey];
  return createHash('sha256').update(JSON.stringify(values)).digest('hex');
}
