// Sends the console's files as the server does, over a real connection.
import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setImmediate as nextTurn } from 'node:timers/promises';
import compress from '@fastify/compress';
import fastify from 'fastify';
import { sendPage } from '../../../apps/api/src/core/pages/console';
import type { Batches, SheetRow } from '../../../apps/console/src/downloads/sheet';
import { downloadResponse, type Format } from '../../../apps/console/src/downloads/download';
import { afterTest } from '../../support/harness/story';

async function serve(format: Format, later: Batches<SheetRow>): Promise<URL> {
  const http = fastify({ forceCloseConnections: true });
  await http.register(compress, { encodings: ['gzip'] });
  const sheet = { name: 'List', head: ['Text'], rows: [], later };
  http.get('/', (_request, reply) => sendPage(reply, downloadResponse(sheet, format, 'en')));
  afterTest(() => http.close());
  return new URL(await http.listen({ host: '127.0.0.1', port: 0 }));
}

/** Rows that compression can't hold back. */
const randomRows = (): Promise<SheetRow[]> => nextTurn([[randomBytes(50_000).toString('hex')]]);

async function* failingAfter(moment: Promise<unknown>): Batches<SheetRow> {
  yield await randomRows();
  await moment;
  throw new Error('The read model is gone.');
}

/** A promise, and the function that fulfils it. */
function signal() {
  let give = () => {};
  const given = new Promise<void>((resolve) => (give = resolve));
  return { given, give };
}

describe.each([
  ['csv', 'identity'],
  ['csv', 'gzip'],
  ['xlsx', 'gzip'],
] as const)('A download of a %s file by a browser that accepts the encoding %s', (format, encoding) => {
  const headers = { 'accept-encoding': encoding };

  it('fails in the browser if the server hits an error partway through the file', async () => {
    const beginning = signal();
    const answer = await fetch(await serve(format, failingAfter(beginning.given)), { headers });
    beginning.give();
    expect(answer.status).toBe(200);
    await expect(answer.arrayBuffer()).rejects.toThrow('terminated');
  });

  it('stops reading its rows once the browser has disconnected', async () => {
    const end = signal();
    async function* endless(): Batches<SheetRow> {
      try {
        for (;;) yield await randomRows();
      } finally {
        end.give();
      }
    }
    const answer = await fetch(await serve(format, endless()), { headers });
    await answer.body?.cancel();
    await expect(end.given).resolves.toBeUndefined();
  });
});

describe('A download through a proxy that talks HTTP/1.0', () => {
  const ask = ({ port, hostname }: URL): Promise<string> => {
    const socket = connect(Number(port), hostname);
    socket.write('GET / HTTP/1.0\r\n\r\n');
    return text(socket);
  };

  it('is sent with a Content-Length header', async () => {
    async function* oneRow(): Batches<SheetRow> {
      yield await nextTurn([['Mill']]);
    }
    expect(await ask(await serve('csv', oneRow()))).toMatch(/^HTTP\S+ 200.*content-length: 15\r.*Mill\r\n$/is);
  });

  it('is answered with 500 if the server hits an error partway through the file', async () => {
    const answer = await ask(await serve('csv', failingAfter(Promise.resolve())));
    expect(answer).toMatch(/^HTTP\S+ 500/);
    expect(answer).not.toContain('attachment');
  });
});
