// Lets the audit commands read an association's archive, which is a file encrypted with the tool "age". The archive is
// unpacked into a temporary folder, so that the event log in it can be read like any export.
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inTemporaryFolder, unpackWithPassphrase } from '@jointly/backup';
import { readUnseen } from '../backup/ask-secret';
import { withAdvice } from '../backup/with-advice';

const archiveStart = 'age-encryption.org/';

export function isArchive(path: string): boolean {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return false;
  const start = Buffer.alloc(archiveStart.length);
  const file = openSync(path, 'r');
  try {
    readSync(file, start);
  } finally {
    closeSync(file);
  }
  return start.toString() === archiveStart;
}

/** Asks for the passphrase, and gives `use` the path of the unpacked log. It is deleted afterwards. @throws Failure */
export const withUnpackedLog = withAdvice(async (archive: string, use: (log: string) => Promise<void>) => {
  const passphrase = await readUnseen('passphrase');
  await inTemporaryFolder(tmpdir(), async (folder) => {
    await unpackWithPassphrase(archive, passphrase, join(folder, 'archive'));
    await use(join(folder, 'archive', 'log.ndjson'));
  });
});
