// Reads the list in a form, with what the person says about it now and said about earlier lists.
import { isEqual, uniqBy } from 'es-toolkit';
import type { ListChoices, ListKind, Question, Reading } from '@jointly/tables';
import { graphql } from '../../api/graphql';
import { parsedField, readText } from '../../forms/form-text';
import { keepLongValues } from '../../forms/kept-values';
import { unclear } from '../../texts/typed';
import type { MemberVisit } from '../../visit';
import { countEarlierExceptions, isLasting, lastingAnswers, withoutSubject } from './answers';
import { byHeadings, headingsIn, proposedAfterMove } from './moved-columns';
import { changesIn, layoutIn, readSaid, takenProposals, toChoices, type Said } from './said';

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
  readonly kind: Pick<ListKind<string, unknown, unknown>, 'name' | 'meanings' | 'several' | 'needs' | 'constants'>;
  /** Whether the person has confirmed the columns, for this list or an earlier one. Until then nothing is imported. */
  readonly isConfirmed: boolean;
  /** As the API takes it: a file as Base64, or pasted text. */
  readonly content: { readonly file: string } | { readonly text: string };
  /** With these, the API reads the list as it is shown. */
  readonly choices: ListChoices;
  readonly said: Said;
  /** The hidden fields that show this preview again. A browser forgets the file that it sent. */
  readonly carried: Said;
}

interface Options {
  /** Choices are remembered for each owner, such as a supplier, and for each book. */
  readonly owner?: string;
  readonly book?: string | null | undefined;
  readonly mostRows?: number;
  /** Whether a form without a list gives a list without rows. */
  readonly isOptional?: boolean;
}

async function readContent(form: FormData) {
  const sent = form.get('file') ?? form.get('list') ?? '';
  const file = typeof sent === 'string' ? sent : Buffer.from(await sent.arrayBuffer()).toString('base64');
  // The pages that were opened before an update have other names for the text.
  const text = readText(form, 'text') || readText(form, 'cells') || readText(form, 'rows');
  return file ? { file } : { text: text.trim() && text };
}

/** Undefined if no list was sent. For a file that can't be read, the reason. */
export async function loadList<Meaning extends string, Value, Known, Summary>(
  { form, query, readList, isAlone }: MemberVisit,
  kind: ListKind<Meaning, Value, Known, Summary>,
  known: Known,
  { owner = '', book = null, mostRows = Infinity, isOptional }: Options = {},
): Promise<LoadedList<Value, Summary> | string | undefined> {
  if (form?.has('isExpired')) return 'EXPIRED';
  const content = form && (await readContent(form));
  if (!content || (content.text === '' && !isOptional)) return undefined;
  const key = { list: `${kind.name} ${owner}`.trim(), book };
  const given = readSaid(form, kind.several);
  // An answer that the person has emptied does not come back from an earlier list.
  const remembered = ((await query(rememberedDocument, key)).rememberedListChoices ?? []).map((earlier) => ({
    ...earlier,
    answers: earlier.answers.filter((answer) => isLasting(answer) && given[`answer.${answer.question}`] !== ''),
  }));
  const list = { content: content.text ?? Buffer.from(content.file, 'base64'), known, remembered };
  const readWith = (some: Said) => readList(kind, { ...list, choices: toChoices(some, kind.meanings) });
  const found = await readWith(given);
  if ('reason' in found) return found.reason;
  // What is remembered for the new table comes before what was chosen for another.
  const proposed = { ...(!found.remembered && proposedAfterMove(form, found.columns, kind.several)), ...given };
  const first = isEqual(proposed, given) ? found : await readWith(proposed);
  if ('reason' in first) return first.reason;
  const said = { ...saidEarlier(first), ...takenProposals(first.questions, proposed), ...proposed };
  // The API gets what was remembered as said about this very list, so the preview has to read it so too.
  const reading = isEqual(said, proposed) ? first : await readWith(said);
  if ('reason' in reading) return reading.reason;
  if (reading.rows.filter(({ value }) => value).length > mostRows) return 'TOO_MANY_ROWS';
  const choices = toChoices(said, kind.meanings);
  // A question stays once it is answered, so that the answer can be changed. One that is now asked about other subjects goes.
  const asked = new Set(reading.questions.map(({ code }) => withoutSubject(code)));
  // So does one about a cell, if other columns were chosen.
  const hasOtherColumns = Object.keys(changesIn(form)).some((name) => name.startsWith('field.'));
  const stays = ({ code, values }: Question) =>
    said[`answer.${code}`] && !asked.has(withoutSubject(code)) && !(hasOtherColumns && values['column']);
  const answered = Object.values(parsedField(readText(form, 'questions') || '[]')) as Question[];
  const questions = uniqBy([...reading.questions, ...first.questions, ...answered.filter(stays)], ({ code }) => code);
  const isConfirmed = !said['unconfirmed'] && isSettled(reading, choices);
  const carried = keepLongValues(isAlone, {
    ...content,
    ...(!isConfirmed && { isUnconfirmed: 'true' }),
    layout: JSON.stringify(layoutIn(reading.columns)),
    headings: JSON.stringify(headingsIn(reading.columns)),
    meanings: JSON.stringify(byHeadings(form, reading.columns, said, kind.several)),
    said: JSON.stringify(said),
    questions: JSON.stringify(questions),
    remember: toRemember(reading, choices, key),
  });
  return { ...reading, kind, content, choices, said, questions, isConfirmed, carried };
}

