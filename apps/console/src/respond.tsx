// Answers the requests of browsers: pages, files, and forms that send mutations.
import { orThrow } from '@jointly/kernel';
import { findLanguage, translatorFor } from '@jointly/languages';
import { matchRoute, type Server, type ConsoleApp, type RouteName } from '@jointly/console-contract';
import { noAssociationPage } from './address/not-found';
import { withoutWrongValues } from './address/wrong-values';
import { asUnavailable, Incomplete } from './api/unavailable';
import { Withheld } from './api/withheld';
import { brokenForm, readText } from './forms/form-text';
import { renderPage } from './frame';
import { asset, assets } from './look/assets';
import { manifestName, manifestResponse } from './look/manifest';
import { loadMember } from './member';
import { declaredForms, pages } from './pages';
import { signIn, enterByLink } from './pages/sign-in/enter';
import { appCodePage } from './pages/sign-in/app-code';
import { joinPage } from './pages/sign-in/join';
import { emptyServerPage, setupPage } from './pages/sign-in/setup';
import { wrongAddress } from './pages/sign-in/wrong-address';
import { myDay } from './pages/tasks/my-day';
import {
  askToSignIn,
  firstPage,
  messageChoicePage,
  sendRequestedCode,
  followShortLink,
  withNextPage,
} from './pages/sign-in/messages';
import { bidPage } from './pages/bulk-purchase/tender/bid';
import { chooseLanguage } from './texts/language';
import { Formatter } from './texts/formatter';
import { renderPageAt } from './page-at';
import { loadApproverNames } from './parts/tasks/approvers';
import { countOfTasks } from './parts/tasks/own';
import { markSheetsAsSent, readSentSheets } from './cookies/sent-sheets';
import { forgetTreasurersCode, readTreasurersCode } from './cookies/treasurers-code';
import { redirectTo } from './forms/sent-to';
import type { RenderPage } from './forms/changed-meanwhile';
import { receiveForm, type Received } from './forms/receive-form';
import { withKeptValues } from './forms/kept-values';
import { withAllSelected } from './forms/requests';
import { sectionsFor } from './components/shell/sections';
import { readDone, clearDoneCookie, buildDoneHeader } from './forms/done';
import { takesPart, type MemberVisit, type Visit } from './visit';
import { markPage } from './pages/quality-mark/public-page';
import { bidReminder, codeMessage, messageOf } from './messages';
import { noticeMessage } from './messages/notice';
import { notificationOf, testNotification } from './messages/notification';
import { adoptLanguage, switchLanguage } from './language/chosen-language';
import { renderTooLarge } from './too-large';
import { waitingPage } from './waiting';
import { readCookie, withCookie } from './cookies/cookies';

/** @public The API loads this module by its path. */
export const consoleApp: ConsoleApp = {
  respond,
  busyPage,
  tooLargePage: (request) => renderTooLarge(createVisit(request, new Date().toISOString())),
  wrongAddressPage,
  markPage,
  messageOf,
  notificationOf,
  testNotification,
  codeMessage,
  bidReminder,
  noticeMessage,
};

/** The response to a request for a page, or for a file that belongs to one. */
export async function respond(request: Request, server: Server): Promise<Response> {
  const visit = createVisit(request, server.now);
  const chosenLanguage = findLanguage(visit.address.searchParams.get('language'));
  const { name, rest } = matchRoute(visit.address.pathname);
  try {
    if (chosenLanguage) return await switchLanguage(request, server, chosenLanguage);
    return await handlers[name]({ request, server, visit }, rest);
  } catch (error) {
    // Only a temporary fault gets the waiting page. `asUnavailable` throws any other error again.
    const unavailable = asUnavailable(error);
    return waitingPage({ ...visit, form: await readForm(request), done: readDone(request) }, unavailable);
  }
}

/** The waiting page for a request that was turned away unread. An empty form stands in for the one that was sent. */
function busyPage(request: Request, fault: Error): Response {
  const form = request.method === 'POST' ? new FormData() : undefined;
  return waitingPage({ ...createVisit(request, new Date().toISOString()), form }, asUnavailable(fault));
}

