// Finds the members, suppliers and kinds that a list names. Only an equal name counts. Any other is asked about.
// `report.require` returns the answer or the proposed one. Without either, it throws `Unanswered`, and the row waits.
// The list is read again with all answers so far.
import { compact, memoize, orderBy } from 'es-toolkit';
import { wordsOf } from '../headings';
import { Unanswered, unlessUnanswered, type Report } from '../list/report';
import { nameFinder } from '../member-numbers';
import type { Head, KnownParty, PastActionsKnown } from './meanings';
import { toSubject } from './subjects';

const mostOptions = 50;
/** Further names are asked about once these are answered. */
const mostOpenQuestions = 50;

/** The space in front lets the first letter count as a pair. */
const toLetters = (text: string): string => ` ${wordsOf(text).replaceAll(' ', '')}`;

/** An answer has room for 30 characters, so the end of the id stands for a party. */
const toAnswer = ({ id }: KnownParty): string => id.slice(-16);

/** Returns the function that gives the share of a text's pairs of letters that other letters have too. */
function likenessTo(text: string) {
  const pairs = [...toLetters(text).matchAll(/(?=(..))/gu)].map(([, pair = '']) => pair);
  return (letters: string): number =>
    pairs.filter((pair) => letters.includes(pair)).length / Math.max(1, Math.min(pairs.length, letters.length - 1));
}

export const rateLikeness = (left: string, right: string): number => likenessTo(left)(toLetters(right));

const sortWords = (text: string): string => wordsOf(text).split(' ').sort().join(' ');

/** Returns the function that orders the parties by their likeness to a name. */
function likenessRanker(parties: readonly KnownParty[]) {
  const spelled = parties.flatMap((party) => (party.name ? { party, letters: toLetters(party.name) } : []));
  return (text: string, leastLikeness = 0): KnownParty[] => {
    const rate = likenessTo(text);
    const rated = spelled.map(({ party, letters }) => ({ party, id: party.id, likeness: rate(letters) }));
    const alike = rated.filter(({ likeness }) => likeness >= leastLikeness);
    return orderBy(alike, ['likeness', 'id'], ['desc', 'asc'])
      .slice(0, mostOptions)
      .map(({ party }) => party);
  };
}

interface NameQuestion {
  readonly code: string;
  readonly values: Readonly<Record<string, string>>;
  readonly listCandidates: () => readonly KnownParty[];
  readonly proposed?: KnownParty | undefined;
}

/** Asks which party is meant. Returns it, or one of the further options. @throws Unanswered */
function askForParty<Option extends string>(report: Report, question: NameQuestion, furtherOptions: readonly Option[]) {
  const { code, values, listCandidates, proposed } = question;
  const openQuestions = report.questions.filter(({ answer }) => !answer);
  const isOpen = openQuestions.some((open) => open.code === code);
  if (isOpen || (openQuestions.length >= mostOpenQuestions && !report.given(code)))
    throw new Unanswered({ code, values });
  const candidates = listCandidates();
  const labels = candidates.map((party) => {
    const label = compact([party.name, party.memberNumber, party.village]).join(' · ');
    return [`label.${toAnswer(party)}`, label] as const;
  });
  const options = [...candidates.map(toAnswer), ...furtherOptions];
  const answer = report.require(
    code,
    options,
    { ...values, ...Object.fromEntries(labels) },
    proposed && toAnswer(proposed),
  );
  return candidates.find((party) => toAnswer(party) === answer) ?? (answer as Option);
}

/**
 * Returns the function that reads a member's name, in a cell or in the heading of a column. The person may answer that
 * it is an outsider who took part, that its figures are to be ignored, or that they are one of the `fields`.
 */
export function memberReader<Field extends string = never>(
  { members, isPreview }: PastActionsKnown,
  report: Report,
  fields: readonly Field[] = [],
) {
  const findMembers = memoize(nameFinder(members));
  const rank = memoize(likenessRanker(members));
  const findInAnyOrder = nameFinder(members.map(({ id, name }) => ({ id, name: name && sortWords(name) })));
  return (text: string, column = ''): { readonly memberId: string | undefined } | Field | 'IGNORE' => {
    const namesakes = findMembers(text);
    if (namesakes.length === 1) return { memberId: namesakes[0]?.id };
    const code = column ? `MEMBER_COLUMN:${column} ${toSubject(text)}`.trim() : `MEMBER:${toSubject(text)}`;
    const listCandidates = () => (namesakes.length > 0 ? namesakes : rank(text));
    const values = { text: text.slice(0, 80), letters: column };
    // "Kebede Abebe" can be another person than "Abebe Kebede", so another order is proposed only after a comma.
    const [likely, namesake] = isPreview && text.includes(',') ? findInAnyOrder(sortWords(text)) : [];
    const proposed = namesake ? undefined : likely;
    const answer = askForParty<Field | 'OUTSIDER' | 'IGNORE'>(report, { code, values, listCandidates, proposed }, [
      ...fields,
      'OUTSIDER',
      'IGNORE',
    ]);
    if (typeof answer !== 'string') return { memberId: answer.id };
    return answer === 'OUTSIDER' ? { memberId: undefined } : answer;
  };
}

/** Reads several names, and asks about the unknown ones among the first 20 at once. @throws Unanswered */
export function readAllNames<Result>(names: readonly string[], read: (name: string) => Result): Result[] {
  for (const name of names.slice(0, 20)) unlessUnanswered(() => read(name));
  return names.map((name) => read(name));
}

/** A supplier or buyer who is not registered is just a name. It is asked about if it is this like a registered one. */
const doubtfulLikeness = 0.7;

export function partyReader({ members, suppliers }: PastActionsKnown, report: Report) {
  const findSuppliers = nameFinder(suppliers);
  const findMembers = nameFinder(members);
  const rank = likenessRanker([...suppliers, ...members]);
  const listCandidates = memoize((text: string) => rank(text, doubtfulLikeness));
  const identify = (party: KnownParty) =>
    suppliers.includes(party) ? { supplierId: party.id } : { partyMemberId: party.id };
  return memoize((text: string): Pick<Head, 'supplierId' | 'partyMemberId'> => {
    const [party, namesake] = [...findSuppliers(text), ...findMembers(text)];
    if (party && !namesake) return identify(party);
    if (listCandidates(text).length === 0) return {};
    const question = { code: `PARTY:${toSubject(text)}`, values: { text }, listCandidates: () => listCandidates(text) };
    const answer = askForParty(report, question, ['UNREGISTERED']);
    return answer === 'UNREGISTERED' ? {} : identify(answer);
  });
}
