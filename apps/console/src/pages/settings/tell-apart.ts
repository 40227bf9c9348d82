import { compact } from 'es-toolkit';
import { joinWithCommas } from '../../texts/join';
import type { Translate } from '@jointly/languages';

interface Represented {
  readonly name: string | null;
  readonly memberNumber: string | null;
}

/**
 * What tells a person apart from others with the same name: the members that they speak for, and the member number or,
 * without one, the end of the telephone number.
 */
export function tellApart(
  t: Translate,
  person: { readonly name: string | null; readonly phone?: string | null } | null,
  represented: readonly (Represented | null)[],
): string {
  const names = represented.map((member) => member?.name).filter((name) => name !== person?.name);
  const numbers = compact(represented.map((member) => member?.memberNumber)).map((number) =>
    t('people.members.memberNumber', { number }),
  );
  const phone = numbers.length === 0 && person?.phone && `…${person.phone.slice(-3)}`;
  return joinWithCommas(...names, ...numbers, phone);
}
