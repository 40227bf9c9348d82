import type { MemberVisit } from '../visit';

/** Says since when the association is closed, and from when it may be erased. It is empty while the association is open. */
export function describeClosing({ t, format, who }: MemberVisit): string[] {
  const closing = who.association?.closing;
  if (!closing) return [];
  const closed = t('leaving.closed', { day: format.dayAndYear(closing.at) });
  return closing.erasableAt
    ? [closed, t('leaving.erasable', { day: format.dayAndYear(closing.erasableAt) })]
    : [closed];
}
