// A push service on 127.0.0.1, with the browsers that have subscribed at it.
import { createECDH, randomBytes, randomUUID } from 'node:crypto';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { eventually } from '../../support/harness/client';
import { decrypt, verifyToken } from './decrypt';

export interface Received extends Readonly<Record<'title' | 'body' | 'path' | 'language' | 'tag', string>> {
  /** What the service worker gets. */
  readonly payload: string;
  readonly headers: IncomingHttpHeaders;
  readonly subject: string;
  readonly bytes: number;
}

/** The subscription of one browser. */
export class Inbox {
  readonly received: Received[] = [];
  /** While it is set, the service answers this, and delivers nothing. */
  refusal: { readonly status: number; readonly headers?: Record<string, string> } | undefined;
  refusedCount = 0;
  private readCount = 0;
  private readonly keys = createECDH('prime256v1');
  private readonly auth = randomBytes(16);
  readonly subscription;

  constructor(
    endpoint: string,
    /** The key of the server for which the browser has subscribed. */
    private readonly serversKey: string,
  ) {
    this.subscription = {
      endpoint,
      p256dh: this.keys.generateKeys('base64url'),
      auth: this.auth.toString('base64url'),
    };
  }

  take({ headers }: IncomingMessage, body: Buffer): void {
    const subject = verifyToken(headers.authorization!, this.serversKey, new URL(this.subscription.endpoint).origin);
    if (headers['content-encoding'] !== 'aes128gcm' || !/^\d+$/.test(String(headers['ttl'])) || body.length > 4_096)
      throw new Error(`A push service would refuse this: ${JSON.stringify(headers)}`);
    const payload = decrypt(body, this.keys, this.auth);
    this.received.push({ ...JSON.parse(payload), payload, headers, subject, bytes: Buffer.byteLength(payload) });
  }

  /** Waits for the oldest notification that this has not returned yet. */
  async next(): Promise<Received> {
    await eventually(
      async () => this.received.map(({ title }) => title),
      ({ length }) => length > this.readCount,
      60_000,
    );
    return this.received[this.readCount++]!;
  }

  get unread(): Received[] {
    return this.received.slice(this.readCount);
  }
}

export class PushService {
  /** The service answers only when the promise that this returns has resolved. */
  beforeAnswering: () => Promise<unknown> = async () => undefined;
  /** The number of all requests, including those for unknown paths. */
  requestCount = 0;
  private readonly inboxes = new Map<string, Inbox>();
  private readonly http = createServer((request, response) => void this.answer(request, response));

  static async start(): Promise<PushService> {
    const service = new PushService();
    await new Promise<void>((done) => service.http.listen(0, '127.0.0.1', done));
    return service;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.http.address() as AddressInfo).port}`;
  }

  /** With these settings, a server sends to no other push service. */
  get settings(): Record<string, string> {
    return { JOINTLY_PUSH_SERVICES: this.url };
  }

  subscribe(serversKey: string): Inbox {
    const path = `/push/${randomUUID()}`;
    const inbox = new Inbox(this.url + path, serversKey);
    this.inboxes.set(path, inbox);
    return inbox;
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request).catch(() => undefined);
    if (!body) return;
    this.requestCount++;
    await this.beforeAnswering();
    const inbox = this.inboxes.get(request.url!);
    if (inbox?.refusal) inbox.refusedCount++;
    else inbox?.take(request, body);
    const { status = inbox ? 201 : 404, headers = {} } = inbox?.refusal ?? {};
    response.writeHead(status, headers).end();
  }

  stop(): Promise<unknown> {
    this.http.closeAllConnections();
    return new Promise((done) => this.http.close(done));
  }
}