async function wrongAddressPage(request: Request, publicUrl: string | undefined): Promise<Response> {
  const visit = createVisit(request, new Date().toISOString());
  // Only the form to sign in is read, for its code. Any other may be very long.
  const form = visit.address.pathname === '/enter' ? await readForm(request).catch(() => undefined) : undefined;
  return renderPage(visit, wrongAddress(visit, publicUrl, form));
}

function createVisit({ url, headers }: Request, now: string): Visit {
  const t = translatorFor(chooseLanguage(headers));
  return { address: new URL(url), t, format: new Formatter(t, 'UTC', now) };
}

interface Call {
  readonly request: Request;
  readonly server: Server;
  readonly visit: Visit;
}

/** `rest` are the segments of the path after the route's fixed beginning. */
type Handler = (call: Call, rest: readonly string[]) => Response | Promise<Response>;

const handlers: Readonly<Record<RouteName, Handler>> = {
  bid: async ({ request, server, visit }, link) => bidPage(request, visit, server, link, await readForm(request)),
  setup: async ({ request, server, visit }, [secret = '']) =>
    setupPage(visit, server.setup, { secret, headers: request.headers, form: await readForm(request) }),
  join: async ({ request, server, visit }, path) =>
    joinPage(visit, server, { path, headers: request.headers, form: await readForm(request) }),
  signIn: handleSignIn,
  file: ({ server, visit }) => asset(visit.address.pathname) ?? askToSignIn(visit, server.messages),
  myDay: ({ server, visit }) =>
    withoutWrongValues(visit, async (viewer) => renderPage(viewer, await myDay(viewer, server))),
  messageChoice: async ({ request, server: { messages }, visit }, [pageId = '']) =>
    messages ? messageChoicePage(visit, messages, pageId, await readForm(request)) : askToSignIn(visit, messages),
  shortLink: ({ server, visit }, [association = '', token = '']) =>
    followShortLink(visit, server.messages, association, token),
  association: handleAssociation,
};

function handleAssociation({ request, server, visit }: Call, [name, ...path]: readonly string[]) {
  const association = orThrow(name, 'the association in the path');
  if (server.signedIn) return respondForAssociation(request, server, visit, association, path);
  const canExist = /^[\w-]+$/.test(association);
  return canExist ? askToSignIn(visit, server.messages) : renderPage(visit, noAssociationPage(visit, association));
}

/** The page to sign in, a link with a code, and the forms that send a code or ask for one. */
async function handleSignIn({ request, server, visit }: Call, [code]: readonly string[]): Promise<Response> {
  const form = await readForm(request);
  if (code === 'app') return appCodePage(visit, server.messages, form);
  if (server.messages && form?.has('to')) return sendRequestedCode(visit, server.messages, form);
  if (form) return signIn(visit, server, withNextPage(form, request));
  if (code) return enterByLink(visit, request.headers.get('cookie'), code);
  return (await server.setup.isNeeded()) ? emptyServerPage(visit) : firstPage(visit, server.messages);
}

/** The form of each request is kept here, since the body of a request can be read only once. */
const forms = new WeakMap<Request, FormData>();

/** Undefined if no form was sent. */
async function readForm(request: Request): Promise<FormData | undefined> {
  if (request.method !== 'POST') return undefined;
  if (forms.has(request)) return forms.get(request);
  const form = await request.formData().catch(() => {
    throw brokenForm();
  });
  forms.set(request, withKeptValues(withAllSelected(form)));
  return forms.get(request);
}

/** Returns the segments after the association's id: `/abc/money/pay?for=1` gives "money" and "pay". */
const parsePagePath = (address: string): string[] => address.replace(/\?.*/, '').split('/').slice(2);

/**
 * Answers a signed-in person. A form that is carried out leads to the next page. In every other case the page is shown,
 * with the reasons if its form was refused.
 */
