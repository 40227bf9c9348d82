import { randomBytes } from 'node:crypto';
import type { SharedFiles } from '@jointly/privacy';
import { checkStore } from './bucket-check';
import { BucketClient, BucketUnreachable, conflicts, dropped, pauseAfter, type Answer } from './bucket-client';

/**
 * An object's metadata has the random ids of its last 100 changes, the newest first. A server whose answer was lost
 * looks for the id of its change there, to learn whether the write worked. Comparing the content would not be enough,
 * since another server may have written the same bytes.
 */
const changeIdsHeader = 'x-amz-meta-changes';
const keptIds = 100;

/** Returns ids of eight characters each, joined without a separator. */
const randomIds = (count: number): string => randomBytes(6 * count).toString('base64url');

/**
 * Returns the object's list of change ids with this id in front, and without the oldest id. A new object starts with a
 * full list of random ids, so that the length of the list does not show how often a sealed bid was changed.
 */
function prependChangeId(id: string, { headers }: Answer): string {
  const earlierIds = headers.get(changeIdsHeader) ?? randomIds(keptIds);
  return id + earlierIds.slice(0, -id.length);
}

type Change = (before: Buffer | undefined) => Buffer;

/** Files that all servers share, such as uploaded papers and sealed bids, in a bucket of an S3-compatible store. */
export class Bucket implements SharedFiles {
  private constructor(
    /** All folders of a bucket share one client. */
    private readonly client: BucketClient,
    private readonly prefix = '',
  ) {}

  /**
   * @param setting `https://<key id>:<secret>@<host>/<bucket>`, and `?region=` if it is needed
   * @param patience the milliseconds that the store has for an answer, and for which a change is tried again
   */
  static at(setting: string, patience = 30_000): Bucket {
    return new Bucket(new BucketClient(setting, patience));
  }

  /** The files whose names begin with this folder. */
  folder(name: string): Bucket {
    return new Bucket(this.client, `${this.prefix}${name}/`);
  }

  get keepsVersions(): boolean {
    return this.client.keepsVersions;
  }

  /** The state of the store for the health page, judged by the last request to any folder of the bucket. */
  get health() {
    const { fault } = this.client;
    const part = { name: 'papers', lag: 0 };
    if (fault === undefined) return { ...part, state: 'running' as const };
    const error = `The last paper could not be stored or read: ${fault}. Check the store in JOINTLY_PAPERS_DIR.`;
    return { ...part, state: 'retrying' as const, error };
  }

  /** Tries whether servers can share this store, and adapts to it. @throws BucketRefused */
  check(): Promise<void> {
    return checkStore(this.client);
  }

  async read(name: string): Promise<Buffer | undefined> {
    const { ok, bytes } = await this.get(name);
    return ok ? bytes : undefined;
  }

  async has(name: string): Promise<boolean> {
    return (await this.client.ask('HEAD', this.prefix + name, { expected: [404] })).ok;
  }

  async write(name: string, bytes: Buffer): Promise<void> {
    await this.client.ask('PUT', this.prefix + name, { body: bytes });
  }

  async change(name: string, change: Change): Promise<void> {
    const current = await this.get(name);
    await this.replace(name, current, change).catch((fault: unknown) => {
      if (!(fault instanceof BucketUnreachable)) throw fault;
      throw new BucketUnreachable(fault.cause, fault.state, 'It is not known whether the change was stored.');
    });
  }

  async remove(name: string): Promise<void> {
    await this.client.ask('DELETE', this.prefix + name, { expected: [404] });
  }

  private get(name: string): Promise<Answer> {
    return this.client.ask('GET', this.prefix + name, { expected: [404] });
  }

  /** Tries until no other server has changed the file between reading and writing, or until the time is up. */
  private async replace(name: string, current: Answer, change: Change): Promise<void> {
    const id = randomIds(1);
    const giveUpAt = performance.now() + this.client.patience;
    let bytes = change(current.ok ? current.bytes : undefined);
    for (let tries = 1; ; tries++) {
      const isStored = await this.put(name, current, bytes, id);
      if (isStored) return;
      await pauseAfter(tries);
      const before = current;
      current = await this.get(name);
      const wasOnlyAnswerLost = current.headers.get(changeIdsHeader)?.includes(id);
      if (wasOnlyAnswerLost) return;
      if (performance.now() > giveUpAt) {
        this.client.fault = `a file could not be changed in ${tries} tries`;
        throw new BucketUnreachable(this.client.fault);
      }
      const wasChangedMeanwhile = current.headers.get('etag') !== before.headers.get('etag');
      if (wasChangedMeanwhile) bytes = change(current.ok ? current.bytes : undefined);
    }
  }

  /** Writes the file unless it has changed since `current`. False means that the write failed or may have failed. */
  private async put(name: string, current: Answer, body: Buffer, id: string): Promise<boolean> {
    // A bucket with versioning would keep the same bytes once more.
    if (current.ok && current.bytes.equals(body)) return true;
    const headers = { ...this.client.ifStill(current), [changeIdsHeader]: prependChangeId(id, current) };
    // MinIO drops connections when writes conflict. So the file is read before a dropped write is sent again.
    const expected = [...conflicts, dropped];
    // A file that existed may have been removed meanwhile.
    if (current.ok) expected.push(404);
    return (await this.client.ask('PUT', this.prefix + name, { body, headers, expected })).ok;
  }
}
