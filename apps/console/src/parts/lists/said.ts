/*
 * The preview of an imported list keeps no state of its own. All that the person has said about the list travels in the
 * form, as JSON in the hidden field `said`. These are its settings:
 *
 *   column.C           the meaning of column C, such as "price", or "none"
 *   cell.C6            the corrected text of cell C6
 *   out.6              is set if row 6 is left out
 *   answer.DAY_ORDER   the answer to the question DAY_ORDER
 *   own.DAY_ORDER      the same answer, if the person gave it and did not merely leave it as it was proposed
 *   unconfirmed        is set from a change of the columns until the person confirms them
 *
 * The form's visible fields have the same names. Each has a hidden twin with the value that the preview showed, such as
 * `was.cell.C6`. A field that differs from its twin is a change.
 */
import { difference, mapValues, omitBy, partition } from 'es-toolkit';
import {
  cellPattern,
  type ColumnChoice,
  type ListChoices,
  type ListColumn,
  type ListKind,
  type Question,
} from '@jointly/tables';
import { parsedField, readText } from '../../forms/form-text';
import { isAboutCategory, isAboutOneRow } from './answers';

/** The settings of a preview, by their names. */
export type Said = Readonly<Record<string, string>>;

/** The most corrected cells, and the most answers, that are passed on. */
const mostChoices = 500;
const longestCell = 500;
const longestAnswer = 30;

/** Reads a field that holds settings as JSON. */
export const readField = (form: FormData, name: string): Said => parsedField(readText(form, name) || '{}') as Said;

/** Lists the questions that the last preview showed. */
export const listLastQuestions = (form: FormData) =>
  Object.values(parsedField(readText(form, 'questions') || '[]')) as Question[];

/** Whether a text names a column of a spreadsheet, such as "C" or "AB". */
const isColumn = (text: string): boolean => /^[A-Z]{1,2}$/.test(text);

/** Lists the settings with this prefix. With "cell.", the settings `{ 'cell.C6': '4' }` give `[['C6', '4']]`. */
export function listSettingsWithPrefix(said: Said, prefix: string) {
  const matching = Object.entries(said).filter(([name]) => name.startsWith(prefix));
  return matching.map(([name, value]) => [name.slice(prefix.length), String(value)] as const);
}

/** Returns the value that the person gave for all rows. There is none for tax if categories have their own rates. */
export function findValueOfAllRows(said: Said, meaning: string): string | undefined {
  const differs = meaning === 'tax' && listSettingsWithPrefix(said, 'answer.TAX_OF:').some(([, rate]) => rate);
  return differs ? undefined : said[`answer.ALL:${meaning}`];
}

/** Reads the fields that differ from what the preview showed. */
export function readChangedListFields(form: FormData): Said {
  const fields = Object.fromEntries(form) as Said;
  const sentValue = (name: string) => String(fields[name] ?? '');
  const changed = listSettingsWithPrefix(fields, 'was.').filter(
    ([name, shownValue]) => sentValue(name).trim() !== shownValue.trim(),
  );
  return Object.fromEntries(changed.map(([name]) => [name, sentValue(name)]));
}

/** The setting that the button for confirming the columns sends. */
export const confirmation: Said = { unconfirmed: '' };

/**
 * Returns the layout: the meaning of each column, such as `{ 'column.C': 'price' }`. An empty column that is not used
 * gets no entry, since the next list may fill it.
 */
export const toLayoutSettings = (columns: readonly ListColumn[]): Said =>
  Object.fromEntries(
    columns
      .filter(({ meaning, examples }) => meaning !== 'none' || examples.length > 0)
      .map(({ column, meaning }) => [`column.${column}`, meaning]),
  );

/**
 * Lists the person's changes of columns, such as `{ column: 'D', meaning: 'price' }`. The grid sends that as `column.D`,
 * and an open question as `field.price.0`. Its answer "none" is no column, and takes the meaning from all columns.
 */
export function listColumnChanges(changes: Said): ColumnChoice[] {
  const inGrid = listSettingsWithPrefix(changes, 'column.').map(([column, meaning]) => ({ column, meaning }));
  const answered = listSettingsWithPrefix(changes, 'field.').map(([field, column]) => ({
    column,
    meaning: field.replace(/\..*/, ''),
  }));
  return [...inGrid, ...answered];
}

