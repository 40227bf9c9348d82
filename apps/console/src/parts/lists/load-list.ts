// Reads an uploaded or pasted list for its preview. It applies the person's settings in the form (`Said`, see said.ts),
// and the choices that are remembered from earlier lists with the same headings.
import { isEqual, uniqBy } from 'es-toolkit';
import { limits, type ListChoices, type ListKind, type ListRow, type Question, type Reading } from '@jointly/tables';
import { graphql } from '../../api/graphql';
import { parsedField, readText } from '../../forms/form-text';
import { keepLongValues } from '../../forms/kept-values';
import { findMostBytes, findMostMegabytes } from '../../forms/upload-limit';
import { unclear } from '../../texts/typed';
import type { MemberVisit } from '../../visit';
import { countEarlierExceptions, isAboutGroup, isLasting, chooseAnswersToRemember, withoutSubject } from './answers';
import { collectMeaningsByHeading, mapColumnsToHeadings, proposeSettingsAfterMove } from './moved-columns';
import {
  listColumnChanges,
  listLastQuestions,
  readChangedListFields,
  toLayoutSettings,
  readSaid,
  adoptProposedAnswers,
  toChoices,
  type Said,
} from './said';
import { countRows, findSizeFault, isEmpty, readContent } from './upload';

const rememberedDocument = graphql(`
  query RememberedListChoices($list: String!, $book: ID) {
    rememberedListChoices(list: $list, book: $book) {
      layout
      columns {
        column
        meaning
      }
      answers {
        question
        answer
      }
    }
  }
`);

const rememberDocument = graphql(`
  mutation RememberListChoices($input: RememberListChoicesInput!) {
    rememberListChoices(input: $input) {
      consistencyToken
    }
  }
`);

export interface LoadedList<Value, Summary = unknown> extends Reading<Value, Summary> {
  readonly kind: Pick<
    ListKind<string, unknown, unknown>,
    'name' | 'meanings' | 'several' | 'needs' | 'constants' | 'groups' | 'sums'
  >;
  /** Whether the person has confirmed the columns, for this list or an earlier one. Until then nothing is imported. */
  readonly isConfirmed: boolean;
  /** The list as the API takes it: a file as Base64, or pasted text. */
  readonly content: { readonly file: string } | { readonly text: string };
  /** With these choices, the API reads the list as the preview shows it. */
  readonly choices: ListChoices;
  readonly said: Said;
  /** The hidden fields that carry the list and its settings to the next request, as a browser sends a file once. */
  readonly carried: Said;
}

/** A row that will be imported. */
export type TakenRow<Value> = ListRow<Value> & { readonly value: Value };

export const takenRows = <Value>({ rows }: Pick<LoadedList<Value>, 'rows'>) =>
  rows.filter((row): row is TakenRow<Value> => row.status === 'TAKEN');

interface Options {
  /** Choices are remembered for each owner, such as a supplier, and for each book. */
  readonly owner?: string;
  readonly book?: string | null | undefined;
  /** How many rows the import's mutation takes. */
  readonly mostRows?: number;
  /** Whether a form without a list gives a list without rows. */
  readonly isOptional?: boolean;
  /** Set if the kind asks about each unknown column with figures. Only columns that the person changes are confirmed then. */
  readonly needsNoConfirmation?: boolean;
}

/** Reads the list that a form has sent. Returns undefined if it is another form, and a message if the list is refused. */
export async function loadList<Meaning extends string, Value, Known, Summary>(
  visit: MemberVisit,
  kind: ListKind<Meaning, Value, Known, Summary>,
  known: Known,
  options: Options = {},
): Promise<LoadedList<Value, Summary> | string | undefined> {
  const { t, form } = visit;
  const { mostRows = limits.rows, isOptional } = options;
  if (!form) return undefined;
  const megabytes = findMostMegabytes(visit);
  const explain = (reason: string) => t.optional(`list.unreadable.${reason}`, { megabytes, rows: mostRows });
  // The server can keep a long list in memory between previews. The form has `isExpired` if that list is gone.
  if (form.has('isExpired')) return explain('EXPIRED');
  const content = await readContent(form);
  const sizeFault = findSizeFault(form, decode(content), findMostBytes(visit));
  const isMissing = sizeFault === 'MISSING';
  if (isMissing && !isOptional) return form.has('text') ? explain(sizeFault) : undefined;
  if (sizeFault && !isMissing) return explain(sizeFault);

  const list = await readWithSettings({ ...visit, form, content }, kind, known, options);
  if (typeof list === 'string') return explain(list);
  // A preview stays if the person's own choices have emptied it, so that they can be undone.
  const isUpload = !form.has('said') && !isMissing;
  if (isUpload && isEmpty(list)) return explain('EMPTY');
  return countRows(list) > mostRows ? explain('TOO_MANY_ROWS') : list;
}

