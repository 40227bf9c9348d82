// Answers the requests of browsers: pages, files, and forms that send mutations.
import { findLanguage, translatorFor } from '@jointly/languages';
import { routeOf, type Refusal, type Server, type ConsoleApp, type RouteName } from '@jointly/console-contract';
import { downloadResponse, formats, type Format } from './download';
import { Withheld } from './api/withheld';
import { brokenForm, textIn } from './form-text';
import { renderPage, type PageContent } from './frame';
import { asset } from './look/assets';
import { memberOf } from './member';
import { pages } from './pages';
import { signInPage, signIn, enterByLink } from './pages/enter';
import { myDay } from './pages/my-day';
import { askToSignIn, messageChoicePage, codeAsked } from './pages/messages';
import { bidPage } from './pages/tender/bid';
import { languageOf, localeOf } from './texts/language';
import { Formatter } from './texts/formatter';
import { sentTo } from './sent-to';
import { mutations, type Mutation } from './api/mutations';
import { questionAboutAmount } from './pages/account/owed';
import { requestsIn } from './rows';
import { takesPart, type MemberVisit, type Visit } from './visit';
import { markPage } from './mark';
import { bidReminder, codeMessage, messageOf } from './message';

export const consoleApp: ConsoleApp = { respond, markPage, messageOf, codeMessage, bidReminder };

/** The response to a request for a page, or for a file that belongs to one. */
export async function respond(request: Request, server: Server): Promise<Response> {
  const address = new URL(request.url);
  const chosenLanguage = findLanguage(address.searchParams.get('language'));
  if (chosenLanguage) return inLanguage(address, chosenLanguage);
  const t = translatorFor(languageOf(request.headers));
  const visit = { address, t, format: new Formatter(t.locale, 'UTC', server.now) };
  const { name, rest } = routeOf(address.pathname);
  return handlers[name]({ request, server, visit }, rest);
}

interface Call {
  readonly request: Request;
  readonly server: Server;
  readonly visit: Visit;
}

/** `rest` are the segments of the path after the route's fixed beginning. */
type Handler = (call: Call, rest: readonly string[]) => Response | Promise<Response>;

const handlers: Readonly<Record<RouteName, Handler>> = {
  bid: async ({ request, server, visit }, link) => bidPage(request, visit, server, link, await formOf(request)),
  signIn: signingIn,
  file: ({ server, visit }) => asset(visit.address.pathname) ?? askToSignIn(visit, server.messages),
  myDay: async ({ server, visit }) => renderPage(visit, await myDay(visit, server)),
  messageChoice: async ({ request, server: { messages }, visit }, [pageId = '']) =>
    messages ? messageChoicePage(visit, messages, pageId, await formOf(request)) : askToSignIn(visit, messages),
  association: ({ request, server, visit }, [association, ...path]) =>
    server.signedIn
      ? pageOfAssociation(request, server, visit, association!, path)
      : askToSignIn(visit, server.messages),
};

/** The page to sign in, a link with a code, and the forms that send a code or ask for one. */
async function signingIn({ request, server, visit }: Call, [code]: readonly string[]): Promise<Response> {
  const form = await formOf(request);
  if (server.messages && form?.has('to')) return codeAsked(visit, server.messages, form);
  if (form) return signIn(visit, server, form);
  return code ? enterByLink(visit, request.headers.get('cookie'), code) : renderPage(visit, signInPage(visit));
}

/** Undefined if no form was sent. */
async function formOf(request: Request): Promise<FormData | undefined> {
  if (request.method !== 'POST') return undefined;
  return request.formData().catch(() => {
    throw brokenForm();
  });
}

