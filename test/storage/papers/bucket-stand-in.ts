import { createHash, createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

const keyId = 'jointly';
const secret = 'a/secret+key';

const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');
const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Signature Version 4, as "Authenticating Requests" of the S3 API reference says. */
function isSigned({ method, url, headers }: IncomingMessage): boolean {
  const authorizationPattern =
    /Credential=([^/]+)\/((\d+)\/([^/]+)\/s3\/aws4_request), SignedHeaders=([^,]+), Signature=(\w+)$/;
  const [, id, scope, day, region, signed, signature] = authorizationPattern.exec(headers.authorization ?? '') ?? [];
  if (id !== keyId) return false;
  const headerLines = signed!.split(';').map((name) => `${name}:${String(headers[name])}\n`);
  const [path, query = ''] = url!.split('?');
  const request = [method, path, query, headerLines.join(''), signed, headers['x-amz-content-sha256']].join('\n');
  const toSign = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, sha256(request)].join('\n');
  const key = [day!, region!, 's3', 'aws4_request'].reduce<string | Buffer>(hmac, `AWS4${secret}`);
  return hmac(key, toSign).toString('hex') === signature;
}

/** How the store differs from one that is healthy and does what Amazon S3 does with all rights. */
const noFaults = () => ({
  /** The conditions of a write that the store does not look at. */
  ignores: [] as ('if-match' | 'if-none-match')[],
  /** It answers a write with a condition with 501. */
  lacksConditions: false,
  /** The forms of an ETag that it recognises in `If-Match`. Ceph and DigitalOcean Spaces know only the bare one. */
  etags: ['quoted', 'bare'] as ('quoted' | 'bare')[],
  /** Without `s3:ListBucket`, Amazon S3 answers 403 for an object that is not there. */
  denies: [] as ('s3:ListBucket' | 's3:DeleteObject')[],
  /** Versioning is on, and the answer to a write has the new version's id. Amazon S3 may say `null` if it is suspended. */
  versioning: 'on' as 'on' | 'suspended' | 'off',
  /** The number of requests that it answers with 503. */
  failures: 0,
  /** It answers 429 to a write within so many milliseconds of the last one to that object. Cloudflare R2 has 1,000. */
  pauseBetweenWrites: 0,
  /** The number of connections that it closes before it does what was asked. */
  drops: 0,
  /** It drops the connection of every write whose condition does not hold. MinIO drops some when writes conflict. */
  dropsConflicts: false,
  /** What becomes of the answers to the next writes, after they were carried out. */
  afterWrites: [] as ('answer' | 'drop' | 'fail')[],
  /** Runs before a write is looked at. */
  beforeWrite: undefined as (() => unknown) | undefined,
  /** Runs after a write was carried out, and before it is answered. */
  beforeAnswer: undefined as (() => unknown) | undefined,
  redirect: undefined as string | undefined,
  silence: false,
});

type Answer = readonly [status: number, content?: string | Buffer, headers?: OutgoingHttpHeaders] | 'drop';

const error = (status: number, code: string): Answer => [status, `<Error><Code>${code}</Code></Error>`];

class Store {
  readonly objects = new Map<string, Buffer>();
  /** The name of each object that was written. A bucket with versioning keeps a version for each entry. */
  readonly versions: string[] = [];
  readonly faults = noFaults();
  private readonly writtenAt = new Map<string, number>();
  readonly metadata = new WeakMap<Buffer, OutgoingHttpHeaders>();

  async answer(request: IncomingMessage, body: Buffer): Promise<Answer> {
    const { faults } = this;
    const method = request.method;
    const url = request.url!;
    if (faults.redirect) return [307, '', { location: faults.redirect }];
    if (faults.drops > 0) {
      faults.drops--;
      return 'drop';
    }
    if (faults.failures > 0) {
      faults.failures--;
      return error(503, 'SlowDown');
    }
    if (!isSigned(request)) return error(403, 'SignatureDoesNotMatch');
    if (url.startsWith('/papers?list-type=2')) return this.list(new URLSearchParams(url).get('prefix') ?? '');
    if (!url.startsWith('/papers/')) return error(404, 'NoSuchBucket');
    if (method === 'PUT') return this.put(url, request.headers, body);
    return method === 'DELETE' ? this.delete(url) : this.get(url);
  }

