// Handles visits to an association's invitation link, and the forms on its pages. The visitor is not signed in, so
// their browser gets a cookie with a random secret, by which the server finds their request to join. Once officers have
// approved the request, the next visit signs the browser in.
import { randomUUID } from 'node:crypto';
import { joinPath, type JoinDetails, type JoinState, type Server } from '@jointly/console-contract';
import { readCookie, withCookie } from '../../cookies/cookies';
import { readText } from '../../forms/form-text';
import { redirectTo } from '../../forms/sent-to';
import { renderPage } from '../../frame';
import { loadMember } from '../../member';
import type { Visit } from '../../visit';
import { buildJoinPage, formParameter, noCookiesPage, type SignedIn } from './join-pages';
import { rewordRefusals } from './setup-fields';

interface JoinRequest {
  /** The association's id and the link's secret. A link that arrived cut off may lack them. */
  readonly path: readonly string[];
  readonly headers: Headers;
  readonly form: FormData | undefined;
}

/** The cookie lasts as long as the server remembers a request. */
const cookieSeconds = 28 * 86_400;

function writeCookie({ address }: Visit, association: string, secret: string): string {
  const secure = address.protocol === 'https:' ? '; Secure' : '';
  return `join=${secret}; Path=${joinPath}/${association}; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax${secure}`;
}

function readDetails(form: FormData): JoinDetails {
  const read = (name: string) => readText(form, name).trim().replace(/\s+/g, ' ');
  const phone = read('phone');
  const email = read('email');
  return { name: read('name'), firm: read('firm'), ...(phone && { phone }), ...(email && { email }) };
}

async function findSignedIn(visit: Visit, server: Server, association: string): Promise<SignedIn | undefined> {
  const session = (await server.everywhere()).find((signIn) => signIn.association === association);
  const member = session && (await loadMember({ ...server, ask: session.ask }, visit, association));
  const person = member?.who.me?.person;
  const hasFirm = Boolean(member?.who.me?.enterprises.length);
  return person ? { id: person.id, name: visit.format.name(person), hasFirm } : undefined;
}

/** Whether nothing more follows from the browser's request, so that it can make another. */
const isOver = (state: JoinState): boolean =>
  state.is !== 'WAITING' && !(state.is === 'APPROVED' && state.isUsed === false);

export async function joinPage(visit: Visit, server: Server, { path, headers, form }: JoinRequest): Promise<Response> {
  // A chat app may take the full stop or the bracket after a link for a part of it.
  const [association = '', linkSecret = ''] = path.map((part) => /^\w*/.exec(part)?.[0].toLowerCase());
  const keptSecret = /^[\w-]{36}$/.exec(readCookie(headers, 'join') ?? '')?.[0];
  if (form && !keptSecret) return renderPage(visit, noCookiesPage(visit));
  const visitor = { association, linkSecret, secret: keptSecret ?? randomUUID() };
  const signedIn = await findSignedIn(visit, server, association);
  if (form?.has('withdraw')) await server.joining.withdraw(visitor);
  const state = await (form?.has('ask')
    ? server.joining.ask(visitor, readDetails(form), signedIn?.id)
    : server.joining.stateOf(visitor));
  // A browser has only one session for an association. If somebody is signed in, it is replaced only by the button
  // "switch".
  if (state.is === 'APPROVED' && state.code && (!signedIn || form?.has('switch'))) {
    // The response gives the cookie a new secret. A browser that still has the old one never got that response, and so
    // may repeat the sign-in.
    const answer = await server.enter(state.code, visitor.secret);
    if ('association' in answer)
      return withCookie(redirectTo(`/${association}`), writeCookie(visit, association, randomUUID()));
  }
  const beginsAgain = form && !form.has('ask') && isOver(state);
  const secret = beginsAgain ? randomUUID() : visitor.secret;
  const page = respondWith(visit, state, { association, signedIn, form });
  return state.is === 'NO_LINK' ? page : withCookie(page, writeCookie(visit, association, secret));
}

interface Shown {
  readonly association: string;
  readonly signedIn: SignedIn | undefined;
  readonly form: FormData | undefined;
}

/** After a successful form, this redirects to the link. The waiting page reloads itself, and must not send it again. */
function respondWith(visit: Visit, state: JoinState, { association, signedIn, form }: Shown): Response {
  const reasons = state.is === 'OPEN' ? state.refused : undefined;
  // After a withdrawal, the form is shown at once, with what the person had typed.
  const showsTypedForm = reasons ?? (form?.has('withdraw') && state.is === 'OPEN');
  if (form && !showsTypedForm) return redirectTo(`${visit.address.pathname}?${formParameter}`);
  const shownVisit = { ...visit, form, refused: form && reasons && { form, reasons: rewordRefusals(visit, reasons) } };
  return renderPage(shownVisit, buildJoinPage(shownVisit, state, { home: `/${association}`, signedIn }));
}