/**
 * Applies the person's column changes to the layout that the preview showed, and returns the new layout. If column D
 * becomes the price, then column C, which was the price, gets the meaning "none".
 * @param meaningsWithSeveralColumns the other columns with such a meaning keep it
 */
export function applyColumnChanges(
  form: FormData,
  changes: readonly ColumnChoice[],
  meaningsWithSeveralColumns: readonly string[],
): Said {
  const movedMeanings = difference(
    changes.map(({ meaning }) => meaning),
    meaningsWithSeveralColumns,
  );
  const layout = mapValues(readField(form, 'layout'), (meaning) =>
    movedMeanings.includes(meaning) ? 'none' : meaning,
  );
  for (const { column, meaning } of changes) if (isColumn(column)) layout[`column.${column}`] = meaning;
  return layout;
}

/** A move is the choice of another sheet or heading row. */
export const isMove = (changes: Said): boolean => 'answer.SHEET' in changes || 'answer.HEADING_ROW' in changes;

const copyAsOwnAnswers = (changes: Said): Said =>
  Object.fromEntries(
    listSettingsWithPrefix(changes, 'answer.').map(([question, answer]) => [`own.${question}`, answer]),
  );

/** Matches the settings that hold for another sheet too: the sheet, hidden rows, and the person's own answers. */
const holdsForOtherSheet = /^answer\.(SHEET|HIDDEN_ROWS)$|^own\./;

/**
 * Matches the settings that hold for another heading row too: the answers about the file and about single rows, the
 * corrected cells, the omitted rows, and the person's own answers.
 */
const holdsForOtherHeadingRow =
  /^answer\.(ENCODING|SHEET|HEADING_ROW|HIDDEN_ROWS|TABS|ROW(_IS)?:.+)$|^(cell|out|own)\./;

/** Returns the settings after a move. A move gives another table, so those that depend on the old table are dropped. */
function keepAfterMove(earlier: Said, changes: Said): Said {
  const keptSettingsPattern = 'answer.SHEET' in changes ? holdsForOtherSheet : holdsForOtherHeadingRow;
  const said = { ...earlier, ...changes, ...copyAsOwnAnswers(changes) };
  return Object.fromEntries(Object.entries(said).filter(([name]) => keptSettingsPattern.test(name)));
}

/**
 * Returns the answers that the list's parser proposes, as settings. If the person answered otherwise before a move, no
 * answer is safe for the new table, so the question is open again.
 */
export function adoptProposedAnswers(questions: readonly Question[], said: Said): Said {
  const adopted: Record<string, string> = {};
  for (const { code, answer: proposal } of questions) {
    // A file does not say why rows are hidden. A filter may have been left on.
    if (!proposal || code === 'HIDDEN_ROWS') continue;
    const ownAnswer = said[`own.${code}`] ?? proposal;
    const personAnsweredOtherwise = ownAnswer !== proposal;
    if (!personAnsweredOtherwise) adopted[`answer.${code}`] = proposal;
  }
  return adopted;
}

/** Whether a question has an answer. One that is not among its options was given for other cells and does not count. */
export function isAnswered({ code, options, answer: proposed }: Question, said: Said): boolean {
  const answer = said[`answer.${code}`] ?? '';
  const isOptional = isAboutCategory(code) && proposed === '';
  return options.length > 0 ? options.includes(answer) : answer !== '' || isOptional;
}

/** Whether one of the questions with these codes is open. */
export const isAsked = (list: { questions: readonly Question[]; said: Said }, ...codes: string[]): boolean =>
  list.questions.some((question) => codes.includes(question.code) && !isAnswered(question, list.said));

/**
 * Drops the proposed answers about prices after a column has changed. They came from the old column's heading, as
 * "without tax" comes from "Net price". The person's own answers stay.
 */
function withoutPriceProposals(said: Said): Said {
  const isProposal = (name: string) =>
    /^answer\.(TAX_INCLUDED|PRICE_PER|SHOP_)/.test(name) && !said[name.replace('answer', 'own')];
  return omitBy(said, (_, name) => isProposal(name)) as Said;
}

/** Matches the answer to a question about one column, and captures the column's letters. */
const answerAboutColumn = /^answer\.(?:UNUSED_[A-Z]+|MEMBER_COLUMN):([A-Z]{1,2})(?: |$)/;

