// The demo's own small server. The product's server has no such page, so no installation can show it by mistake.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { orThrow } from '@jointly/kernel';
import type { Actor } from '../actor';
import type { Played } from '../guests';
import { requestOwnSignInCode } from '../sign-in';
import { buildGraphiqlLink } from './graphiql-link';
import { startPage, listVisitors } from './page';
import { listSights } from './sights';

/** Serves the start page on a free port of this machine, as long as the demo runs. @returns its address */
export async function serveStartPage(played: Played): Promise<string> {
  const page = startPage(played, await buildGraphiqlLink(played));
  const server = createServer().listen(0, '127.0.0.1').unref();
  await once(server, 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  server.on('request', ({ url, headers }, response) => {
    // The page shows tokens. Another site could point its own host name at 127.0.0.1 to read them (DNS rebinding), so a
    // request for any other host is redirected.
    if (headers.host !== host) response.writeHead(303, { location: `http://${host}/` }).end();
    else
      answer(played, page, orThrow(url, 'the URL of the request'), response).catch((error) =>
        response.writeHead(502).end(String(error)),
      );
  });
  return `http://${host}/`;
}

/**
 * `/as/…` signs a person in, `/see/…` also opens a joint action, and `/code/…` gives a person's code for an app. Any
 * other path shows the page.
 */
async function answer(played: Played, page: string, path: string, response: ServerResponse): Promise<void> {
  const [, action, subject] = path.split('/');
  // A sight is an example that the start page links to. Like a visitor, it has in `by` the person to sign in as.
  const sight = action === 'see' ? listSights(played).find(({ name }) => name === subject) : undefined;
  const visitor = sight ?? listVisitors(played).find(({ by }) => by.subject === subject);
  const person = visitor?.by;
  if (!person) response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page);
  else if (action === 'code') response.end(await requestOwnSignInCode(person));
  else await signIn(played.url, person, sight?.path ?? '', response);
}

/**
 * Signs a person in to the console with a new code, passes the session cookie on to the browser, and redirects to
 * `path`. Cookies belong to a host and not to a port, so the browser sends this cookie to the console too.
 */
async function signIn(url: string, person: Actor, path: string, response: ServerResponse): Promise<void> {
  const body = new URLSearchParams({ code: await requestOwnSignInCode(person) });
  const { headers } = await fetch(`${url}/enter`, {
    method: 'POST',
    redirect: 'manual',
    headers: { origin: url },
    body,
  });
  response
    .writeHead(303, { location: `${url}/${person.association}${path}`, 'set-cookie': headers.getSetCookie() })
    .end();
}
