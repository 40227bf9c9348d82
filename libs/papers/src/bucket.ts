import { setTimeout as sleep } from 'node:timers/promises';
import { AwsClient } from 'aws4fetch';
import { TransientFault } from '@jointly/event-store';
import { NamedError } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';

/** The store did not answer, or answered with a fault of its own. */
export class BucketUnreachable extends TransientFault {
  constructor(cause: unknown) {
    super('The store of papers does not answer. Nothing was recorded. Try again in a moment.', { cause });
  }
}

/** This server can't use the store. */
export class BucketRefused extends NamedError {
  constructor(host: string, why: string) {
    super(`The store of papers at ${host} can't be used: ${why}. Check JOINTLY_PAPERS_DIR.`);
  }
}

interface Answer {
  readonly ok: boolean;
  readonly status: number;
  readonly version: string;
  readonly bytes: Buffer;
}

const retries = 3;

/**
 * Files that all servers share, such as uploaded papers and sealed bids, in a bucket of an S3-compatible store. The
 * client asks only the address that it is given, and has no other credentials than those in it.
 */
export class Bucket implements SharedFiles {
  private constructor(
    private readonly client: AwsClient,
    private readonly address: URL,
    private readonly patience: number,
    /** All folders share it. */
    private readonly lastRequest: { fault?: string } = {},
  ) {}

  /**
   * @param setting `https://<key id>:<secret>@<host>/<bucket>`, percent-encoded, and `?region=` if it is needed
   * @param patience the milliseconds that the store has for an answer
   */
  static at(setting: string, patience = 30_000): Bucket {
    const { origin, pathname, username, password, searchParams } = new URL(setting);
    const region = searchParams.get('region');
    const client = new AwsClient({
      accessKeyId: decodeURIComponent(username),
      secretAccessKey: decodeURIComponent(password),
      service: 's3',
      ...(region && { region }),
      retries,
    });
    return new Bucket(client, new URL(`${origin}${pathname.replace(/\/*$/, '/')}`), patience);
  }

  /** The files whose names begin with this folder. */
  folder(name: string): Bucket {
    return new Bucket(this.client, new URL(`${name}/`, this.address), this.patience, this.lastRequest);
  }

  /** What the last request for any paper has shown. */
  get health() {
    const { fault } = this.lastRequest;
    const part = { name: 'papers', lag: 0 };
    if (fault === undefined) return { ...part, state: 'running' as const };
    const error = `The last paper could not be stored or read: ${fault}. Check the store in JOINTLY_PAPERS_DIR.`;
    return { ...part, state: 'retrying' as const, error };
  }

  /**
   * Writes a small file to see whether the store accepts it, and whether it notices that another server was faster.
   * @throws BucketRefused
   */
  async check(): Promise<void> {
    const name = 'check';
    await this.write(name, Buffer.from('Jointly can write here.')).catch((fault: unknown) => {
      throw fault instanceof BucketUnreachable ? new BucketRefused(this.address.host, 'it does not answer') : fault;
    });
    if (await this.put(name, Buffer.from(''), { 'if-none-match': '*' }))
      throw new BucketRefused(
        this.address.host,
        'it ignores If-None-Match, so that servers could overwrite each other',
      );
  }

  async read(name: string): Promise<Buffer | undefined> {
    const { ok, bytes } = await this.ask('GET', name, [404]);
    return ok ? bytes : undefined;
  }

  async has(name: string): Promise<boolean> {
    return (await this.ask('HEAD', name, [404])).ok;
  }

  async write(name: string, bytes: Buffer): Promise<void> {
    await this.ask('PUT', name, [], { body: bytes as Uint8Array<ArrayBuffer> });
  }

  async change(name: string, change: (before: Buffer | undefined) => Buffer): Promise<void> {
    // Repeated until no other server has changed the file between reading and writing.
    for (let isDone = false; !isDone;) {
      const { ok, bytes, version } = await this.ask('GET', name, [404]);
      isDone = ok
        ? await this.put(name, change(bytes), { 'if-match': version })
        : await this.put(name, change(undefined), { 'if-none-match': '*' });
    }
  }

  async remove(name: string): Promise<void> {
    await this.ask('DELETE', name, [404]);
  }

  /** Returns false if the condition no longer holds. */
  private async put(name: string, bytes: Buffer, headers: Record<string, string>): Promise<boolean> {
    const conflicts = 'if-match' in headers ? [404, 409, 412] : [409, 412];
    return (await this.ask('PUT', name, conflicts, { body: bytes as Uint8Array<ArrayBuffer>, headers })).ok;
  }

  /**
   * @param expected the statuses that are an answer, beside success
   * @throws BucketUnreachable, BucketRefused
   */
  private async ask(method: string, name: string, expected: readonly number[], init: RequestInit = {}) {
    // `fetch` has a time limit too, but it can lose it when Node.js cleans its memory.
    const late = sleep(this.patience, undefined, { ref: false }).then(() =>
      Promise.reject(new Error('It is too late.')),
    );
    const sent = this.send(method, new URL(name, this.address), init);
    const answer = await Promise.race([sent, late]).catch((error: unknown) => {
      this.lastRequest.fault = 'the store does not answer';
      throw new BucketUnreachable(error);
    });
    const { ok, status, bytes } = answer;
    delete this.lastRequest.fault;
    if (ok || expected.includes(status)) return answer;
    const why = [`it answered ${method} with ${status}`, ...(/(?<=<Code>)\w+/.exec(bytes.toString()) ?? [])].join(' ');
    this.lastRequest.fault = why;
    throw status >= 500 || status === 429 ? new BucketUnreachable(why) : new BucketRefused(this.address.host, why);
  }

  private async send(method: string, url: URL, init: RequestInit): Promise<Answer> {
    const signal = AbortSignal.timeout(this.patience);
    // Redirects are not followed, since the store could name any address.
    const answer = await this.client.fetch(url, { method, signal, redirect: 'manual', ...init });
    const { ok, status, headers } = answer;
    return { ok, status, version: headers.get('etag') ?? '', bytes: Buffer.from(await answer.arrayBuffer()) };
  }
}
