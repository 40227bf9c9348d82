import { hash } from 'node:crypto';
import { BucketClient } from '@jointly/papers';
import type { Bytes } from '../archive';
import { BackupFailed } from '../failure';
import { explainKeptVersions, OldVersions } from './bucket-versions';
import { encodeBucketQuery, readXml, splitAddress, type Ask } from './bucket-xml';
import { listBucketObjects } from './listing';
import { isBackupName, type Place, type StoredFile } from './place';

/** A file is sent and fetched in parts of this size. Stores take 10,000 parts, which are 160 GB. */
const partBytes = 16 * 1_048_576;

/** The time limit for one part, which is enough at 0.5 Mbit/s. */
const patienceMs = 300_000;

/**
 * Cuts a stream of bytes into parts. All parts but the last have the same size, as Cloudflare R2 demands. They share
 * one buffer, so a part is valid only until the next one is read.
 */
async function* inParts(bytes: Bytes): AsyncIterable<Buffer> {
  const part = Buffer.alloc(partBytes);
  let filledBytes = 0;
  for await (const chunk of bytes) {
    let copiedBytes = 0;
    while (copiedBytes < chunk.length) {
      const freeBytes = partBytes - filledBytes;
      const piece = chunk.subarray(copiedBytes, copiedBytes + freeBytes);
      part.set(piece, filledBytes);
      copiedBytes += piece.length;
      filledBytes += piece.length;
      if (filledBytes === partBytes) {
        yield part;
        filledBytes = 0;
      }
    }
  }
  if (filledBytes > 0) yield part.subarray(0, filledBytes);
}

const warnOfHiddenBackup = (name: string): string =>
  `The bucket keeps versions of deleted backups, such as ${name}. They can have the keys of erased people. ` +
  'Jointly deletes those of this installation when a later backup expires. For others, add a lifecycle rule.';

/** Backups in a bucket of an S3-compatible store. */
export class BackupBucket implements Place {
  /** The address without the key, as messages show it. */
  readonly shown: string;
  private readonly client: BucketClient;
  private readonly oldVersions: OldVersions;

  constructor(address: string) {
    this.client = new BucketClient(address, patienceMs);
    this.oldVersions = new OldVersions(address, patienceMs);
    this.shown = this.client.address.href;
  }

  async list(): Promise<StoredFile[]> {
    const files: StoredFile[] = [];
    for await (const file of listBucketObjects(this.ask, this.client.address, 'jointly-')) files.push(file);
    return files;
  }

  async *read(name: string): Bytes {
    const size = await this.sizeOf(name);
    if (size === undefined)
      throw new BackupFailed(`There is no ${name} in ${this.shown}. Run \`jointly backup list\`.`);
    for (let from = 0; from < size; from += partBytes) {
      const range = `bytes=${from}-${Math.min(from + partBytes, size) - 1}`;
      yield (await this.ask('GET', name, { headers: { range } })).bytes;
    }
  }

  async write(name: string, bytes: Bytes): Promise<number> {
    // A "multipart upload" of S3 is started, gets its parts one by one, and is then completed or deleted.
    const startAnswer = await this.ask('POST', `${name}?uploads=`);
    const uploadId = readXml(startAnswer.bytes).InitiateMultipartUploadResult?.UploadId ?? '';
    const uploadPath = `${name}?${encodeBucketQuery({ uploadId })}`;
    try {
      const size = await this.sendParts(uploadPath, bytes);
      // The store may answer 200 and fail all the same.
      if ((await this.sizeOf(name)) !== size) throw this.failure('it did not keep the whole file');
      return size;
    } catch (error) {
      await this.ask('DELETE', uploadPath).catch(() => undefined);
      throw error;
    }
  }

  async remove(name: string): Promise<void> {
    await this.ask('DELETE', name, { expected: [404] });
  }

  async removeVersions(isExpired: (name: string) => boolean): Promise<void> {
    await this.oldVersions.remove('jointly-', isExpired).catch((error: unknown) => {
      // A key for a bucket without versioning needs no rights to versions.
      if (this.client.keepsVersions) throw new BackupFailed(explainKeptVersions(error));
    });
  }

  async checkDeleting(): Promise<string | undefined> {
    const name = 'jointly-check';
    const body = Buffer.from('Jointly can write here.');
    try {
      await this.ask('PUT', name, { body, headers: { 'content-md5': hash('md5', body, 'base64') } });
      await this.remove(name);
      if (!this.client.keepsVersions) return undefined;
      await this.oldVersions.remove(name);
      const hidden = (await this.oldVersions.list('jointly-')).find((version) => isBackupName(version.name));
      return hidden && warnOfHiddenBackup(hidden.name);
    } catch (error) {
      return error instanceof BackupFailed ? error.message : explainKeptVersions(error);
    }
  }

  /** Ends unfinished uploads. Refusals are ignored, since not every key may do this, and backups work without it. */
  async removeDrafts(isOwn: (name: string) => boolean): Promise<void> {
    const expected = [400, 403, 404, 405, 501];
    const { root, prefix } = await splitAddress(this.ask, this.client.address);
    const { bytes } = await this.ask('GET', `${root}?${encodeBucketQuery({ uploads: '', prefix })}`, { expected });
    for (const { Key, UploadId: uploadId } of readXml(bytes).ListMultipartUploadsResult?.Upload ?? []) {
      const name = Key.slice(prefix.length);
      if (isOwn(name)) await this.ask('DELETE', `${name}?${encodeBucketQuery({ uploadId })}`, { expected });
    }
  }

  private async sendParts(uploadPath: string, bytes: Bytes): Promise<number> {
    const parts: string[] = [];
    let size = 0;
    for await (const body of inParts(bytes)) {
      const number = parts.length + 1;
      const headers = { 'content-md5': hash('md5', body, 'base64') };
      const answer = await this.ask('PUT', `${uploadPath}&partNumber=${number}`, { body, headers });
      const etag = answer.headers.get('etag');
      parts.push(`<Part><PartNumber>${number}</PartNumber><ETag>${etag}</ETag></Part>`);
      size += body.length;
    }
    const body = Buffer.from(`<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`);
    // The client repeats a request whose answer was lost. The upload is then complete already, and the store answers
    // 404.
    await this.ask('POST', uploadPath, { body, expected: [404] });
    return size;
  }

  private async sizeOf(name: string): Promise<number | undefined> {
    const { ok, headers } = await this.ask('HEAD', name, { expected: [404] });
    return ok ? Number(headers.get('content-length')) : undefined;
  }

  /**
   * Sends a request. The option `expected` lists the error statuses that don't throw. The client's errors are replaced,
   * since they speak of papers and not of backups.
   */
  private readonly ask: Ask = (...request) =>
    this.client.ask(...request).catch(() => {
      throw this.failure(this.client.fault);
    });

  private failure(why: string | undefined): BackupFailed {
    const advice = 'Check its address and key, and that the key may list, read, write and delete.';
    return new BackupFailed(`The bucket ${this.shown} can't be used: ${why}. ${advice}`);
  }
}
