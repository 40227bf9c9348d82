import { orderBy } from 'es-toolkit';
import { findLanguage } from './files';

/** Parses an entry of the header, such as "fr-SN;q=0.8". Without `q`, its weight is 1. */
function parseEntry(entry: string): { readonly tag: string; readonly weight: number } {
  const tag = entry.replace(/;.*/s, '').trim();
  const weight = /;\s*q=([\d.]+)/i.exec(entry)?.[1] ?? 1;
  return { tag, weight: Number(weight) };
}

/** The tags in the header Accept-Language, such as "fr-SN", the most wanted first. */
export const tagsAskedFor = (header: string | null | undefined): string[] => {
  const accepted = (header ?? '')
    .split(',')
    .map(parseEntry)
    .filter(({ weight }) => weight > 0);
  return orderBy(accepted, ['weight'], ['desc']).map(({ tag }) => tag);
};

/** The most wanted language that has a file, or else English. */
export const languageAskedFor = (header: string | null | undefined): string =>
  tagsAskedFor(header).map(findLanguage).find(Boolean) ?? 'en';
