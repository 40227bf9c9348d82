// The demo's own small server. The product's server has no such page, so no installation can show it by mistake.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Failure } from '@jointly/terminal';
import type { Guest, Played } from '../guests';
import { requestOwnSignInCode } from '../sign-in';
import { earlyPage } from './early-page';
import type { Entrance } from './entrance';
import { buildGraphiqlLink } from './graphiql-link';
import { startPage, listVisitors } from './page';
import { listSights, type Sight } from './sights';

/** Serves the start page on this machine. It signs in only the people whom it has offered. */
export class StartPageServer {
  private html = earlyPage([]);
  private readonly sights: Sight[] = [];
  private visitors: readonly Guest[] = [];

  constructor(private readonly entrance: Entrance) {}

  /** @returns the page's address @throws Failure if the port is taken */
  async listen(port = 0): Promise<string> {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening').catch(() => {
      throw new Failure(`The start page can't use port ${port}. Choose another with --page-port.`);
    });
    const { host, href } = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    server.on('request', ({ url = '/', headers }, response) => {
      // The page shows tokens. Another site could point its own host name at 127.0.0.1 to read them (DNS rebinding), so
      // a request for any other host is redirected.
      if (headers.host !== host) response.writeHead(303, { location: href }).end();
      else this.answer(url, response).catch((error) => response.writeHead(502).end(String(error)));
    });
    return href;
  }

  /** Adds a finished story, while others still play. */
  offer(sights: readonly Sight[]): void {
    this.sights.push(...sights);
    this.html = earlyPage(this.sights);
  }

  async offerAll(played: Played): Promise<void> {
    this.html = startPage(played, await buildGraphiqlLink(played));
    this.sights.push(...listSights(played));
    this.visitors = listVisitors(played);
  }

  /**
   * `/as/…` signs a person in, `/see/…` also opens a joint action, and `/code/…` gives a person's code for an app. Any
   * other path shows the page.
   */
  private async answer(path: string, response: ServerResponse): Promise<void> {
    const [, action, subject] = path.split('/');
    const sight = action === 'see' ? this.sights.find(({ name }) => name === subject) : undefined;
    const person = (sight ?? this.visitors.find(({ by }) => by.subject === subject))?.by;
    response.setHeader('cache-control', 'no-store');
    if (!person) response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(this.html);
    else if (action === 'code') response.end(await requestOwnSignInCode(person));
    else response.writeHead(303, await this.entrance.signIn(person, sight?.path)).end();
  }
}