/** Whether each column that is used or filled was chosen, and none is missing. Earlier releases remembered only changes. */
function isSettled({ columns, faults, questions }: Reading<unknown, unknown>, choices: ListChoices): boolean {
  const chosen = new Set(choices.columns?.map(({ column }) => `column.${column}`));
  const isUnclear = faults.length > 0 || questions.some(({ code }) => code.startsWith('COLUMN:'));
  return columns.length === 0 || (!isUnclear && Object.keys(layoutIn(columns)).every((name) => chosen.has(name)));
}

/** What was taken from an earlier list counts as said about this one. */
const saidEarlier = ({ remembered, source, encoding }: Reading<unknown, unknown>): Said =>
  Object.fromEntries([
    ...(countEarlierExceptions(remembered) > 0 ? [['unconfirmed', 'true'] as const] : []),
    ...(encoding?.chosen ? [['answer.ENCODING', encoding.chosen] as const] : []),
    ...(source?.chosen.sheet ? [['answer.SHEET', source.chosen.sheet] as const] : []),
    ...(source?.chosen.row ? [['answer.HEADING_ROW', source.chosen.row] as const] : []),
    ...(remembered?.columns ?? []).map(({ column, meaning }) => [`column.${column}`, meaning] as const),
    ...(remembered?.answers ?? [])
      .filter(({ question }) => question.startsWith('ALL:'))
      .map(({ question, answer }) => [`answer.${question}`, answer] as const),
  ]);

/** Empty if it is remembered already. */
function toRemember({ layout, remembered }: Reading<unknown, unknown>, choices: ListChoices, key: object): string {
  const { columns = [], answers = [] } = choices;
  const next = { columns, answers: lastingAnswers(answers, remembered?.answers) };
  const isRemembered =
    JSON.stringify(next) === JSON.stringify({ columns: remembered?.columns, answers: remembered?.answers });
  return layout && !isRemembered ? JSON.stringify({ ...key, layout, ...next }) : '';
}

/** Only what the preview showed is imported. After a change, the new preview is shown first. */
export async function requireShown(form: FormData, { query }: MemberVisit) {
  if (form.has('isExpired')) return unclear('LIST_EXPIRED', {});
  if (Object.keys(changesIn(form)).length > 0) return unclear('LIST_CHANGED', {});
  if (form.has('isUnconfirmed')) return unclear('LIST_UNCONFIRMED', {});
  const choices = readText(form, 'remember');
  const idempotencyKey = `${readText(form, 'idempotencyKey')}-choices`;
  if (choices) await query(rememberDocument, { input: { ...parsedField(choices), idempotencyKey } as never });
  return form;
}

/** The choices as hidden fields, for a mutation that reads the list again. */
export const choicesAsInput = ({ choices: { leftOut = [], ...lists } }: LoadedList<unknown>): Said => ({
  ...Object.fromEntries(Object.entries(lists).map(([name, rows]) => [`packed.choices.${name}`, JSON.stringify(rows)])),
  ...Object.fromEntries(leftOut.map((place, index) => [`choices.leftOut.${index}`, place])),
});
