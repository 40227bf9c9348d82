// Reads the files that a server keeps beside its log, in a folder or a bucket. Reading creates nothing.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Bucket, BucketClient, isBucket } from '@jointly/papers';
import { SharedFolder } from '@jointly/privacy';
import { listBucketObjects } from './places/listing';

export const sharedKinds = ['evidence', 'bids', 'sign-in'] as const;
export type SharedKind = (typeof sharedKinds)[number];

/** Names are paths that begin with the kind, such as `evidence/reop/<hash>`. */
export interface StoredFiles {
  names(folder: string): AsyncIterable<string>;
  /** Undefined if there is no such file. */
  read(name: string): Promise<Buffer | undefined>;
}

export const storedFiles = (place: string): StoredFiles => (isBucket(place) ? inBucket(place) : inFolder(place));

function inFolder(root: string): StoredFiles {
  async function* names(folder: string): AsyncIterable<string> {
    if (!existsSync(join(root, folder))) return;
    for (const file of readdirSync(join(root, folder), { withFileTypes: true })) {
      if (file.isDirectory()) yield* names(`${folder}/${file.name}`);
      // A file that is still being written ends in .new, and a lock in .lock.
      else if (!/\.(new|lock)$/.test(file.name)) yield `${folder}/${file.name}`;
    }
  }
  const files = existsSync(root) ? new SharedFolder(root) : undefined;
  return { names, read: async (name) => files?.read(name) };
}

function inBucket(address: string): StoredFiles {
  const client = new BucketClient(address, 60_000);
  const bucket = Bucket.at(address);
  return {
    async *names(folder) {
      for await (const { name } of listBucketObjects(client.ask.bind(client), client.address, `${folder}/`)) yield name;
    },
    read: (name) => bucket.read(name),
  };
}
