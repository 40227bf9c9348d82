// The preview of an uploaded or pasted list, such as a price list. It is one form with the list's columns, questions
// and rows, and the button that imports it. `said` has the settings that the person has made so far (see said.ts).
import type { ComponentChildren } from 'preact';
import { partition, sortBy, uniq } from 'es-toolkit';
import type { ListRow, Remark } from '@jointly/tables';
import { Alert, Card, Hidden, MutationForm, Notice, type MutationFormProps, type TableColumns } from '../../components';
import { keepLongValues } from '../../forms/kept-values';
import { useMemberVisit, useVisit, VisitContext } from '../../visit';
import { countEarlierExceptions } from './answers';
import { Checks, OmittedRows } from './checks';
import { EncodingChoice } from './encoding';
import { remarkText, UpdateButton } from './fields';
import type { LoadedList } from './load-list';
import { Mapping, useConstantNames } from './mapping';
import { NextStep } from './next-step';
import { listOpenFields, OpenQuestions } from './open-questions';
import { AnsweredQuestions } from './questions';
import { Rows } from './rows';
import { isAsked } from './said';
import { Shapes } from './shapes';

/** A row that will be imported. */
export type TakenRow<Value> = ListRow<Value> & { readonly value: Value };

export const takenRows = <Value,>({ rows }: Pick<LoadedList<Value>, 'rows'>) =>
  rows.filter((row): row is TakenRow<Value> => row.status === 'TAKEN');

interface Props<Value> extends MutationFormProps {
  readonly of: LoadedList<Value>;
  /** The columns that show a row as it will be stored. A column with input fields needs the place `full`. */
  readonly columns: TableColumns<TakenRow<Value>>;
  readonly pageSize?: number;
  /** What the rows come to. It stands in place of the rows or their samples. */
  readonly overview?: ComponentChildren;
  /** The heading of the card that has the children. */
  readonly title: ComponentChildren;
  /** The text of the button that imports the list. Without it, there is nothing to import. */
  readonly submit: ComponentChildren;
  /** A `FollowUpTick` that stands beside that button. */
  readonly followUp?: ComponentChildren;
  /** Whether people choose something in the rows. The children then come before them. */
  readonly asksInRows?: boolean;
  /** A field for each open question about a single row. */
  readonly rowQuestions?: readonly ComponentChildren[];
}

/** A list of up to this many rows is shown whole above the children. A longer one shows samples there. */
const mostShownWhole = 12;

const mostNotes = 20;
const longestSheetNames = 1_000;

/** These notes only inform. All others are shown as warnings. */
const harmlessNotes = ['TITLE', 'FOOTNOTES', 'SECTIONS'];

/** Rows with a remark come first, then the corrected ones, and then the rest. */
function rankRow({ remarks, original }: ListRow<unknown>): number {
  if (remarks.length > 0) return 0;
  return original ? 1 : 2;
}