async function pageOfAssociation(request: Request, server: Server, visit: Visit, association: string, path: string[]) {
  const form = await formOf(request);
  if (form && path[0] === 'leave') {
    server.leave();
    return sentTo('/enter');
  }
  const member = await memberOf(server, visit, association);
  // The field `do` names the mutation, and `then` the next page. A form can also be sent with the button `ask`, which
  // only asks for a price. Then no mutation is sent.
  const mutation = form?.has('ask') ? undefined : mutationsFor(member).find((one) => one === form?.get('do'));
  const reasons = form && mutation ? await sendForm(server, member, form, mutation) : undefined;
  if (form && reasons?.length === 0) return sentTo(textIn(form, 'then') || member.linkTo(...path));
  const refused = reasons && { form: form!, reasons };
  return pageAt(path, { ...member, form, refused }, request).catch((error: unknown) => {
    if (!(error instanceof Withheld)) throw error;
    const title = member.t('frame.withheld');
    return renderPage({ ...member, refused }, { title, body: <h1>{title}</h1>, status: 403 });
  });
}

/** @throws Withheld */
async function pageAt(path: string[], member: MemberVisit, request: Request): Promise<Response> {
  const [name = 'home', ...rest] = path;
  const page = takesPart(member) && Object.hasOwn(pages, name) ? pages[name] : undefined;
  const content = await page?.(member, ...rest);
  const format = member.address.searchParams.get('download');
  if (content?.table && format && Object.hasOwn(formats, format))
    return downloadResponse(content.table, format as Format, localeOf(request.headers, member.t.language));
  return renderPage(member, { ...(content ?? nothingFor(member)), ...(member.refused && { status: 422 }) });
}

/** People without a role can still sign out. */
const mutationsFor = (member: MemberVisit): readonly Mutation[] =>
  takesPart(member) ? mutations : ['signOutEverywhere'];

function nothingFor(member: MemberVisit): PageContent {
  const { t } = member;
  const [title, status] = takesPart(member) ? [t('frame.notFound'), 404] : [t('frame.noRole'), 403];
  return { title, body: <h1>{title}</h1>, status };
}

/**
 * Sends a form to the API, or the rows that were chosen in it. Resolves to all refusals; empty if everything was done.
 * A next page with parameters also gets the numbers of members that a list added and changed.
 */
async function sendForm(
  server: Server,
  member: MemberVisit,
  form: FormData,
  mutation: Mutation,
): Promise<readonly Refusal[]> {
  const { format } = member;
  const refusal = changedQuantity(form, format) ?? questionAboutAmount(form, format);
  if (refusal) return [refusal];
  const reasons: Refusal[] = [];
  for (const one of requestsIn(form)) {
    // A row can have a mutation of its own, which stands before that of the form.
    const ownMutation = mutationsFor(member).find((known) => known === one.get('do')) ?? mutation;
    const { refused, listed } = await server.act(ownMutation, one, format.reading);
    const then = form.get('then');
    if (listed && typeof then === 'string' && then.includes('?'))
      form.set('then', `${then}&${new URLSearchParams(listed as never)}`);
    reasons.push(...refused.map((reason) => ({ ...reason, about: one === form ? undefined : rowOf(one, reason) })));
  }
  return reasons;
}

/**
 * A button can name a quantity, which is in "said.quantity.value". If the field contains another quantity by then, or
 * an unclear one, the form is refused.
 */
function changedQuantity(form: FormData, format: Formatter): Refusal | undefined {
  for (const name of form.keys()) {
    const [, field] = /^said\.(.*)$/.exec(name) ?? [];
    if (field === undefined) continue;
    const asked = { unit: textIn(form, field.replace(/\w+$/, 'unit')) };
    const [fieldQuantity, buttonQuantity] = [field, name].map((one) => format.read(textIn(form, one), asked));
    if (typeof fieldQuantity === 'object') return fieldQuantity;
    // The page has its own text for this code.
    if (fieldQuantity !== buttonQuantity) return { code: 'CHANGED_SINCE', message: '' };
  }
  return undefined;
}

/** What a refused row is about: the field `about` if there is one, the bank's text, or the row's name. */
function rowOf(form: FormData, { path }: Refusal): string | undefined {
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about = form.get('about') ?? form.get(`${row}.reference`) ?? form.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}

const year = 31_536_000;

function inLanguage(address: URL, language: string): Response {
  address.searchParams.delete('language');
  const cookie = `language=${language}; Path=/; Max-Age=${year}; SameSite=Lax`;
  // A path that begins with two slashes would lead to another site.
  return sentTo(`${address.pathname.replace(/^\/+/, '/')}${address.search}`, { 'set-cookie': cookie });
}
