// A bucket with versioning keeps what is overwritten, and only hides a deleted object behind a "delete marker".
import { BucketClient, BucketRefused } from '@jointly/papers';
import { encodeBucketQuery, readXml, splitAddress, type ListedVersion } from './bucket-xml';

const adviceOnVersions =
  'Give the key the rights s3:ListBucketVersions and s3:DeleteObjectVersion, or add a lifecycle rule that deletes ' +
  'old versions. See docs/operations/backup.md.';

/** Explains an error of `OldVersions` to the operator. */
export function explainKeptVersions(error: unknown): string {
  const reason = error instanceof BucketRefused ? error.reason : 'it does not answer';
  return `The bucket keeps versions of deleted files, and they can't be removed: ${reason}. ${adviceOnVersions}`;
}

/** Finds and deletes old versions. It never deletes the current version of an object. */
export class OldVersions {
  /** A client of its own, since a failure here says nothing about the health of the store. */
  private readonly client: BucketClient;
  private location: Awaited<ReturnType<typeof splitAddress>> | undefined;
  /** Cloudflare R2 and Garage keep no versions, even if a write gets a version id. */
  private isUnsupported = false;

  constructor(setting: string, patience: number) {
    this.client = new BucketClient(setting, patience);
  }

  /**
   * Lists the old versions of the objects whose names begin with `start`. Delete markers come last, since an object
   * would come back if its marker were deleted first.
   */
  async list(start: string) {
    this.location ??= await splitAddress(this.client.ask.bind(this.client), this.client.address);
    const { root, prefix } = this.location;
    const versions: ListedVersion[] = [];
    const markers: ListedVersion[] = [];
    for await (const page of this.readPages(root, prefix + start)) {
      versions.push(...(page.Version ?? []).filter(({ IsLatest }) => IsLatest === 'false'));
      markers.push(...(page.DeleteMarker ?? []));
    }
    return [...versions, ...markers].map(({ Key, VersionId }) => ({
      name: Key.slice(prefix.length),
      versionId: VersionId,
    }));
  }

  /** Deletes the old versions of the object `start`, or of all that begin so and pass `isMeant`. */
  async remove(start: string, isMeant = (name: string) => name === start): Promise<void> {
    for (const { name, versionId } of await this.list(start))
      if (isMeant(name))
        await this.client.ask('DELETE', `${name}?${encodeBucketQuery({ versionId })}`, { expected: [404] });
  }

  private async *readPages(root: string, prefix: string) {
    let position = {};
    while (!this.isUnsupported) {
      const query = encodeBucketQuery({ prefix, ...position, versions: '' });
      const { ok, bytes } = await this.client.ask('GET', `${root}?${query}`, { expected: [501] });
      this.isUnsupported = !ok;
      if (!ok) return;
      const page = readXml(bytes).ListVersionsResult;
      const isTruncated = page?.IsTruncated === 'true';
      if (page === undefined || (isTruncated && !page.NextKeyMarker))
        throw this.client.refusal('it does not list them');
      yield page;
      if (!isTruncated) return;
      position = { 'key-marker': page.NextKeyMarker, 'version-id-marker': page.NextVersionIdMarker ?? '' };
    }
  }
}
