// The language in which a person reads the pages. Their messages are written in the same language.
import { randomUUID } from 'node:crypto';
import type { Server } from '@jointly/console-contract';
import { languageName, languageTags, translatorFor } from '@jointly/languages';
import { unavailableBy } from '../api/unavailable';
import { redirectTo } from '../forms/sent-to';
import { Formatter } from '../texts/formatter';
import type { MemberVisit } from '../visit';
import { readerFor } from '../forms/reader';
import { readCookie, withCookie } from '../cookies/cookies';

const secondsPerYear = 31_536_000;

/** Returns each language's own name by its tag, such as "Français" for `fr`. */
export const languageNames = (): Record<string, string> =>
  Object.fromEntries(languageTags().map((tag) => [tag, languageName(tag)]));

/**
 * Returns the field `language` for the mutation `chooseMessages`: "es-MX" gives `{ language: 'es' }`. The mutation
 * takes only codes of two letters, so a tag with a longer code gives `{}`.
 */
export function languageOfMessages(tag: string) {
  const hasTwoLetterCode = /^..\b/.test(tag);
  return hasTwoLetterCode ? { language: tag.slice(0, 2) } : {};
}

type StoppedChannels = { readonly myMessages: { readonly stopped: readonly string[] } | null } | null;

/** Makes this the language of the messages to the person who is signed in. Their other choices stay. */
async function recordLanguage(server: Server, language: string): Promise<void> {
  const form = new FormData();
  const fields = { idempotencyKey: randomUUID(), ...languageOfMessages(language) };
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  const { data, errors } = await server.ask('{ myMessages { stopped } }');
  // `chooseMessages` replaces the list of stopped channels. So the present list has to be known, and is sent again.
  const temporaryFault = unavailableBy(errors);
  if (temporaryFault) throw temporaryFault;
  const stoppedChannels = (data as StoppedChannels)?.myMessages?.stopped ?? [];
  for (const channel of stoppedChannels) form.append('stopped', channel);
  const format = new Formatter(translatorFor(language), 'UTC', server.now);
  await server.act('chooseMessages', form, readerFor(format));
}

/** The answer to a link or a button that chooses a language: the same page in that language. */
export async function switchLanguage(request: Request, server: Server, language: string): Promise<Response> {
  if (request.method === 'POST' && server.signedIn) await recordLanguage(server, language);
  const address = new URL(request.url);
  address.searchParams.delete('language');
  // A path that begins with two slashes would lead to another site.
  const page = redirectTo(`${address.pathname.replace(/^\/+/, '/')}${address.search}`);
  return withCookie(page, `language=${language}; Path=/; Max-Age=${secondsPerYear}; SameSite=Lax`);
}

/** Records the language of this page as the language of the person's messages, if the two differ. */
export async function adoptLanguage({ headers }: Request, server: Server, { t, who }: MemberVisit): Promise<void> {
  // English is also the fallback for languages without a translation. So it counts only if the person chose it.
  const hasChosenLanguage = readCookie(headers, 'language') !== undefined;
  const isWanted = t.language !== 'en' || hasChosenLanguage;
  const isRecorded = who.myMessages?.language === languageOfMessages(t.language).language;
  // A failure is ignored, because the page has to be shown even while nothing can be recorded.
  if (isWanted && !isRecorded) await recordLanguage(server, t.language).catch(() => undefined);
}