  private get(url: string): Answer {
    const object = this.objects.get(url);
    if (object) return [200, object, { etag: `"${sha256(object)}"`, ...this.metadata.get(object) }];
    return this.faults.denies.includes('s3:ListBucket') ? error(403, 'AccessDenied') : error(404, 'NoSuchKey');
  }

  private list(prefix: string): Answer {
    const names = [...this.objects.keys()].map((url) => url.slice('/papers/'.length));
    const contents = names
      .filter((name) => name.startsWith(prefix))
      .map((name) => `<Contents><Key>${name}</Key></Contents>`);
    return [200, `<ListBucketResult><IsTruncated>false</IsTruncated>${contents.join('')}</ListBucketResult>`];
  }

  private delete(url: string): Answer {
    if (this.faults.denies.includes('s3:DeleteObject')) return error(403, 'AccessDenied');
    this.objects.delete(url);
    return [204];
  }

  private async put(url: string, headers: IncomingHttpHeaders, body: Buffer): Promise<Answer> {
    const { faults } = this;
    await faults.beforeWrite?.();
    if (faults.lacksConditions && (headers['if-match'] ?? headers['if-none-match']))
      return error(501, 'NotImplemented');
    if (performance.now() < (this.writtenAt.get(url) ?? -Infinity) + faults.pauseBetweenWrites)
      return error(429, 'TooManyRequests');
    if (!this.holds(headers, this.objects.get(url)))
      return faults.dropsConflicts ? 'drop' : error(412, 'PreconditionFailed');
    this.objects.set(url, body);
    this.versions.push(url);
    this.writtenAt.set(url, performance.now());
    const metadata = Object.entries(headers).filter(([name]) => name.startsWith('x-amz-meta-'));
    this.metadata.set(body, Object.fromEntries(metadata));
    const fault = faults.afterWrites.shift();
    await faults.beforeAnswer?.();
    if (fault === 'fail') return error(500, 'InternalError');
    const version = { on: `v${this.versions.length}`, suspended: 'null', off: undefined }[faults.versioning];
    return fault === 'drop' ? fault : [200, '', version ? { 'x-amz-version-id': version } : {}];
  }

  /** Whether the conditions of a write hold: `If-Match` needs this ETag, and `If-None-Match: *` needs no object. */
  private holds(headers: IncomingHttpHeaders, object: Buffer | undefined): boolean {
    const { ignores, etags } = this.faults;
    const expected = ignores.includes('if-match') ? undefined : headers['if-match'];
    const mustBeNew = !ignores.includes('if-none-match') && headers['if-none-match'] === '*';
    if (expected === undefined) return !(mustBeNew && object);
    const etag = object && sha256(object);
    return etag !== undefined && etags.some((form) => expected === (form === 'quoted' ? `"${etag}"` : etag));
  }
}

/** An S3-compatible store with one bucket, as far as Jointly uses it. */
export async function startBucket() {
  const store = new Store();
  const { objects, versions, faults } = store;
  const server = createServer((request, response) => {
    void buffer(request).then(async (body) => {
      if (faults.silence) return;
      const answer = await store.answer(request, body);
      if (answer === 'drop') request.socket.resetAndDestroy();
      else response.writeHead(answer[0], answer[2]).end(answer[1]);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    objects,
    versions,
    faults,
    host,
    setting: `http://${keyId}:${encodeURIComponent(secret)}@${host}/papers?region=here`,
    metadataOf: (name: string) => store.metadata.get(objects.get(name)!),
    mend: () => void Object.assign(faults, noFaults()),
    stop: () => void server.close().closeAllConnections(),
  };
}
