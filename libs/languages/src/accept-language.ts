import { orderBy } from 'es-toolkit';
import { findLanguage } from './files';

/** The tags in the header Accept-Language, such as "fr-SN", the most wanted first. */
export const tagsAskedFor = (header: string | null | undefined): string[] => {
  const accepted = (header ?? '')
    .split(',')
    .map((one) => ({ tag: one.split(';')[0]!.trim(), weight: Number(/;\s*q=([\d.]+)/i.exec(one)?.[1] ?? 1) }))
    .filter(({ weight }) => weight > 0);
  return orderBy(accepted, ['weight'], ['desc']).map(({ tag }) => tag);
};

/** The most wanted language that has a file, or else English. */
export const languageAskedFor = (header: string | null | undefined): string =>
  tagsAskedFor(header).map(findLanguage).find(Boolean) ?? 'en';
