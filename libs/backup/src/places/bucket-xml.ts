// What requests for the lists of a bucket have in common.
import { XMLParser } from 'fast-xml-parser';
import type { BucketClient } from '@jointly/papers';

/** Sends a request to the store. The option `expected` lists the error statuses that don't throw. */
export type Ask = BucketClient['ask'];

export type ListedVersion = Readonly<Record<'Key' | 'VersionId' | 'IsLatest', string>>;

/** The parts of the store's answers that are read. */
interface Xml {
  readonly ListBucketResult?: {
    readonly Contents?: readonly { readonly Key: string; readonly Size: string }[];
    readonly IsTruncated?: string;
    readonly NextContinuationToken?: string;
  };
  readonly ListVersionsResult?: {
    readonly Version?: readonly ListedVersion[];
    readonly DeleteMarker?: readonly ListedVersion[];
    readonly IsTruncated?: string;
    readonly NextKeyMarker?: string;
    readonly NextVersionIdMarker?: string;
  };
  readonly ListMultipartUploadsResult?: {
    readonly Upload?: readonly { readonly Key: string; readonly UploadId: string }[];
  };
  readonly InitiateMultipartUploadResult?: { readonly UploadId: string };
}

const repeatedTags = new Set(['Contents', 'Upload', 'Version', 'DeleteMarker']);

export const readXml = (bytes: Buffer): Xml =>
  new XMLParser({ parseTagValue: false, isArray: (tag) => repeatedTags.has(tag) }).parse(bytes) as Xml;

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
