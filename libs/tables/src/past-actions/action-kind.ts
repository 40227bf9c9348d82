// Reads whether an action is a purchase, a sale, a campaign or the use of a machine.
import { compact, difference, once, uniq } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';
import type { Cell } from '../cell';
import { wordsOf } from '../headings';
import { hasMinus, isDitto } from './figures';
import {
  actionKinds,
  meanings,
  rowKinds,
  type Head,
  type Line,
  type Meaning,
  type PastActionsKnown,
  type RowKind,
  type Table,
} from './meanings';
import { getNameLists } from './name-lists';
import { forSheet, toSubject } from './subjects';

type Kind = Head['kind'];

const getKindsByName = once(
  () => new Map(readListHeadings('action-kinds').map(({ text, meaning }) => [wordsOf(text), meaning as Kind])),
);

function listKindsIn(cells: readonly Cell[]): Kind[] {
  const words = ` ${wordsOf(cells.join(' '))} `;
  return uniq([...getKindsByName()].flatMap(([name, kind]) => (words.includes(` ${name} `) ? kind : [])));
}

/** Returns the one kind that a table's name and these headings point to, unless an action's title points to another. */
function findLikelyKind(table: Table, headings = table.heading.cells): Kind | undefined {
  const kinds = listKindsIn([table.sheet, ...table.above.flatMap(({ cells }) => cells), ...headings]);
  return uniq([...kinds, ...listKindsIn(table.cells('title'))]).length === 1 ? kinds[0] : undefined;
}

/**
 * "Buyer" points to a sale only above the outside party, since the members buy in a purchase. So no heading counts that
 * stands above members, is a member's name, or belongs to an unused column. A known layout keeps its proposal, unless
 * that rests on a word for the party above another column.
 */
function findProposedKind(table: Table, isMember = (_text: string) => false): Kind | undefined {
  const { headed, proposed, report } = table;
  const outsideParties = table
    .columnsFor('party')
    .filter((at) => report.isKnownLayout || !table.hasMostly(at, isMember));
  const otherColumns = report.isKnownLayout
    ? [...table.heading.cells.keys()]
    : table.columnsFor(...difference<Meaning>(meanings, ['member', 'share', 'payer', 'sharedBy', 'outlay']));
  const indexes = [...outsideParties, ...difference(otherColumns, compact([headed.party, proposed.party]).flat())];
  const headings = table.heading.cells.filter((_, index) => indexes.includes(index));
  const kind = findLikelyKind(table, headings);
  return kind === findLikelyKind(table) ? kind : undefined;
}

const toQuestionCode = (table: Table): string => forSheet(compact(['KIND', findLikelyKind(table)]).join(':'), table);

/** Whether an unused column might tell the kinds. In an app's export, it only has categories such as "Groceries". */
export function isKindUnclear(table: Table): boolean {
  const isFromApp =
    table.has('sharedBy') ||
    table
      .cells(...table.columnsFor('share'))
      .map(String)
      .some(hasMinus);
  return !table.has('kind') && !isFromApp && !table.report.given(toQuestionCode(table)) && !findProposedKind(table);
}

/**
 * Returns what the person said that a row is. The rows of an action follow a choice for its first row. So do rows without
 * a title of their own. A row that gets another kind than the first becomes an action of its own, with a warning.
 */
export function findChoice(line: Line, first: Line): RowKind | undefined {
  const isApart = line.hasOwnChoice || line.choice === 'SHARED_COST';
  const followsFirst = !isApart && (first.hasOwnChoice || isDitto(line.text('title')));
  const choice = followsFirst ? (first.choice ?? line.choice) : line.choice;
  if (choice !== first.choice && !isApart) line.doubt('STRAY_ROW', 'member', { first: first.place });
  return rowKinds.find((kind) => kind === choice);
}

/** Returns what the word in a row's column of kinds stands for, if it is known or answered. It opens no question. */
export function findStatedKind(line: Line): string | undefined {
  const word = toSubject(line.text('kind'));
  // An answer from an earlier list reaches the import only if its question is listed.
  return line.table.report.given(`KIND_OF:${word}`) ? askAboutWord(line, 'kind') : getKindsByName().get(word);
}

/** A known word is proposed to a person. A program is asked only about an unknown one, and is offered no shared cost. */
function askAboutWord(line: Line, meaning: 'kind' | 'title', knownKind?: Kind) {
  const { report } = line.table;
  const code = `KIND_OF:${toSubject(line.text(meaning))}`;
  if (knownKind && !report.mayAsk(code)) return knownKind;
  const kinds = report.isUnattended && report.given(code) !== 'SHARED_COST' ? actionKinds : rowKinds;
  return line.ask(code, [...kinds, 'NONE'], meaning, knownKind);
}

/**
 * Returns the function that reads a row's kind. NONE means that the row is no joint action. For rows without a kind,
 * the person who imports the list gives one kind for all, or answers BY_TITLE and is then asked about each title. The
 * likely kind is proposed only in a preview, where a person can check it.
 */
export function kindReader(table: Table, known: PastActionsKnown) {
  const getProposal = once(() =>
    known.isPreview ? findProposedKind(table, getNameLists(known).namesMembers) : undefined,
  );
  const getQuestionCode = once(() => toQuestionCode(table));
  return (line: Line): RowKind | 'NONE' => {
    const name = wordsOf(line.text('kind'));
    if (name) return askAboutWord(line, 'kind', getKindsByName().get(name));
    const answer = line.ask(getQuestionCode(), [...actionKinds, 'BY_TITLE'], 'title', getProposal());
    return answer === 'BY_TITLE' ? askAboutWord(line, 'title') : answer;
  };
}
