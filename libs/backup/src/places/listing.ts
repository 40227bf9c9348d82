// Lists what is in a bucket of an S3-compatible store.
import { XMLParser } from 'fast-xml-parser';
import type { BucketClient } from '@jointly/papers';
import { BackupFailed } from '../failure';
import type { StoredFile } from './place';

/** Sends a request to the store. The option `expected` lists the error statuses that don't throw. */
export type Ask = BucketClient['ask'];

/** The parts of the store's answers that are read. */
interface Xml {
  readonly ListBucketResult?: {
    readonly Contents?: readonly { readonly Key: string; readonly Size: string }[];
    readonly IsTruncated?: string;
    readonly NextContinuationToken?: string;
  };
  readonly ListMultipartUploadsResult?: {
    readonly Upload?: readonly { readonly Key: string; readonly UploadId: string }[];
  };
  readonly InitiateMultipartUploadResult?: { readonly UploadId: string };
}

export const readXml = (bytes: Buffer): Xml =>
  new XMLParser({ parseTagValue: false, isArray: (tag) => tag === 'Contents' || tag === 'Upload' }).parse(bytes) as Xml;

export const encodeBucketQuery = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&');

/**
 * Splits an address into the path of the bucket (`root`) and the folder in it (`prefix`). The bucket's name is either
 * the first part of the path or a part of the host. Only a request to the store can tell which.
 */
export async function splitAddress(ask: Ask, { pathname }: URL): Promise<{ root: string; prefix: string }> {
  const [, first = '', ...rest] = pathname.split('/');
  const { status } = await ask('GET', `/${first}?list-type=2&max-keys=1`, { expected: [404] });
  if (status === 404) {
    // The path's first part is no bucket. If the host itself lists objects, the whole path is a folder.
    const { bytes } = await ask('GET', '/?list-type=2&max-keys=1', { expected: [400, 403, 404] });
    if (readXml(bytes).ListBucketResult) return { root: '/', prefix: decodeURIComponent(pathname.slice(1)) };
  }
  return { root: `/${first}`, prefix: decodeURIComponent(rest.join('/')) };
}

/**
 * Lists the objects whose names begin with `start`. Names are relative to the address.
 * @throws BackupFailed if an answer is not a whole list, since a backup would then lack files
 */
export async function* listBucketObjects(ask: Ask, address: URL, start: string): AsyncIterable<StoredFile> {
  const { root, prefix } = await splitAddress(ask, address);
  let token: string | undefined;
  do {
    const query = encodeBucketQuery({
      'list-type': '2',
      prefix: prefix + start,
      ...(token && { 'continuation-token': token }),
    });
    const page = readXml((await ask('GET', `${root}?${query}`)).bytes).ListBucketResult;
    const isTruncated = page?.IsTruncated === 'true';
    token = isTruncated ? page.NextContinuationToken : undefined;
    if (page === undefined || (isTruncated && !token)) throw new BackupFailed(`The store at ${address.host} ${noList}`);
    for (const { Key, Size } of page.Contents ?? [])
      if (!Key.endsWith('/')) yield { name: Key.slice(prefix.length), size: Number(Size) };
  } while (token);
}

const noList = 'does not list its files. Check that the address is that of its S3 API.';
