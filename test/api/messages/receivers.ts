import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import { Webhook } from 'standardwebhooks';
import { proposals, verdict } from '../../support/harness/client';
import type { Village } from '../../support/scenes/village';

/** A message as somebody received it. */
export interface Received {
  readonly id: string;
  readonly to: string;
  readonly text: string;
}

interface Posted extends Received {
  readonly type: string;
  /** What a gateway fills a template with. */
  readonly parts: Readonly<Record<string, string>>;
}

const secret = `whsec_${Buffer.alloc(32, 7).toString('base64')}`;

/** A mail server and a gateway on 127.0.0.1, and the settings with which a server sends to them. */
export class Receivers {
  readonly mails: (Received & { readonly subject: string; readonly head: string })[] = [];
  readonly posts: Posted[] = [];
  /** The mail server has no such address, and the gateway no such number. */
  unknown = '';
  /** How often the address or the number that does not exist was tried. */
  triesOfUnknown = 0;
  /** The mail server greets only after this. */
  greetsAfter: Promise<unknown> = Promise.resolve();
  /** While it is set, both refuse everything. */
  isDown = false;
  /** How many text messages were refused meanwhile. */
  failures = 0;
  /** The gateway answers only after this. */
  answersAfter: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly smtp: SMTPServer,
    private readonly http: Server,
  ) {}

  static async start(): Promise<Receivers> {
    const smtp = new SMTPServer({
      authOptional: true,
      closeTimeout: 100,
      disabledCommands: ['STARTTLS'],
      onConnect: (_session, done) => void receivers.greetsAfter.then(() => done()),
      onRcptTo: ({ address }, _session, done) => {
        const isUnknown = address === receivers.unknown;
        if (isUnknown) receivers.triesOfUnknown++;
        done(isUnknown ? Object.assign(new Error('5.1.1 No such user'), { responseCode: 550 }) : undefined);
      },
      onData: (stream, { envelope }, done) => {
        void buffer(stream).then((mail) => {
          if (receivers.isDown) return done(new Error('Come back later'));
          receivers.mails.push({
            to: (envelope.rcptTo as { address: string }[])[0]!.address,
            ...readMail(mail.toString()),
          });
          done();
        });
      },
    });
    const http = createServer((request, response) => {
      void text(request).then((body) => {
        const headers = request.headers as Record<string, string>;
        const { type, data } = new Webhook(secret).verify(body, headers) as { type: string; data: Posted };
        const status = receivers.chooseStatus(data.to);
        if (status === 503) receivers.failures++;
        if (status === 204) receivers.posts.push({ ...data, type, id: headers['webhook-id']! });
        void receivers.answersAfter.then(() => response.writeHead(status).end());
      });
    });
    const receivers = new Receivers(smtp, http);
    await Promise.all([
      new Promise<void>((done) => smtp.listen(0, '127.0.0.1', done)),
      new Promise<void>((done) => http.listen(0, '127.0.0.1', done)),
    ]);
    return receivers;
  }

  /** The HTTP status with which the gateway answers a text message to this number. */
  private chooseStatus(number: string): number {
    if (this.isDown) return 503;
    return number === this.unknown ? 422 : 204;
  }

  get settings(): Record<string, string> {
    const portOf = (server: { address(): unknown }): number => (server.address() as AddressInfo).port;
    return {
      JOINTLY_PUBLIC_URL: 'http://127.0.0.1:4310',
      JOINTLY_SMTP_URL: `smtp://127.0.0.1:${portOf(this.smtp.server)}`,
      JOINTLY_MAIL_FROM: 'Village <village@example.org>',
      JOINTLY_MESSAGE_HOOK_URL: `http://127.0.0.1:${portOf(this.http)}/`,
      JOINTLY_MESSAGE_HOOK_SECRET: secret,
    };
  }

  /** Resolves when the mail server and the gateway together have received this many messages. */
  have(count: number): Promise<void> {
    return this.until(() => this.mails.length + this.posts.length >= count, `${count} messages`);
  }

  /** Resolves when a message with these words has reached the address. It ignores the first `skippedPosts` posts. */
  told(to: string, words: string, skippedPosts = 0): Promise<void> {
    const isAwaited = (message: Received): boolean => message.to === to && message.text.includes(words);
    const hasArrived = () => this.posts.slice(skippedPosts).some(isAwaited) || this.mails.some(isAwaited);
    return this.until(hasArrived, `"${words}" to ${to}`);
  }

  /** Waits for a condition, for about a minute at most. `awaited` describes it in the error. */
  async until(condition: () => boolean, awaited: string): Promise<void> {
    for (let tries = 0; !condition(); tries++) {
      if (tries > 1_200) {
        const messages = [...this.posts, ...this.mails].map(({ to, text }) => `${to}: ${text}`);
        throw new Error(`There was no ${awaited}, only ${messages.length}:\n${messages.slice(-20).join('\n')}`);
      }
      await new Promise((wait) => setTimeout(wait, 50));
    }
  }

  async stop(): Promise<void> {
    this.http.closeAllConnections();
    await Promise.all([
      new Promise((done) => this.http.close(done)),
      new Promise<void>((done) => this.smtp.close(() => done())),
    ]);
  }
}

/** Decodes the quoted-printable encoding, in which "=C3=A8" stands for "è". */
const decodeQuotedPrintable = (text: string): string =>
  Buffer.from(
    text.replace(/=([0-9A-F]{2})/g, (_, code: string) => String.fromCharCode(parseInt(code, 16))),
    'latin1',
  ).toString();

/** A header with other than English letters is a row of encoded words (RFC 2047). */
const decodeHeader = (header: string): string =>
  header
    .replace(/\s*=\?UTF-8\?Q\?(.*?)\?=/g, (_, word: string) => decodeQuotedPrintable(word.replaceAll('_', ' ')))
    .replace(/\r\n/g, '');

/** Reads a mail of one part, as the server writes them. */
function readMail(mail: string) {
  const head = mail.slice(0, mail.indexOf('\r\n\r\n'));
  const body = mail.slice(mail.indexOf('\r\n\r\n') + 4);
  const field = (name: string): string => new RegExp(`^${name}: (.*(?:\\r\\n\\s.*)*)`, 'im').exec(head)?.[1] ?? '';
  const isQuoted = field('Content-Transfer-Encoding') === 'quoted-printable';
  return {
    id: /<(.*)@/.exec(field('Message-ID'))![1]!,
    head,
    subject: decodeHeader(field('Subject')),
    text: isQuoted ? decodeQuotedPrintable(body.replace(/=\r\n/g, '')) : body,
  };
}

/** A coordinator enters a telephone number or an e-mail address, and a second person confirms it. */
export async function isReachedBy({ by }: Village, id: string, contact: { phone: string } | { email: string }) {
  await by.treasurer.does('decide', verdict(await by.coordinator.does('correctEntry', { id, ...contact }, proposals)));
}
