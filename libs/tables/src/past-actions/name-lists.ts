// Reads cells that name several members, such as "Alder, Birch and Cedar" or "All but Cedar".
import { memoize, range } from 'es-toolkit';
import { wordsOf } from '../headings';
import { nameFinder } from '../member-numbers';
import type { PastActionsKnown } from './meanings';
import { means } from './words';

/** The comma in "Alder 60,50" belongs to the share. */
const separator = /(,(?!(?<=\p{L}[ (:=]+[\d.]+,)\d)|[;/&+|]| (?:and|et|y|und|en|e) )/u;
/** A member's name can contain separators, as "Smith, Jones & Sons" does. It spans at most this many pieces. */
const mostPieces = 7;

/** A longer cell is taken as one name, which keeps the work small. */
const longestList = 10_000;

const toFirstWord = (name: string | null) => wordsOf(name ?? '').split(' ')[0];

class NameLists {
  private readonly firstWords;
  readonly isMember;
  readonly isOneMember;
  /** Lists the names in a text, whether they are members or not. */
  readonly split = memoize((text: string): string[] =>
    this.joinPieces(this.cutAtSeparators(text)).flatMap((name) => {
      if (!this.beginsLikeMember(name)) return name;
      const byBlanks = this.joinPieces(name.split(/( )/));
      // "Ivy 215" is one name with a number, even if another member has that number.
      return byBlanks.every(this.isMember) && !/\d/.test(name) ? byBlanks : name;
    }),
  );

  constructor({ members }: PastActionsKnown) {
    const findMembers = nameFinder(members);
    this.firstWords = new Set(members.flatMap(({ name }) => toFirstWord(name) || []));
    this.isMember = memoize((name: string) => findMembers(name).length > 0);
    this.isOneMember = (name: string) => findMembers(name).length === 1;
  }

  /** Lists who is excepted in a text such as "All" or "All but Cedar". Undefined for any other text. */
  findExceptions(text: string): string[] | undefined {
    if (text.length > 250 || this.isMember(text)) return undefined;
    if (means(text, 'everyone')) return [];
    const words = text.replace(/^(\p{L}\p{Ll}+)(\p{Lu})/u, '$1 $2').split(' ');
    const index = words.findIndex((word) => means(word, 'except'));
    const isException = index > 0 && means(words.slice(0, index).join(' '), 'everyone');
    return isException ? this.split(words.slice(index + 1).join(' ')) : undefined;
  }

  /** A first name is enough. A bare figure may be a member's number, but is no sign of a column of names. */
  namesMembers = (text: string): boolean =>
    /\p{L}/u.test(text) &&
    (this.split(text).some((name) => this.isMember(name) || this.firstWords.has(wordsOf(name))) ||
      this.findExceptions(text) !== undefined);

  private cutAtSeparators(text: string): string[] {
    if (text.length > longestList) return [text.slice(0, 250)];
    const isNameWithNumber = text.endsWith(')') && this.isOneMember(text);
    return isNameWithNumber ? [text] : text.split(separator);
  }

  private beginsLikeMember(text = ''): boolean {
    return this.firstWords.has(toFirstWord(text) ?? '');
  }

  /** Joins the longest runs of pieces that name a member. Every second piece is a separator. */
  private joinPieces(pieces: readonly string[]): string[] {
    const names: string[] = [];
    let start = 0;
    while (start < pieces.length) {
      const run = pieces.slice(start, start + (this.beginsLikeMember(pieces[start]) ? mostPieces : 1));
      const join = (count: number) => run.slice(0, count).join('').trim();
      const count = range(run.length, 1, -2).find((length) => this.isMember(join(length))) ?? 1;
      if (/[\p{L}\p{N}]/u.test(join(count))) names.push(join(count));
      start += count + 1;
    }
    return names;
  }
}

const listsByKnown = new WeakMap<PastActionsKnown, NameLists>();

/** Indexing the members is slow, so one reading of a list does it once. */
export function getNameLists(known: PastActionsKnown): NameLists {
  const lists = listsByKnown.get(known) ?? new NameLists(known);
  listsByKnown.set(known, lists);
  return lists;
}
