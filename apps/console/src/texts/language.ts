import { findLanguage } from '@jointly/languages';

/** The tags that the browser asks for, such as "fr-SN", in its order. */
const tagsIn = (headers: Headers): string[] =>
  (headers.get('accept-language') ?? '').split(',').map((one) => one.split(';')[0]!.trim());

/** The language as the browser's country writes it, such as "es-MX". */
export const localeOf = (headers: Headers, language: string): string =>
  tagsIn(headers).find((tag) => /^[a-z]{2,3}-[A-Z]{2}$/.test(tag) && tag.startsWith(`${language}-`)) ?? language;

/** The first language of the browser that has a file. */
export const languageOfBrowser = (headers: Headers): string => tagsIn(headers).map(findLanguage).find(Boolean) ?? 'en';

/** The language that the person chose, or else that of their browser. */
export const languageOf = (headers: Headers): string =>
  findLanguage(/\blanguage=([\w-]+)/.exec(headers.get('cookie') ?? '')?.[1]) ?? languageOfBrowser(headers);
