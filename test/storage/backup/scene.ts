import { hash, randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { newSecret } from '@jointly/backup';
import { proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Village } from '../../support/scenes/village';

/** The settings with which backups are made, and those with which they are opened. */
export async function backupKeys() {
  const { secret, publicKey } = await newSecret();
  return { making: { JOINTLY_BACKUP_PUBLIC_KEY: publicKey }, opening: { JOINTLY_BACKUP_SECRET: secret } };
}

/** Enters a member with a signed paper. That adds events, two keys and a paper. @returns the paper's path */
export async function enterWithPaper(server: SpawnedServer, { by, clusterId }: Village, size = 2_000): Promise<string> {
  const authorization = `Bearer ${await server.token('coordinator@village')}`;
  const headers = { authorization, 'content-type': 'application/pdf', 'jointly-association': 'village' };
  const body = Buffer.concat([Buffer.from('%PDF-1.7 '), randomBytes(size)]);
  const answer = await fetch(`${server.url}/evidence`, { method: 'POST', headers, body });
  const { uri, sha256 } = (await answer.json()) as { uri: string; sha256: string };
  const name = `Presser ${sha256.slice(0, 8)}`;
  const firm = {
    name,
    registrationNumber: name,
    kind: 'FIRM',
    size: 'MICRO',
    clusterId,
    sector: 'Oil',
    isMember: true,
  };
  const delegate = { person: { name: `Delegate of ${name}` }, scopes: ['COMMIT'], evidence: { uri, sha256 } };
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('registerEnterprise', { ...firm, delegate }, proposals)),
  );
  return `evidence/village/${sha256}`;
}

/** A work budget that allows many uploads. */
export const generous = { JOINTLY_WORK_PER_PERSON: '1000000' };

/** The hash of each file in a folder, by its path. */
export function filesIn(folder: string): Record<string, string> {
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, hash('sha256', readFileSync(join(folder, name)))]));
}

/** The path of a backup, which is the first word that the command prints. */
export const pathIn = ({ out }: { readonly out: string }): string => out.split(' ')[0] ?? '';