async function respondForAssociation(
  request: Request,
  server: Server,
  visit: Visit,
  association: string,
  path: string[],
) {
  const form = await readForm(request);
  if (form && path[0] === 'leave') {
    await server.leave();
    return forgetTreasurersCode(redirectTo('/enter'), association);
  }
  const member = await loadMember(server, visit, association);
  if (path[0] === manifestName) return manifestResponse(member);
  await adoptLanguage(request, server, member);
  if (form?.has('sentSheet')) return markSheetsAsSent(member, form);
  const findPath = (address?: string) => (address ? parsePagePath(address) : path);
  // Before a form replaces a record, `receiveForm` renders its page again without sending it, to find what others have
  // changed meanwhile. The page needs `sections`, since it leaves out the fields of features that are not in use.
  const render: RenderPage = async (viewer, address) => {
    const sections = await sectionsFor(viewer, server, Object.keys(pages));
    return renderPageAt(findPath(address), { ...viewer, sections }, request).catch(ignoreWithheld);
  };
  const formOutcome = form && (await receiveForm({ server, member, forms: declaredForms }, request, form, render));
  // A form without reasons for a refusal was carried out, and leads to the next page. A form that made a key is the
  // exception: the key's secret is shown in this answer, since a redirect would have to store it somewhere.
  const wasCarriedOut = formOutcome?.reasons.length === 0;
  const hasMadeKey = Boolean(formOutcome?.secret);
  if (wasCarriedOut && !hasMadeKey) return redirectAfterForm(member, path, formOutcome);
  // Some rows of a refused form may have been done, and one of them may have ended the person's own role.
  const viewer = formOutcome ? await loadMember(server, visit, association).catch(fallBackTo(member)) : member;
  return showPage(findPath(formOutcome?.movedTo), request, {
    ...(await withNavigation(viewer, association, request, server)),
    form: formOutcome?.form ?? form,
    refused: hasMadeKey ? undefined : formOutcome,
    secret: formOutcome?.secret,
    done: readDone(request),
    hasStyle: readCookie(request.headers, 'style') === assets.style,
    treasurersCode: readTreasurersCode(request),
    isAlone: server.isAlone,
  });
}

/** The answer to a form that was carried out. Its field `then` names the next page. */
async function redirectAfterForm(member: MemberVisit, path: string[], received: Received): Promise<Response> {
  const { form, waitingIds = [], cookie } = received;
  const approvers = await loadApproverNames(member, waitingIds);
  const answer = redirectTo(
    readText(form, 'then') || member.linkTo(...path),
    buildDoneHeader(member, form, received, approvers),
  );
  return cookie ? withCookie(answer, cookie) : answer;
}

function ignoreWithheld(error: unknown): void {
  if (!(error instanceof Withheld)) throw error;
}

/**
 * Renders the page. If the page reads a value that the viewer may not see (`Withheld`), the answer says so instead. If
 * the server can't answer now, the answer is the waiting page.
 */
async function showPage(path: string[], request: Request, visit: MemberVisit): Promise<Response> {
  try {
    return clearDoneCookie(visit, await renderPageAt(path, visit, request));
  } catch (error) {
    // Read models that disagree can make a page fail in any way.
    if (!(error instanceof Withheld))
      return waitingPage(visit, visit.answers?.areIncomplete ? new Incomplete() : asUnavailable(error));
    const title = visit.t('frame.withheld');
    return clearDoneCookie(visit, renderPage(visit, { title, body: <h1>{title}</h1>, status: 403 }));
  }
}

/**
 * Keeps the person as loaded before if the server is unavailable now, so that the form's outcome is still told.
 * `asUnavailable` throws every other error.
 */
const fallBackTo = (member: MemberVisit) => (error: unknown) => {
  asUnavailable(error);
  return member;
};

async function withNavigation(
  member: MemberVisit,
  association: string,
  request: Request,
  server: Server,
): Promise<MemberVisit> {
  if (!takesPart(member)) return member;
  const viewer = { ...member, sentSheets: readSentSheets(request, member) };
  const [sections, taskCount] = await Promise.all([
    sectionsFor(viewer, server, Object.keys(pages)),
    // If the tasks can't be counted, the page is shown without their number.
    countOfTasks(viewer).catch(() => undefined),
  ]);
  // Tasks come from nearly all read models. The page begins afresh, so that only its own queries make it incomplete.
  const freshMember = member.answers?.areIncomplete ? await loadMember(server, member, association) : member;
  return { ...viewer, ...freshMember, sections, taskCount };
}
