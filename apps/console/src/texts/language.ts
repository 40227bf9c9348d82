import { findLanguage, languageAskedFor, tagsAskedFor } from '@jointly/languages';
import { readCookie } from '../cookies/cookies';

/** Adds the country that the browser asks for to a language: "es" becomes "es-MX". Without one, it stays "es". */
export function getLocale(headers: Headers, language: string): string {
  const tagsWithCountry = tagsAskedFor(headers.get('accept-language')).filter((tag) =>
    /^[a-z]{2,3}-[A-Z]{2}$/.test(tag),
  );
  return tagsWithCountry.find((tag) => tag.startsWith(`${language}-`)) ?? language;
}

/** The first of the browser's preferred languages that Jointly is translated into. */
export const languageOfBrowser = (headers: Headers): string => languageAskedFor(headers.get('accept-language'));

/** The language that the person chose, or else the language of their browser. */
export const chooseLanguage = (headers: Headers): string =>
  findLanguage(readCookie(headers, 'language')) ?? languageOfBrowser(headers);