const decode = (content: LoadedList<unknown>['content']) =>
  'file' in content ? Buffer.from(content.file, 'base64') : content.text;

/**
 * Returns the list, or the reason why it can't be read. The list is read up to three times, since a reading can bring
 * up further settings that change how it is read.
 */
async function readWithSettings<Meaning extends string, Value, Known, Summary>(
  { form, content, query, readList, isAlone }: MemberVisit & { form: FormData } & Pick<LoadedList<Value>, 'content'>,
  kind: ListKind<Meaning, Value, Known, Summary>,
  known: Known,
  { owner = '', book = null, needsNoConfirmation }: Options,
): Promise<LoadedList<Value, Summary> | string> {
  const memoryKey = { list: `${kind.name} ${owner}`.trim(), book };
  const settingsInForm = readSaid(form, kind);
  const earlierLists = (await query(rememberedDocument, memoryKey)).rememberedListChoices ?? [];
  // An answer that the person has emptied does not come back from an earlier list.
  const wasEmptied = (question: string) => settingsInForm[`answer.${question}`] === '';
  const remembered = earlierLists.map((earlier) => ({
    ...earlier,
    answers: earlier.answers.filter((answer) => isLasting(answer) && !wasEmptied(answer.question)),
  }));
  const list = { content: decode(content), known, remembered };
  const readWith = (settings: Said) => readList(kind, { ...list, choices: toChoices(settings, kind.meanings) });

  // 1. Read the list with the settings in the form.
  const firstReading = await readWith(settingsInForm);
  if ('reason' in firstReading) return firstReading.reason;

  // 2. If the person chose another sheet or heading row, carry their columns over to the new table, unless columns are
  // remembered for it.
  const carriedOverSettings = firstReading.remembered
    ? {}
    : proposeSettingsAfterMove(form, firstReading.columns, kind.several);
  const proposedSettings = { ...carriedOverSettings, ...settingsInForm };
  const secondReading = isEqual(proposedSettings, settingsInForm) ? firstReading : await readWith(proposedSettings);
  if ('reason' in secondReading) return secondReading.reason;

  // 3. Add the remembered choices and the proposed answers. The API gets them as choices about this very list, so the
  // preview has to read it with them too.
  const said = {
    ...rememberedAsSettings(secondReading),
    ...adoptProposedAnswers(secondReading.questions, proposedSettings),
    ...proposedSettings,
  };
  const reading = isEqual(said, proposedSettings) ? secondReading : await readWith(said);
  if ('reason' in reading) return reading.reason;

  const choices = toChoices(said, kind.meanings);
  const answeredQuestions = findAnsweredQuestions(form, said, reading.questions);
  const questions = uniqBy(
    [...reading.questions, ...secondReading.questions, ...answeredQuestions],
    ({ code }) => code,
  );
  const isConfirmed = !said['unconfirmed'] && areColumnsSettled(reading, needsNoConfirmation ? reading : choices);
  const carried = keepLongValues(isAlone, {
    ...content,
    ...(!isConfirmed && { isUnconfirmed: 'true' }),
    layout: JSON.stringify(toLayoutSettings(reading.columns)),
    headings: JSON.stringify(mapColumnsToHeadings(reading.columns)),
    meanings: JSON.stringify(collectMeaningsByHeading(form, reading.columns, said, kind.several)),
    said: JSON.stringify(said),
    questions: JSON.stringify(questions),
    remember: toRemember(reading, choices, memoryKey, kind.repeatsRows),
  });
  return { ...reading, kind, content, choices, said, questions, isConfirmed, carried };
}

/**
 * Returns the answered questions of the last preview, which are shown again so that the person can change an answer.
 * It drops a question if a current question is of the same kind, or if its group of rows is gone. It also drops the
 * questions about columns if the person has chosen other columns.
 */
