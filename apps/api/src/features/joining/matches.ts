// Somebody who asks to join types a name and a firm, perhaps shortened or misspelt. This file finds the members and the
// people in the register who are probably meant. A coordinator then confirms or changes the match.
import { compact, isSubset, uniq, uniqBy } from 'es-toolkit';
import type { JoinDetails } from '@jointly/console-contract';
import { getOrAdd } from '@jointly/kernel';
import { isAlike, plain } from '../../core/lists/search';
import { hasSameParts, splitName } from '../parties/member-list/officers';
import type { KnownDelegate, KnownMember, Register } from '../parties/member-list/register';
import type { OpenRequest } from './request';

const mostCandidates = 50;
const mostSuggestions = 5;

/** A name is looked up by the first letters of its words, so that a request is not compared with every member. */
const listKeys = (name: string | null): string[] =>
  uniq([plain(name ?? ''), ...splitName(name)].map((word) => word.slice(0, 3)));

/** Whether one name is a part of the other, as "Damson" is of "Damson Patisserie", or differs only by a typo. */
export function mayBeSame(known: string | null, typed: string): boolean {
  const knownParts = splitName(known);
  const typedParts = splitName(typed);
  if (known === null || knownParts.length === 0 || typedParts.length === 0) return false;
  return isAlike(known, typed) || isSubset(knownParts, typedParts) || isSubset(typedParts, knownParts);
}

/**
 * Returns a function that lists the members which a request may mean. It tries four ways, and uses the first that finds
 * any: the firm's exact name, a similar name, the phone number or e-mail address, and the name of a contact person.
 */
export function createMemberFinder(register: Register): (details: JoinDetails) => KnownMember[] {
  const byKey = new Map<string, KnownMember[]>();
  for (const member of register.members) {
    const names = [member.name, ...member.delegates.map(({ name }) => name)];
    for (const key of uniq(names.flatMap(listKeys))) getOrAdd(byKey, key, () => []).push(member);
  }
  const findCandidates = (name: string) =>
    listKeys(name).flatMap((key) => byKey.get(key)?.slice(0, mostCandidates) ?? []);
  return ({ name, firm, phone, email }) => {
    const matches = [
      register.withName(firm),
      findCandidates(firm).filter((member) => mayBeSame(member.name, firm)),
      compact([phone, email]).flatMap((contact) => register.withContact(contact)),
      findCandidates(name).filter(({ delegates }) =>
        delegates.some((delegate) => hasSameParts(delegate.name ?? '', name)),
      ),
    ];
    const members = matches.map((found) => found.filter(({ membership }) => membership === 'MEMBER'));
    return uniq(members.find((found) => found.length > 0) ?? []).slice(0, mostSuggestions);
  };
}

/** The officers who may have sent the request: by their name, or because they were signed in in that browser. */
export const listSimilarOfficers = ({ details, askedBy }: OpenRequest, { officers }: Register): KnownDelegate[] =>
  officers.filter(({ id, name, isAgent }) => !isAgent && (id === askedBy || mayBeSame(name, details.name)));

/** The member's contact people with the name in the request. */
export const listNamesakes = ({ details }: OpenRequest, member: KnownMember | undefined): KnownDelegate[] =>
  uniqBy(member?.delegates ?? [], ({ id }) => id).filter(({ name }) => mayBeSame(name, details.name));
