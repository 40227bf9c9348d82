import { compact } from 'es-toolkit';
import { joinWithCommas } from '../../texts/join';
import type { Translate } from '@jointly/languages';

interface RepresentedMember {
  readonly name: string | null;
  readonly memberNumber: string | null;
}

/**
 * Returns a text that tells a person apart from others with the same name. The text has the names and numbers of the
 * members that the person acts for. If no member has a number, the text ends with the last digits of the person's
 * telephone number.
 */
export function tellApart(
  t: Translate,
  person: { readonly name: string | null; readonly phone?: string | null } | null,
  representedMembers: readonly (RepresentedMember | null)[],
): string {
  const names = representedMembers.map((member) => member?.name).filter((name) => name !== person?.name);
  const numbers = compact(representedMembers.map((member) => member?.memberNumber)).map((number) =>
    t('people.members.memberNumber', { number }),
  );
  const phoneEnding = numbers.length === 0 && person?.phone && `…${person.phone.slice(-3)}`;
  return joinWithCommas(...names, ...numbers, phoneEnding);
}
