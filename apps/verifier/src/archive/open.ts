// Opens an association's archive in a browser: a tar file, compressed with gzip and encrypted with age. Its files stay
// in blobs, which a browser can keep on disk.
import { Decrypter } from 'age-encryption';
import { Gunzip } from 'fflate';
import { formatPassphrase } from '@jointly/backup';
import { readChunks, readFileStart, type OnProgress } from '../files';
import { Unusable } from '../kept';
import { listTarFiles } from './tar';

export interface Archive {
  readonly log: File;
  /** The log's public key, as the host states it. */
  readonly key: string;
  /** The documents that events name as evidence, such as receipts and invoices. */
  readonly papers: readonly File[];
  /** The text of missing-papers.txt, with one line for each paper. */
  readonly missingPapers: string;
}

export const archiveStart = 'age-encryption.org/';

/** Browsers fail in unclear ways with larger blobs. */
const maxArchiveBytes = 2_000_000_000;

/** @throws Unusable */
export async function openArchive(file: File, passphrase: string, onProgress: OnProgress): Promise<Archive> {
  if (file.size > maxArchiveBytes) throw new Unusable('tooLarge', file.name);
  if (!passphrase.trim()) throw new Unusable('noPassphrase', file.name);
  const tar = await decryptAndInflate(file, formatPassphrase(passphrase), onProgress).catch((error: unknown) => {
    if (error instanceof Unusable) throw error;
    const isWrongPassphrase = String(error).includes('no identity matched');
    throw new Unusable(isWrongPassphrase ? 'wrongPassphrase' : 'damagedArchive', file.name);
  });
  const files = await listTarFiles(tar);
  const [log, key, missing] = ['log.ndjson', 'log.key', 'missing-papers.txt'].map((wanted) =>
    files.find(({ name }) => name === wanted),
  );
  if (!log || !key) throw new Unusable('damagedArchive', file.name);
  return {
    log,
    key: await readFileStart(key, key.size),
    papers: files.filter(({ name }) => name.startsWith('papers/')),
    missingPapers: missing ? await readFileStart(missing, missing.size) : '',
  };
}

/** The encryption authenticates every byte and the end, so this fails for a file that is changed or cut off. */
async function decryptAndInflate(file: File, passphrase: string, onProgress: OnProgress): Promise<Blob> {
  const decrypter = new Decrypter();
  decrypter.addPassphrase(passphrase);
  const parts: Blob[] = [];
  let bytesRead = 0;
  let bytesInflated = 0;
  const gunzip = new Gunzip((bytes) => {
    bytesInflated += bytes.length;
    if (bytesInflated > maxArchiveBytes) throw new Unusable('tooLarge', file.name);
    parts.push(new Blob([bytes]));
  });
  for await (const chunk of readChunks(await decrypter.decrypt(file.stream()))) {
    gunzip.push(chunk);
    bytesRead += chunk.length;
    onProgress(bytesRead / file.size);
  }
  gunzip.push(new Uint8Array(), true);
  return new Blob(parts);
}