/** Returns the meaning that such an answer gives its column. A column with a member's figures is a "share". */
function toMeaning(question: string, answer: string, meanings: readonly string[]): string {
  if (answer === 'IGNORE') return 'none';
  return question.includes('MEMBER_COLUMN') && !meanings.includes(answer) ? 'share' : answer;
}

/**
 * A column's meaning can be set in two places: in `column.C`, and in the answer to a question about that column, such as
 * `answer.UNUSED_FIGURES:C`. A changed answer changes the column. A changed column replaces the answer.
 */
function alignAnsweredColumns(earlier: Said, said: Said, shownLayout: Said, meanings: readonly string[]): Said {
  const aligned = { ...said };
  for (const [question, earlierAnswer] of Object.entries(earlier)) {
    const letters = answerAboutColumn.exec(question)?.[1];
    const answer = said[question];
    if (!letters || !earlierAnswer || !answer) continue;
    const column = `column.${letters}`;
    const meaning = toMeaning(question, answer, meanings);
    const isOnlyAnswerChanged =
      answer !== earlierAnswer && said[column] === toMeaning(question, earlierAnswer, meanings);
    const isColumnChanged = shownLayout[column] === meaning && said[column] !== meaning;
    if (isOnlyAnswerChanged) aligned[column] = meaning;
    else if (isColumnChanged) aligned[question] = said[column] === 'share' ? '' : 'IGNORE';
  }
  return aligned;
}

/**
 * Reads all settings of a form: the earlier ones, then those of the pressed button, `ask`, and then the changed fields.
 * If the person changes or confirms any column, the meanings of all shown columns become settings.
 */
export function readSaid(
  form: FormData,
  { meanings, several = [] }: Pick<ListKind<string, unknown, unknown>, 'meanings' | 'several'>,
): Said {
  const earlier = readField(form, 'said');
  const buttonSettings = readField(form, 'ask');
  const changes = readChangedListFields(form);
  if (isMove(changes)) return keepAfterMove(earlier, changes);

  const columnChanges = listColumnChanges(changes);
  const otherChanges = Object.entries(changes).filter(([name]) => !/^(?:column|field)\./.test(name));
  const confirmsColumns = 'unconfirmed' in buttonSettings;
  const isAboutColumns = columnChanges.length > 0 || confirmsColumns;
  // The button that confirms the columns empties `unconfirmed` again, since its settings come later.
  const columnSettings = isAboutColumns && {
    ...applyColumnChanges(form, columnChanges, several),
    unconfirmed: 'true',
  };
  const said = {
    ...(columnChanges.length > 0 ? withoutPriceProposals(earlier) : earlier),
    ...columnSettings,
    ...buttonSettings,
    ...Object.fromEntries(otherChanges),
    ...copyAsOwnAnswers(changes),
  };
  return alignAnsweredColumns(earlier, said, isAboutColumns ? readField(form, 'layout') : {}, meanings);
}

/** Turns the settings into the choices with which a list is read. Without chosen columns, remembered ones apply. */
export function toChoices(said: Said, meanings: readonly string[]): ListChoices {
  const columns = listSettingsWithPrefix(said, 'column.')
    .filter(([column, meaning]) => isColumn(column) && [...meanings, 'none'].includes(meaning))
    .map(([column, meaning]) => ({ column, meaning }));
  const cells = listSettingsWithPrefix(said, 'cell.')
    .filter(([cell]) => new RegExp(cellPattern).test(cell))
    .slice(0, mostChoices)
    .map(([cell, text]) => ({ cell, text: text.slice(0, longestCell) }));
  const leftOut = listSettingsWithPrefix(said, 'out.')
    .filter(([, isTicked]) => isTicked)
    .map(([place]) => place);
  // The answers about single rows come last, so that the limit drops them first.
  const [aboutOneRow, aboutList] = partition(listSettingsWithPrefix(said, 'answer.'), ([question]) =>
    isAboutOneRow(question),
  );
  const answers = [...aboutList, ...aboutOneRow]
    .filter(([, answer]) => answer)
    .slice(0, mostChoices)
    .map(([question, answer]) => ({ question, answer: answer.slice(0, longestAnswer) }));
  return { ...(columns.length > 0 && { columns }), cells, leftOut, answers };
}
