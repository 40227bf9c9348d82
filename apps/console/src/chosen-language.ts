// The language that a person chooses in the pages. It is also that of their messages.
import { randomUUID } from 'node:crypto';
import type { Server } from '@jointly/console-contract';
import { languageTags, translatorFor } from '@jointly/languages';
import { unavailableBy } from './api/unavailable';
import { sentTo } from './sent-to';
import { Formatter } from './texts/formatter';
import type { Visit } from './visit';
import { readerFor } from './forms/reader';

const year = 31_536_000;

const cookie = (name: string, value: string, seconds: number) =>
  `${name}=${value}; Path=/; Max-Age=${seconds}; SameSite=Lax`;

/** The names of the languages in themselves, by their tags. */
export const languageNames = (): Record<string, string> =>
  Object.fromEntries(languageTags().map((tag) => [tag, translatorFor(tag).languageName]));

/** The field `language` of `chooseMessages`. It takes only a code of two letters, so other tags give no field. */
export const languageOfMessages = (tag: string) => (/^..\b/.test(tag) ? { language: tag.slice(0, 2) } : {});

/** The same page in another language. */
function redirectInLanguage(address: URL, language: string): Response {
  address.searchParams.delete('language');
  // A path that begins with two slashes would lead to another site.
  const page = sentTo(`${address.pathname.replace(/^\/+/, '/')}${address.search}`);
  page.headers.append('set-cookie', cookie('language', language, year));
  return page;
}

type Stopped = { readonly myMessages: { readonly stopped: readonly string[] } | null } | null;

/** Makes this the language of the messages to the person who is signed in. Their other choices stay. */
async function recordLanguage(server: Server, language: string): Promise<void> {
  const form = new FormData();
  for (const [name, value] of Object.entries({ idempotencyKey: randomUUID(), ...languageOfMessages(language) }))
    form.set(name, value);
  const { data, errors } = await server.ask('{ myMessages { stopped } }');
  // `chooseMessages` replaces the list of stopped channels. So the present list has to be known, and is sent again.
  const unavailable = unavailableBy(errors);
  if (unavailable) throw unavailable;
  for (const one of (data as Stopped)?.myMessages?.stopped ?? []) form.append('stopped', one);
  await server.act('chooseMessages', form, readerFor(new Formatter(translatorFor(language), 'UTC', server.now)));
}

/** The answer to a link or a button that chooses a language. A link can record nothing, so a cookie notes the choice. */
export async function choosingLanguage(request: Request, server: Server, language: string): Promise<Response> {
  const isRecorded = request.method === 'POST' && server.signedIn;
  if (isRecorded) await recordLanguage(server, language);
  const page = redirectInLanguage(new URL(request.url), language);
  page.headers.append('set-cookie', cookie('chose', '1', isRecorded ? 0 : year));
  return page;
}

/** Records a language that was chosen by a link, such as before signing in, with the person's next form. */
export async function notingLanguage(request: Request, server: Server, visit: Visit, page: () => Promise<Response>) {
  if (request.method !== 'POST' || !/(?:^|;\s*)chose=1/.test(request.headers.get('cookie') ?? '')) return page();
  await recordLanguage(server, visit.t.language);
  const response = await page();
  response.headers.append('set-cookie', cookie('chose', '', 0));
  return response;
}
