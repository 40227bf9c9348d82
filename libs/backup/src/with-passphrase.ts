// The archive of one association has the form of a backup, but a passphrase opens it, which people write down.
import { createReadStream, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { Encrypter } from 'age-encryption';
import { readArchive, writeArchive, type Bytes, type Entry } from './archive';
import { BackupFailed, WrongSecret } from './failure';
import { formatPassphrase } from './passphrase';
import { store } from './unpack';
import { inWorkFolder } from './work-folder';

export function writeWithPassphrase(entries: AsyncIterable<Entry>, passphrase: string): Bytes {
  const encrypter = new Encrypter();
  encrypter.setPassphrase(passphrase);
  // The passphrase is too long to guess. The usual factor of 18 would only stop the server for a second.
  encrypter.setScryptWorkFactor(10);
  return writeArchive(entries, encrypter);
}

/** Unpacks a file into a new folder, which appears only once the file is known to be whole. @throws BackupFailed */
export async function unpackWithPassphrase(file: string, passphrase: string, folder: string): Promise<void> {
  const work = `${folder}.unpacking`;
  await inWorkFolder(work, async () => {
    await readArchive(createReadStream(file), formatPassphrase(passphrase), (name, content) =>
      store(join(work, name), content),
    ).catch(rethrowForArchive);
    // `audit verify --evidence` needs this folder even if there are no papers.
    mkdirSync(join(work, 'papers'), { recursive: true });
    renameSync(work, folder);
  });
}

function rethrowForArchive(error: unknown): never {
  if (!(error instanceof BackupFailed)) throw error;
  throw new BackupFailed(
    error instanceof WrongSecret
      ? 'This passphrase does not open the file. Use the one that was shown to the person who downloaded it, on that day.'
      : 'The file is cut off, damaged or no archive of Jointly. Nothing was unpacked. Download it again.',
  );
}
