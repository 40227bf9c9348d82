// The files in which a release leaves its data.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { identityToRecipient } from 'age-encryption';
import { proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { backupSecret } from '../release';
import type { Checkout } from './checkout';
import { association, requestAs, type Story } from './story';

/** @returns the passphrase of the association's archive */
export async function downloadArchive(server: SpawnedServer, { village }: Story, folder: string): Promise<string> {
  const { coordinator, treasurer } = village.by;
  await treasurer.does('decide', verdict(await coordinator.does('allowArchive', {}, proposals)));
  const { archive } = await coordinator.ask('{ archive { passphrase } }');
  const response = await requestAs(server, 'coordinator', '/association-archive');
  writeFileSync(join(folder, 'archive.tar.gz.age'), Buffer.from(await response.arrayBuffer()));
  return archive.passphrase;
}

/** Puts an export into the data directory, with the key and the checkpoint that an auditor keeps. */
export function writeAuditExport(checkout: Checkout, directory: string): void {
  const pathOf = (name: string): string => join(directory, 'export', name);
  mkdirSync(pathOf(''));
  checkout.jointly(directory, ['audit', 'export', association, '--to', pathOf(`${association}.ndjson`)]);
  writeFileSync(pathOf('log.key'), checkout.jointly(directory, ['audit', 'key']));
  writeFileSync(pathOf('kept.txt'), checkout.jointly(directory, ['audit', 'checkpoint', association]));
}

export async function makeBackup(checkout: Checkout, directory: string, folder: string): Promise<void> {
  const place = join(dirname(directory), 'backups');
  mkdirSync(place);
  const settings = { JOINTLY_BACKUP_PUBLIC_KEY: await identityToRecipient(backupSecret) };
  checkout.jointly(directory, ['backup', 'create', place], settings);
  const name = readdirSync(place).find((file) => file.endsWith('.age'))!;
  cpSync(join(place, name), join(folder, 'backup.tar.gz.age'));
}

export function packData(directory: string, folder: string): void {
  const tar = execFileSync('tar', ['-c', '-C', dirname(directory), basename(directory)], { maxBuffer: Infinity });
  // The largest window finds what the log, its export and the read models have in common.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(join(folder, 'data.tar.br'), brotliCompressSync(tar, { params }));
}
