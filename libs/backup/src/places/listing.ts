// Lists what is in a bucket of an S3-compatible store.
import { encodeBucketQuery, readXml, splitAddress, type Ask } from './bucket-xml';
import { BackupFailed } from '../failure';
import type { StoredFile } from './place';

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
