// The file of a backup: tar, compressed with gzip and encrypted with age. It is written and read as a stream.
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { Decrypter, type Encrypter } from 'age-encryption';
import { extract, pack, type Pack } from 'tar-stream';
import { NamedError } from '@jointly/kernel';
import { BackupFailed, WrongSecret } from './failure';

export type Bytes = AsyncIterable<Uint8Array>;

/** A file in a backup. Its name is its path in a data directory. */
export interface Entry {
  readonly name: string;
  readonly size: number;
  readonly content: Bytes | readonly Uint8Array[];
}

type FileHandler = (name: string, content: Bytes) => Promise<void>;

/** Photos don't shrink, and the log shrinks well at the fastest level. */
const compression = { level: 1, chunkSize: 65_536 };

/** tar-stream has streams of its own, which work with those of Node.js but have other types. */
const asStream = (stream: object): NodeJS.ReadWriteStream => stream as NodeJS.ReadWriteStream;

/** Wraps chunks in a web stream that reads one chunk ahead. The caller ends the iterator. */
function toWebStream(chunks: AsyncIterator<Uint8Array>): ReadableStream<Uint8Array> {
  return new ReadableStream({
    async pull(controller) {
      const next = await chunks.next();
      if (next.done) controller.close();
      else controller.enqueue(next.value);
    },
  });
}

/** The bytes of a backup with these entries. */
export async function* writeArchive(entries: AsyncIterable<Entry>, encrypter: Encrypter): Bytes {
  const tar = pack();
  const gzip = createGzip(compression);
  // An error in either step destroys `gzip`, and is thrown where `gzip` is read. So neither promise needs to reject.
  const filling = fill(tar, entries).catch((error: unknown) => void gzip.destroy(error as Error));
  const compressing = pipeline(asStream(tar), gzip).catch(() => undefined);
  try {
    yield* await encrypter.encrypt(toWebStream(gzip[Symbol.asyncIterator]()));
  } finally {
    gzip.destroy();
    await Promise.all([filling, compressing]);
  }
}

/** The bytes of a plain tar file with these entries. */
export async function* writeTar(entries: readonly Entry[]): Bytes {
  const tar = pack();
  const filling = fill(tar, entries).catch((error: unknown) => tar.destroy(error as Error));
  yield* tar as Bytes;
  await filling;
}

/** Gives each file of a plain tar file to `handleFile`, which has to read it to its end. */
export async function readTar(bytes: Readable, handleFile: FileHandler): Promise<void> {
  const tar = extract();
  const results = await Promise.allSettled([handleEachFile(tar, handleFile), pipeline(bytes, asStream(tar))]);
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

async function fill(tar: Pack, entries: AsyncIterable<Entry> | readonly Entry[]): Promise<void> {
  for await (const { name, size, content } of entries)
    await pipeline(Readable.from(content), asStream(tar.entry({ name, size, mode: 0o600 })));
  tar.finalize();
}

/**
 * Gives each file to `handleFile`, which has to read it to its end. The backup is known to be whole only when this
 * resolves.
 * @param secret a secret key of age, or a passphrase
 * @throws BackupFailed
 */
export async function readArchive(bytes: Bytes, secret: string, handleFile: FileHandler): Promise<void> {
  const source = bytes[Symbol.asyncIterator]();
  const tar = extract();
  try {
    const decrypter = new Decrypter();
    if (secret.startsWith('AGE-SECRET-KEY-1')) decrypter.addIdentity(secret);
    else decrypter.addPassphrase(secret);
    const decoding = pipeline(await decrypter.decrypt(toWebStream(source)), createGunzip(), asStream(tar));
    // If the decoding or the handler fails, the other one fails too. A fault of the storage is reported first, so that
    // a full disk is not taken for a damaged file.
    const results = await Promise.allSettled([handleEachFile(tar, handleFile), decoding]);
    const errors = results.filter((result) => result.status === 'rejected').map(({ reason }) => reason as Error);
    const error = errors.find(isStorageFault) ?? errors[0];
    if (error) throw error;
  } catch (error) {
    throw explainError(error as Error);
  } finally {
    tar.destroy();
    await source.return?.();
  }
}

async function handleEachFile(tar: ReturnType<typeof extract>, handleFile: FileHandler): Promise<void> {
  for await (const entry of tar) {
    const { name, type } = entry.header;
    // An absolute path, or one with "..", could lead out of the folder that the backup is unpacked into.
    const isUnsafePath = name.split(/[/\\]/).some((part) => part === '' || part === '..');
    if (type !== 'file' || isUnsafePath)
      throw new BackupFailed('This file was not made by `jointly backup create`. Name another one.');
    await handleFile(name, entry as Bytes);
  }
}

/** Whether the error comes from a disk or a bucket. All other errors come from the content of the backup. */
const isStorageFault = (error: Error): boolean => error instanceof NamedError || 'syscall' in error;

function explainError(error: Error): Error {
  if (isStorageFault(error)) return error;
  if (error.message.includes('no identity matched'))
    return new WrongSecret(
      'This secret does not open the backup. Use the secret whose public key was set when the backup was made.',
    );
  return new BackupFailed(
    'The file is cut off, damaged or no backup of Jointly. Copy it again, or take an earlier backup.',
    { cause: error },
  );
}
