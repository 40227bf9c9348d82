import { setTimeout as sleep } from 'node:timers/promises';
import { AwsClient } from 'aws4fetch';
import { TransientFault } from '@jointly/event-store';
import { NamedError, withEncodedLogin } from '@jointly/kernel';
import { adviseOnRegion, findNamedRegion } from './bucket-region';

/** The store did not answer, or answered with a fault of its own. */
export class BucketUnreachable extends TransientFault {
  constructor(
    cause: unknown,
    readonly state = 'does not answer',
    outcome = 'Nothing was recorded.',
  ) {
    super(`The store of papers ${state}. ${outcome} Try again in a moment.`, { cause });
  }
}

/** This server can't use the store. */
export class BucketRefused extends NamedError {
  constructor(
    host: string,
    readonly reason: string,
  ) {
    super(`The store of papers at ${host} can't be used: ${reason}. Check JOINTLY_PAPERS_DIR.`);
  }
}

export interface Answer {
  readonly ok: boolean;
  readonly status: number;
  readonly headers: Headers;
  readonly bytes: Buffer;
}

interface Options {
  readonly body?: Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  /** What counts as an answer, beside success: statuses, and `dropped` for a connection that ends without one. */
  readonly expected?: readonly number[];
}

/** The status of a request whose connection ended without an answer. The store may have carried it out. */
export const dropped = 0;

/** The statuses of a write whose condition does not hold. */
export const conflicts = [409, 412];

const maxTries = 5;

/** 501 says that the store lacks a feature, so asking again won't help. */
const isTransientStatus = (status: number): boolean => status === dropped || (status >= 500 && status !== 501);

/** A bucket without versioning sends no version id, or the text "null". */
function hasVersionId(headers: Headers): boolean {
  const versionId = headers.get('x-amz-version-id');
  return versionId !== null && versionId !== 'null';
}

/** Waits longer after each try, up to a second. The time is random, so that servers don't collide again. */
export const pauseAfter = (tries: number): Promise<void> => sleep(Math.random() * Math.min(25 * 2 ** tries, 1_000));

/** Describes an answer by its status, and by the error code in its XML if it has one, such as AccessDenied. */
function describeFailure(method: string, { status, bytes }: Answer): string {
  const description = `it answered ${method} with ${status}`;
  const errorCode = /<Code>(\w+)/.exec(bytes.toString())?.[1];
  return errorCode ? `${description} ${errorCode}` : description;
}

/** Sends signed requests to one bucket of an S3-compatible store. It uses only the credentials in the given address. */
export class BucketClient {
  readonly address: URL;
  /** Why the last request failed, if it did. */
  fault: string | undefined;
  /** Ceph and DigitalOcean Spaces send an ETag in quotes, but recognise it only without them. */
  etags: 'as sent' | 'without quotes' = 'as sent';
  /** Whether the last write got a version id, or a deletion left a marker, as in a bucket with versioning. */
  keepsVersions = false;
  private readonly signer: AwsClient;

  /** @param patience the milliseconds that the store has for an answer */
  constructor(
    setting: string,
    readonly patience: number,
  ) {
    const { origin, pathname, username, password, searchParams } = new URL(
      withEncodedLogin(setting, { hasPath: true }),
    );
    const region = searchParams.get('region');
    this.address = new URL(`${origin}${pathname.replace(/\/*$/, '/')}`);
    this.signer = new AwsClient({
      accessKeyId: decodeURIComponent(username),
      secretAccessKey: decodeURIComponent(password),
      service: 's3',
      ...(region && { region }),
    });
  }

  /** Returns the header that allows a write only if the object is still as this answer showed it, or still missing. */
  ifStill({ ok, headers }: Answer): Record<string, string> {
    if (!ok) return { 'if-none-match': '*' };
    const etag = headers.get('etag') ?? '';
    return { 'if-match': this.etags === 'as sent' ? etag : etag.replaceAll('"', '') };
  }

  refusal(reason: string): BucketRefused {
    return new BucketRefused(this.address.host, reason);
  }