export function ListPreview<Value>({
  of: list,
  columns,
  pageSize,
  overview,
  title,
  submit,
  followUp,
  asksInRows,
  rowQuestions = [],
  values,
  children,
  ...form
}: Props<Value>) {
  const { t, isAlone } = useVisit();
  const { rows, said, encoding } = list;
  const withStatus = (status: ListRow<Value>['status']) => rows.filter((row) => row.status === status);
  const wrongRows = withStatus('WRONG');
  const omittedRows = [...withStatus('LEFT_OUT'), ...withStatus('SKIPPED')];
  const rowsToImport = sortBy(takenRows(list), [rankRow]);
  const doubtfulCount = rowsToImport.filter(({ remarks }) => remarks.length > 0).length;

  const openFields = [...listOpenFields(list), ...rowQuestions];
  const settingsToOmitWrongRows = Object.fromEntries(wrongRows.map(({ place }) => [`out.${place}`, 'true']));
  const constants = useConstantNames(list);
  const isShort = rowsToImport.length <= mostShownWhole;
  const showsAllRowsFirst = isShort && !asksInRows && !overview;
  const group = overview || (asksInRows && !submit) ? 'READ' : 'TAKEN';
  const allRows = (
    <Rows
      group={group}
      rows={rowsToImport}
      showsCells={isShort}
      columns={columns}
      said={said}
      pageSize={pageSize}
      constants={constants}
    />
  );
  return (
    <MutationForm {...form} class="list-preview">
      <Hidden values={{ ...list.carried, ...keepLongValues(isAlone, values) }} />
      {/* The Enter key presses the first button of a form. It must neither confirm the columns nor import the list. */}
      <button class="hide" name="ask" value="{}" formNoValidate tabIndex={-1} aria-hidden="true" />
      <Faults of={list} />
      <OpenQuestions fields={openFields} />
      {encoding && !isAsked(list, 'ENCODING') && (
        <Card>
          <EncodingChoice {...encoding} rows={rows} />
        </Card>
      )}
      <Notes of={list} />
      <Mapping of={list} />
      <AnsweredQuestions of={list} />
      <Rows group="WAITING" rows={withStatus('WAITING')} said={said} pageSize={5} />
      <Rows
        group="WRONG"
        rows={wrongRows}
        constants={constants}
        said={said}
        action={
          <>
            <UpdateButton says={settingsToOmitWrongRows}>
              {t('list.leaveOutAll', { count: wrongRows.length })}
            </UpdateButton>
            <OmittedRows of={list} rows={wrongRows} />
          </>
        }
      />
      {showsAllRowsFirst && allRows}
      {overview ?? (!isShort && <Shapes rows={rowsToImport} columns={columns} said={said} />)}
      <Card title={title}>
        <KeepingTyped>{children}</KeepingTyped>
        {doubtfulCount > 0 && <Notice tone="wait">{t('list.toCheck', { count: doubtfulCount })}</Notice>}
        <Checks of={list} />
      </Card>
      {!showsAllRowsFirst && allRows}
      <Rows group="OTHER" rows={omittedRows} said={said} />
      <NextStep
        of={list}
        openCount={openFields.length}
        wrongCount={wrongRows.length}
        doubtful={{ count: doubtfulCount, group }}
        submit={submit}
      >
        {followUp}
      </NextStep>
    </MutationForm>
  );
}

/** Chooses the notes to show about the list as a whole. The note on unused columns is left to `Mapping`. */
function chooseNotes({ notes, remembered }: LoadedList<unknown>): Remark[] {
  const summaryNotes: Remark[] = [];
  const exceptionCount = countEarlierExceptions(remembered);
  if (exceptionCount > 0) summaryNotes.push({ code: 'EARLIER_EXCEPTIONS', values: { count: exceptionCount } });

  // The notes on other sheets become one note that names them all.
  const sheetNotes = notes.filter(({ code }) => code === 'OTHER_SHEET');
  const sheets = uniq(sheetNotes.map(({ values }) => `${values['sheet']}`));
  if (sheets.length > 0) {
    const text = sheets.join(', ').slice(0, longestSheetNames);
    summaryNotes.push({ code: 'OTHER_SHEET', values: { count: sheets.length, text } });
  }

  // The notes on sections come last, so that those of many sheets don't push a warning beyond the limit.
  const remainingNotes = notes.filter(({ code }) => code !== 'UNUSED_COLUMNS' && code !== 'OTHER_SHEET');
  const [sectionNotes, otherNotes] = partition(remainingNotes, ({ code }) => code === 'SECTIONS');
  const limitedNotes = [...otherNotes, ...sectionNotes].slice(0, mostNotes);
  return [...summaryNotes, ...limitedNotes];
}

function Faults({ of: { faults, kind } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const translateMeaning = ({ meaning = '' }) => t.optional(`list.meanings.${kind.name}.${meaning}`) ?? '';
  return faults.map(({ code, values }) => {
    const subject = kind.constants?.includes(`${values['meaning']}`) ? 'constant' : '';
    return <Alert>{remarkText(t, { code, values: { subject, ...values, meaning: translateMeaning(values) } })}</Alert>;
  });
}

function Notes({ of: list }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  return chooseNotes(list).map((note) => (
    <Notice tone={harmlessNotes.includes(note.code) ? undefined : 'wait'}>{remarkText(t, note)}</Notice>
  ));
}

/**
 * Makes the fields inside it keep their typed texts when the preview is updated. Fields show the sent form's texts only
 * after a refusal, so this passes them the sent form as a refusal without reasons.
 */
export function KeepingTyped({ children }: Pick<MutationFormProps, 'children'>) {
  const visit = useMemberVisit();
  const refused = visit.refused ?? (visit.form && { form: visit.form, reasons: [] });
  return <VisitContext.Provider value={{ ...visit, refused }}>{children}</VisitContext.Provider>;
}
