import { once } from 'node:events';
import { createServer, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export type Reply = readonly [status: number, body?: string | Buffer, headers?: OutgoingHttpHeaders];

export interface Habits {
  /** The region that it wants, and its answer to any other. */
  readonly region?: readonly [name: string, refusal: Reply];
  /** It keeps no versions, and answers a request for their list with this status. */
  readonly withoutVersions?: 403 | 501;
  readonly denies?: 'list' | 'delete';
}

const denied: Reply = [403, '<Error><Code>AccessDenied</Code></Error>'];

class Store {
  /** The newest come first. One without a body is a delete marker. */
  versions: { key: string; id: number; body?: Buffer }[] = [];
  private lastId = 0;

  constructor(private readonly habits: Habits) {}

  answer({ method, url, headers }: IncomingMessage, body: Buffer): Reply {
    const { region } = this.habits;
    if (region && !headers.authorization!.includes(`/${region[0]}/s3/`)) return region[1];
    const { pathname, searchParams: query } = new URL(url!, 'http://127.0.0.1');
    const key = decodeURIComponent(pathname.slice('/bucket/'.length));
    if (query.has('versions')) return this.list(query);
    if (!key) return [200, '<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>'];
    if (method === 'DELETE') return this.delete(key, Number(query.get('versionId')));
    const latest = this.findLatest(key);
    const etag = latest?.body && `"${latest.id}"`;
    if (method !== 'PUT') return etag ? [200, latest.body!, { etag }] : [404];
    if ((headers['if-none-match'] && etag) || (headers['if-match'] ?? etag) !== etag) return [412];
    this.versions.unshift({ key, id: ++this.lastId, body });
    return [200, '', this.habits.withoutVersions === 403 ? {} : { 'x-amz-version-id': this.lastId }];
  }

  private findLatest(key: string) {
    return this.versions.find((version) => version.key === key);
  }

  private delete(key: string, id: number): Reply {
    if (!id && !this.habits.withoutVersions) {
      this.versions.unshift({ key, id: ++this.lastId });
      return [204, '', { 'x-amz-delete-marker': 'true' }];
    }
    if (this.habits.denies === 'delete') return denied;
    this.versions = this.versions.filter((version) => version.key !== key || (id && version.id !== id));
    return [204];
  }

  /** A page has two entries. */
  private list(query: URLSearchParams): Reply {
    if (this.habits.withoutVersions) return [this.habits.withoutVersions];
    if (this.habits.denies === 'list') return denied;
    const after = Number(query.get('version-id-marker') ?? Infinity);
    const rest = this.versions.filter(({ key, id }) => key.startsWith(query.get('prefix')!) && id < after);
    const entries = rest.slice(0, 2).map(({ key, id, body }) => {
      const tag = body ? 'Version' : 'DeleteMarker';
      const isLatest = this.findLatest(key)?.id === id;
      return `<${tag}><Key>${key}</Key><VersionId>${id}</VersionId><IsLatest>${isLatest}</IsLatest></${tag}>`;
    });
    const next = `<NextKeyMarker>${rest[1]?.key}</NextKeyMarker><NextVersionIdMarker>${rest[1]?.id}</NextVersionIdMarker>`;
    const end = `<IsTruncated>${rest.length > 2}</IsTruncated>${next}`;
    return [200, `<ListVersionsResult>${entries.join('')}${end}</ListVersionsResult>`];
  }
}

/** A bucket that keeps versions. Of a signature, it checks only the region. */
export async function startVersionedBucket(habits: Habits = {}) {
  const store = new Store(habits);
  const server = createServer((request, response) => {
    void buffer(request).then((body) => {
      const [status, content, headers] = store.answer(request, body);
      response.writeHead(status, headers).end(content);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    setting: `http://id:secret@127.0.0.1:${(server.address() as AddressInfo).port}/bucket/mill`,
    /** A name for each version and each delete marker. */
    listNames: () => store.versions.map(({ key }) => key.slice('mill/'.length)).sort(),
    stop: () => void server.close().closeAllConnections(),
  };
}
