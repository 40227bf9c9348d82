import { findLanguage, languageAskedFor, tagsAskedFor } from '@jointly/languages';
import { readCookie } from '../cookies/cookies';

/** The language as the browser's country writes it, such as "es-MX". */
export function getLocale(headers: Headers, language: string): string {
  const tagsWithCountry = tagsAskedFor(headers.get('accept-language')).filter((tag) =>
    /^[a-z]{2,3}-[A-Z]{2}$/.test(tag),
  );
  return tagsWithCountry.find((tag) => tag.startsWith(`${language}-`)) ?? language;
}

/** The first language of the browser that has a file. */
export const languageOfBrowser = (headers: Headers): string => languageAskedFor(headers.get('accept-language'));

/** The language that the person chose, or else that of their browser. */
export const chooseLanguage = (headers: Headers): string =>
  findLanguage(readCookie(headers, 'language')) ?? languageOfBrowser(headers);