  /**
   * Sends a request about the object with this name, and returns the answer. The request is repeated after a temporary
   * fault, so the store may carry it out twice.
   * @throws BucketUnreachable, BucketRefused
   */
  async ask(method: string, name: string, options: Options = {}): Promise<Answer> {
    // `fetch` gets a timeout signal too, but garbage collection in Node.js can drop it. So this timer is needed.
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => reject(new Error('It is too late.')), this.patience);
    });
    const answer = await Promise.race([this.sendWithRetries(method, name, options), timeout])
      .catch((error: unknown) => {
        this.fault = 'the store does not answer';
        throw new BucketUnreachable(error);
      })
      // A timer that still runs would keep the answer in memory.
      .finally(() => clearTimeout(timer));
    const { ok, status, headers } = answer;
    this.fault = undefined;
    if (ok && method === 'PUT') this.keepsVersions = hasVersionId(headers);
    if (headers.get('x-amz-delete-marker') === 'true') this.keepsVersions = true;
    if (ok || options.expected?.includes(status)) return answer;
    const reason = [describeFailure(method, answer), adviseOnRegion(answer)].filter(Boolean).join('. ');
    this.fault = reason;
    if (status === 429) throw new BucketUnreachable(reason, 'gets too many requests');
    // Only conditional writes have headers of their own.
    const isConditionalWrite = options.headers !== undefined;
    if (status === 501 && isConditionalWrite)
      throw this.refusal(`it lacks conditional writes, If-Match and If-None-Match (${reason})`);
    throw isTransientStatus(status) ? new BucketUnreachable(reason) : this.refusal(reason);
  }

  private async sendWithRetries(
    method: string,
    name: string,
    { body, headers = {}, expected = [] }: Options,
  ): Promise<Answer> {
    const signal = AbortSignal.timeout(this.patience);
    const init = { method, headers, signal, body: (body ?? null) as Uint8Array<ArrayBuffer> | null };
    const stopWaitingAt = performance.now() + this.patience / 2;
    for (let tries = 1; ; tries++) {
      const isLast = tries >= maxTries;
      const answer = await this.sendToRegion(name, init).catch((error: unknown): Answer => {
        if (isLast || signal.aborted) throw error;
        return { ok: false, status: dropped, headers: new Headers(), bytes: Buffer.alloc(0) };
      });
      // Cloudflare R2 takes one write a second to an object, and answers others with 429.
      const retryAfterSeconds = Number(answer.headers.get('retry-after')) || 1;
      const pauseMs = 1_000 * (retryAfterSeconds + Math.random() / 2);
      if (answer.status === 429 && performance.now() + pauseMs < stopWaitingAt) {
        await sleep(pauseMs);
        continue;
      }
      const isWorthRetrying = isTransientStatus(answer.status) && !expected.includes(answer.status);
      if (isLast || !isWorthRetrying) return answer;
      await pauseAfter(tries);
    }
  }

  /** If the store names another region, the request is sent again. Later requests are signed for that region too. */
  private async sendToRegion(name: string, init: RequestInit): Promise<Answer> {
    const usedRegion = this.signer.region;
    const answer = await this.send(name, init);
    // The answer to HEAD has no body that could name the region.
    const lacksReason = init.method === 'HEAD' && answer.status === 400;
    const refusal = lacksReason
      ? await this.send(name, { ...init, method: 'GET', headers: { range: 'bytes=0-0' } })
      : answer;
    this.signer.region = findNamedRegion(refusal) ?? this.signer.region;
    return this.signer.region === usedRegion ? { ...answer, bytes: refusal.bytes } : this.send(name, init);
  }

  private async send(name: string, init: RequestInit): Promise<Answer> {
    // Redirects are not followed, since the store could name any address.
    const answer = await fetch(await this.signer.sign(new URL(name, this.address), { ...init, redirect: 'manual' }));
    const { ok, status, headers } = answer;
    return { ok, status, headers, bytes: Buffer.from(await answer.arrayBuffer()) };
  }
}