function findAnsweredQuestions(form: FormData, said: Said, currentQuestions: readonly Question[]): Question[] {
  const currentKinds = new Set(currentQuestions.map(({ code }) => withoutSubject(code)));
  const hasOtherColumns = listColumnChanges(readChangedListFields(form)).length > 0;
  return listLastQuestions(form).filter(({ code, values }) => {
    const hasAnswer = Boolean(said[`answer.${code}`]);
    if (!hasAnswer || isAboutGroup(code)) return false;
    const isAskedAnew = currentKinds.has(withoutSubject(code));
    if (isAskedAnew) return false;
    const isAboutFormerColumns = hasOtherColumns && Boolean(values['column']);
    return !isAboutFormerColumns;
  });
}

/**
 * Whether no column is missing or in doubt, and a meaning was chosen for each column that is used or filled. Every
 * column is checked, since choices that an earlier release remembered cover only the columns that the person changed.
 */
function areColumnsSettled({ columns, faults, questions }: Reading<unknown, unknown>, choices: ListChoices): boolean {
  if (columns.length === 0) return true;
  const hasColumnInDoubt = questions.some(({ code }) => code.startsWith('COLUMN:'));
  if (faults.length > 0 || hasColumnInDoubt) return false;
  const chosenColumns = new Set(choices.columns?.map(({ column }) => `column.${column}`));
  return Object.keys(toLayoutSettings(columns)).every((name) => chosenColumns.has(name));
}

/** Turns what a reading took from an earlier list into settings for this one. */
function rememberedAsSettings({ remembered, source, encoding }: Reading<unknown, unknown>): Said {
  const said: Record<string, string> = {};
  // The exceptions of single rows are not remembered, so the person has to look at the list again.
  if (countEarlierExceptions(remembered) > 0) said['unconfirmed'] = 'true';
  if (encoding?.chosen) said['answer.ENCODING'] = encoding.chosen;
  if (source?.chosen.sheet) said['answer.SHEET'] = source.chosen.sheet;
  if (source?.chosen.row) said['answer.HEADING_ROW'] = source.chosen.row;
  for (const { column, meaning } of remembered?.columns ?? []) said[`column.${column}`] = meaning;
  for (const { question, answer } of remembered?.answers ?? []) {
    const belongsToColumns = /^(?:ALL:|UNUSED_)/.test(question);
    if (belongsToColumns) said[`answer.${question}`] = answer;
  }
  return said;
}

/** Returns the choices to remember for the next list as JSON, or an empty text if there is nothing new to remember. */
function toRemember(
  { layout, remembered }: Reading<unknown, unknown>,
  choices: ListChoices,
  memoryKey: object,
  repeatsRows = false,
): string {
  const { columns = [], answers = [] } = choices;
  const next = { columns, answers: chooseAnswersToRemember(answers, remembered?.answers, repeatsRows) };
  const isRemembered =
    JSON.stringify(next) === JSON.stringify({ columns: remembered?.columns, answers: remembered?.answers });
  return layout && !isRemembered ? JSON.stringify({ ...memoryKey, layout, ...next }) : '';
}

/**
 * Refuses an import that differs from what the preview showed, so that the new preview is shown first. If the import
 * can go ahead, it stores the person's choices for the next list.
 */
export async function requireShown(form: FormData, { query }: MemberVisit) {
  if (form.has('isExpired')) return unclear('LIST_EXPIRED', {});
  if (Object.keys(readChangedListFields(form)).length > 0) return unclear('LIST_CHANGED', {});
  if (form.has('isUnconfirmed')) return unclear('LIST_UNCONFIRMED', {});
  const choices = readText(form, 'remember');
  const idempotencyKey = `${readText(form, 'idempotencyKey')}-choices`;
  if (choices) await query(rememberDocument, { input: { ...parsedField(choices), idempotencyKey } as never });
  return form;
}

/** Writes the choices as hidden fields, for a mutation that reads the list again. */
export function choicesAsInput({ choices: { leftOut = [], ...lists } }: LoadedList<unknown>): Said {
  const fields: Record<string, string> = {};
  // With `packed.`, one field has all rows of a list as JSON.
  for (const [name, rows] of Object.entries(lists)) fields[`packed.choices.${name}`] = JSON.stringify(rows);
  for (const [index, place] of leftOut.entries()) fields[`choices.leftOut.${index}`] = place;
  return fields;
}
