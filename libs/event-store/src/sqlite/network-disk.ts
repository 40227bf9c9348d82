import { existsSync, statfsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LogOnNetworkDisk } from '../errors';

/** File systems of other machines, by the number that Linux gives their type (`man 2 statfs`). */
const networkDisks: ReadonlyMap<number, string> = new Map([
  [0x6969, 'NFS'],
  [0x517b, 'SMB'],
  [0xfe534d42, 'SMB'],
  [0xff534d42, 'SMB'],
  [0x564c, 'NCP'],
  [0x5346414f, 'AFS'],
  [0x6b414653, 'AFS'],
  [0x73757245, 'Coda'],
  [0x00c36400, 'Ceph'],
  [0x0bd00bd0, 'Lustre'],
  [0x19830326, 'BeeGFS'],
  [0x47504653, 'GPFS'],
]);

/**
 * Checks that a log in this directory is on a disk of this machine. SQLite's write-ahead log needs memory and locks
 * that all its users share, and can't detect that a network disk lacks them. The directory need not exist yet.
 * @throws LogOnNetworkDisk
 */
export function requireLocalDisk(directory: string): void {
  let nearestExistingPath = resolve(directory);
  while (!existsSync(nearestExistingPath)) nearestExistingPath = dirname(nearestExistingPath);
  // On 32-bit systems the type may be negative, and `>>> 0` makes it unsigned.
  const fileSystemName = networkDisks.get(statfsSync(nearestExistingPath).type >>> 0);
  if (fileSystemName) throw new LogOnNetworkDisk(directory, fileSystemName);
}
