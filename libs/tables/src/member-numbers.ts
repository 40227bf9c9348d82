// Finds members by their numbers, however a list or a person writes them.
import { groupBy, intersection, union } from 'es-toolkit';
import { withPlainDigits } from './cell';
import { wordsOf } from './headings';

const splitParts = (number: string): string => (wordsOf(withPlainDigits(number)).match(/\d+|\p{L}+/gu) ?? []).join(' ');

/** The same for all spellings of a number: "KC-007" and "kc7" are "kc 7". "1-23" and "12-3" stay apart. */
export const memberNumberKey = (number: string): string =>
  splitParts(number.replace(/^(\d+)\.0$/, '$1')).replace(/\b0+(?=\d)/g, '');

/** Whether Jointly may have given the number, as it does to members without one. */
export const looksGenerated = (number: string): boolean => /^M-[1-9]\d{0,6}$/.test(number);

const indexBy = <Item>(items: readonly Item[], keyOf: (item: Item) => string) =>
  new Map(Object.entries(groupBy(items, keyOf)));

/** Words that only announce a number, as in "Member no. 107". */
const label = /^(?:(?:member|membre|adherent|socio|miembro|mitglied|lid|number|numero|no|nr) )+/;

/**
 * Returns the function that lists the members whose number is the whole text. Several are no answer.
 * "7" also finds "KC-007" if all of the group's own numbers have a prefix. It never finds "M-7", since the group may
 * know another member as 7.
 */
export function memberNumberFinder<Member extends { readonly memberNumber?: string | null | undefined }>(
  members: readonly Member[],
) {
  const numbered = members.filter(({ memberNumber }) => memberNumber);
  const keyOf = ({ memberNumber }: Member) => memberNumberKey(memberNumber ?? '');
  const byKey = indexBy(numbered, keyOf);
  const withOwnNumber = numbered.filter(({ memberNumber }) => !looksGenerated(memberNumber ?? ''));
  const allHavePrefix = withOwnNumber.every((member) => /^\D/.test(keyOf(member)));
  const byDigits = indexBy(allHavePrefix ? withOwnNumber : [], (member) => keyOf(member).replace(/^\D+/, ''));
  return (text: string): readonly Member[] => {
    const key = memberNumberKey(text.replace(/n ?[°º]|№/i, 'no '));
    const bareKey = key.replace(label, '');
    if (!bareKey) return [];
    return byKey.get(key) ?? byKey.get(bareKey) ?? byDigits.get(bareKey) ?? [];
  };
}

/**
 * Returns the function that lists the parties with a name, a member number or both, as in "107 Ivy Pottery" and
 * "Ivy Pottery (107)". Case, accents and marks are ignored.
 */
export function nameFinder<Party extends { readonly name: string | null; readonly memberNumber?: string | null }>(
  parties: readonly Party[],
) {
  const byName = indexBy(parties, ({ name }) => wordsOf(name ?? ''));
  byName.delete('');
  const findByName = (text: string) => byName.get(wordsOf(text)) ?? [];
  const findByNumber = memberNumberFinder(parties);
  return (text: string): readonly Party[] => {
    const found = union(findByName(text), findByNumber(text));
    if (found.length > 0 || text.length > 250) return found;
    const splits = [/^(?<name>.+)\((?<number>.+)\)$/, /^(?<number>\S+) (?<name>.+)$/, /^(?<name>.+) (?<number>\S+)$/];
    const matches = splits.map((split) => {
      const { name = '', number = '' } = split.exec(text)?.groups ?? {};
      return intersection(findByName(name), findByNumber(number));
    });
    return matches.find(({ length }) => length > 0) ?? [];
  };
}

/**
 * Returns the function that joins a row's name and member number for `nameFinder`, which finds nobody if they disagree.
 * Beside a name, an unknown number counts only if the member of that name has another one from the association.
 */
export function nameJoiner(parties: Parameters<typeof nameFinder>[0]) {
  const find = nameFinder(parties);
  const hasOwnNumber = (name: string) =>
    find(name).some(({ memberNumber }) => memberNumber && !looksGenerated(memberNumber));
  return (name: string, number: string): string => {
    if (!name || name === number) return number;
    return find(number).length > 0 || (/\d/.test(number) && hasOwnNumber(name)) ? `${name} (${number})` : name;
  };
}
