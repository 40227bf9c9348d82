import type { BackupRecord } from '../state';
import { chooseLatest } from './installations';
import { backupName } from './place';

const day = (number: number): Date => new Date(Date.UTC(2026, 2, number));

/** "a3" is the backup of the installation "aaaaaaaa" from the third day. */
function backupOf(code: string) {
  const installation = code.charAt(0).repeat(8);
  const time = day(Number(code.slice(1)));
  return { name: backupName(time, installation), installation, createdAt: time.toISOString(), size: 1 };
}

const empty = { logId: 'bbbbbbbb', startedEmptyAt: day(3).toISOString() };

it.each<[string, string, BackupRecord, boolean, string | undefined]>([
  ['that of the lost log, and not a newer empty one', 'a1 a2 b30', empty, true, 'a2'],
  ['left to the operator once the new log has an association', 'a2 b4', empty, false, undefined],
  ['left to the operator if two logs may be the lost one', 'c1 a2 b4', empty, true, undefined],
  ['left to the operator without a data directory', 'a2 b4', {}, false, undefined],
  ['left to the operator where nothing was lost', 'a2 b4', { logId: 'aaaaaaaa' }, false, undefined],
  ['never that of an installation that still makes backups', 'c1 b4 c5', empty, true, undefined],
  ['that of the restored log after a restore', 'a2 b4', { logId: 'aaaaaaaa', wasRestored: true }, false, 'a2'],
])('The latest backup is %s', (_title, codes, record, isLogEmpty, expected) => {
  const chosen = chooseLatest(codes.split(' ').map(backupOf), record, isLogEmpty);
  expect(chosen?.name).toBe(expected && backupOf(expected).name);
});
