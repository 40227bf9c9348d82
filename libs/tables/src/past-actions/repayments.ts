// Finds the rows that are no joint actions: repayments between members, income and deleted rows.
// A "mark" says so outright, such as the category "Reimbursement". A "hint" only suggests it, such as a title. A
// "transfer" is a row in which one member paid the whole amount for one other. `sharedBy` names a row's participants.
// `means` compares a whole text with a word in all languages, and `mentions` looks for the word in it. The word
// `outlay` stands for "paid", and `appData` for an app's own headings, such as "Is reimbursement".
import { difference, once } from 'es-toolkit';
import { writtenFigure } from '../figure';
import { wordsOf } from '../headings';
import { hasMinus, isZero } from './figures';
import type { Line, PastActionsKnown, Table } from './meanings';
import { getNameLists } from './name-lists';
import { toSubject } from './subjects';
import { isTick, saysNo } from './ticks';
import { getPatterns, means, mentions } from './words';

/** Cospend and MoneyBuster give repayments the category -11. A spreadsheet may rewrite that as -11.0 or (11). */
const repaymentCategory = /^(?=.*[-‐-―−(])\W*11(?:[.,]0+)?\W*$/;

/** Such a row says what its member still owes the payer. It is imported, although it is no joint action. */
export const isOpenDebt = (line: Line): boolean => line.table.has('payer') && means(line.text('kind'), 'openDebt');

interface Clue {
  readonly text: string;
  /** Whether the list marks the row so. A title only gives a hint. */
  readonly isMark: boolean;
}

/** Returns the function that finds a category such as "Payment", or a yes below a heading such as "Deleted". */
function markFinder(table: Table) {
  const findColumns = (test: (heading: string) => boolean) =>
    [...table.heading.cells.keys()].filter((index) => test(table.headingOf(index)));
  // "Payment type" says how a purchase was paid, and "Settled" that it was repaid.
  const categories = findColumns((heading) => mentions(heading, 'category') && !mentions(heading, 'payment'));
  const flags = findColumns(
    (heading) => means(heading, 'deleted') || (means(heading, 'appData') && mentions(heading, 'repayment')),
  );
  return (line: Line, isTransfer: boolean): Clue | undefined => {
    const flag = flags.find((index) => isTick(line.text(index)) || /^\W*1(?:[.,]0+)?$/.test(line.text(index)));
    if (flag !== undefined) return { text: table.headingOf(flag), isMark: true };
    if (means(line.text('title'), 'deleted')) return { text: line.text('title'), isMark: true };
    for (const text of categories.map((index) => line.text(index))) {
      // The person has already said which kind of action this category is.
      if (table.report.given(`KIND_OF:${toSubject(text)}`)) continue;
      if (repaymentCategory.test(text)) return { text: 'categoryid -11', isMark: true };
      if (means(text, 'repayment')) return { text, isMark: true };
      // "Transfer" can also be a taxi, or the way in which a purchase was paid.
      if (means(text, 'payment') || mentions(text, 'repayment')) return { text, isMark: isTransfer };
      if (means(text, 'income') && text !== line.text('kind')) return { text, isMark: false };
    }
    return undefined;
  };
}

/** A title hints at a repayment by a word such as "Settling", or by both names, as in "Birch D. paid Alder B.". */
function findHint(title: string, names: readonly string[], mayBeTransfer: boolean): Clue | undefined {
  const words = wordsOf(title);
  const named = new Set(names.map((name) => wordsOf(name).split(' ')[0]));
  const namesBoth = named.size === 2 && [...named].every((name) => name && words.split(' ').includes(name));
  const find = (word: 'payment' | 'repayment' | 'outlay') => getPatterns(word).part.exec(words)?.[0];
  const text = find('repayment') ?? (mayBeTransfer && (find('payment') ?? find('outlay') ?? (namesBoth && title)));
  return text ? { text, isMark: false } : undefined;
}

/** Whether one member's balance rises by the whole amount, and another's falls by it. */
function movesWholeAmount(line: Line, filled: readonly number[]): boolean {
  const valueAt = (at: number | 'amount') => writtenFigure(line.text(at))?.values[0].value;
  const hasDebt = filled.some((index) => hasMinus(line.text(index)));
  return filled.length === 2 && hasDebt && filled.every((index) => valueAt(index) === valueAt('amount'));
}

/** Whether a row is for one participant who is not its one payer. "All" and "All but Cedar" stand for several. */
function isOneOther([name, secondName]: readonly string[], payer: string, known: PastActionsKnown): boolean {
  if (name === undefined || secondName !== undefined) return false;
  const names = getNameLists(known);
  const namesSeveral = names.findExceptions(name) ?? names.findExceptions(payer);
  return !namesSeveral && wordsOf(name) !== wordsOf(payer);
}

/** In any language, a category that only transfers have may be that of repayments. */
function ownCategoryFinder(table: Table, isTransfer: (line: Line) => boolean) {
  const unread = difference([...table.heading.cells.keys()], Object.values(table.columns).flat());
  const listWords = (line: Line) => unread.map((index) => line.text(index)).filter((text) => /\p{L}/u.test(text));
  const getUsualWords = once(() => new Set(table.lines.filter((line) => !isTransfer(line)).flatMap(listWords)));
  return (line: Line): Clue | undefined => {
    const text = isTransfer(line) && listWords(line).find((word) => !getUsualWords().has(word));
    return text ? { text, isMark: false } : undefined;
  };
}

/**
 * Returns the function that skips such a row. The person can overrule a mark, and is asked about a hint.
 * @param isFromApp whether the list has an app's layout. Only then is a row skipped for a program that sent no answer.
 */
export function repaymentSkipper(
  table: Table,
  known: PastActionsKnown,
  memberColumns: readonly number[],
  isFromApp: boolean,
) {
  const findMark = markFinder(table);
  const names = getNameLists(known);
  const listFilled = (line: Line) =>
    memberColumns.filter((index) => !isZero(line.text(index)) && !saysNo(line.text(index)));
  const findOwnCategory = ownCategoryFinder(table, (line) => movesWholeAmount(line, listFilled(line)));
  return (line: Line): void => {
    const filled = listFilled(line);
    const involved = [...filled.map((index) => table.headingOf(index)), ...names.split(line.text('sharedBy'))];
    const isForOneOther = isOneOther(involved, line.text('payer'), known) && (isFromApp || table.has('payer'));
    const isTransfer = isForOneOther || movesWholeAmount(line, filled);
    const parties = isForOneOther ? [...involved, line.text('payer')] : involved;
    // A row that names only its payer does not show where the money went.
    const mayBeTransfer = isTransfer || (involved.length === 0 && table.has('payer') && !table.has('member'));
    const clue =
      findMark(line, isTransfer) ?? findHint(line.text('title'), parties, mayBeTransfer) ?? findOwnCategory(line);
    if (!clue && isTransfer) line.doubt('FOR_ONE_MEMBER');
    if (!clue) return;
    const code = `REPAYMENT:${toSubject(clue.text)}`;
    const values = { text: clue.text.slice(0, 60), title: line.text('title').slice(0, 60) };
    // "Transfer" in a row for "All" only says how it was paid, so it does not stop a program.
    const isWayOfPaying = involved.length === 1 && !clue.isMark && findMark(line, true)?.isMark;
    if ((!isFromApp || isWayOfPaying) && !table.report.mayAsk(code)) line.doubt(code, 'title', values);
    else if (line.ask(code, ['YES', 'NO'], 'title', clue.isMark ? 'YES' : undefined, values) === 'YES')
      throw line.skip('NO_JOINT_ACTION', 'title', values);
  };
}
