// The preview of an uploaded or pasted list, such as a price list. It is one form with the list's columns, questions
// and rows, and the button that imports it. `said` has the settings that the person has made so far (see said.ts).
import type { ComponentChildren } from 'preact';
import { partition, sortBy, uniq, uniqBy } from 'es-toolkit';
import { sumUpOmitted, type ListRow, type Remark } from '@jointly/tables';
import { Alert, Card, Hidden, MutationForm, Notice, type MutationFormProps, type TableColumns } from '../../components';
import { keepLongValues } from '../../forms/kept-values';
import { useMemberVisit, useVisit, VisitContext } from '../../visit';
import { countEarlierExceptions } from './answers';
import { Checks, OmittedRows } from './checks';
import { EncodingChoice } from './encoding';
import { remarkText, UpdateButton } from './fields';
import { takenRows, type LoadedList, type TakenRow } from './load-list';
import { NextStep } from './next-step';
import { listOpenFields, OpenQuestions } from './open-questions';
import { Reading } from './reading';
import { Rows } from './rows';
import { isAsked } from './said';

interface Props<Value> extends Pick<MutationFormProps, 'mutation' | 'then' | 'done' | 'values' | 'children'> {
  readonly of: LoadedList<Value>;
  /** The columns that show a row as it will be stored. A column with input fields needs the place `full`. */
  readonly columns: TableColumns<TakenRow<Value>>;
  /** Stand in for `columns` in the grid, where a result has only one line. */
  readonly briefColumns?: TableColumns<TakenRow<Value>>;
  readonly pageSize?: number;
  /** What the rows come to. It stands in place of the rows. */
  readonly overview?: ComponentChildren;
  readonly belowRows?: ComponentChildren;
  /** The heading of the card that has the children. */
  readonly title: ComponentChildren;
  /** The text of the button that imports the list. Without it, there is nothing to import. */
  readonly submit: ComponentChildren;
  /** A `FollowUpTick` that stands beside that button. */
  readonly followUp?: ComponentChildren;
  /** Whether people choose something in the rows. */
  readonly asksInRows?: boolean;
  /** Whether the table of rows says something about a row that the grid doesn't. The table is not folded then. */
  readonly tellsMore?: (row: TakenRow<Value>) => boolean;
  /** Such rows are folded into one line. */
  readonly needsNoChoice?: (row: TakenRow<Value>) => boolean;
  /** What else the person can do with a row. It is folded away with the inputs that correct the row. */
  readonly rareSteps?: (row: TakenRow<Value>) => ComponentChildren;
  /** A field for each open question about a single row. */
  readonly rowQuestions?: readonly ComponentChildren[];
}

const mostNotes = 20;
const longestSheetNames = 1_000;

/** These notes only inform. All others are shown as warnings. */
const harmlessNotes = ['TITLE', 'FOOTNOTES', 'SECTIONS'];

const needsLook = ({ remarks, original }: ListRow<unknown>): boolean => remarks.length > 0 || Boolean(original);

/** A longer list does not fit on one page. */
const mostRowsInOrder = 50;

/** Rows with a remark come first, and then the corrected ones. In a long list, one row of each shape follows. */
function orderRows<Value>({ of: list, asksInRows }: Props<Value>): TakenRow<Value>[] {
  const rows = takenRows(list);
  const samples = new Set(rows.length > mostRowsInOrder && !asksInRows ? uniqBy(rows, ({ shape }) => shape) : []);
  const rank = (row: TakenRow<Value>) => {
    if (needsLook(row)) return row.remarks.length > 0 ? 0 : 1;
    return samples.has(row) ? 2 : 3;
  };
  return sortBy(rows, [rank]);
}

export function ListPreview<Value>(props: Props<Value>) {
  const { of: list, columns, submit, followUp, rowQuestions = [], mutation, then, done, values } = props;
  const { isAlone } = useVisit();
  const { rows, encoding } = list;
  const withStatus = (status: ListRow<Value>['status']) => rows.filter((row) => row.status === status);
  const openFields = [...listOpenFields(list), ...rowQuestions];
  const doubtfulCount = takenRows(list).filter(({ remarks }) => remarks.length > 0).length;
  const reading = <Reading of={list} resultColumns={props.briefColumns ?? columns} isFolded={!showsFile(props)} />;
  return (
    <MutationForm {...{ mutation, then, done }} class="list-preview">
      <Hidden values={{ ...list.carried, ...keepLongValues(isAlone, values) }} />
      {/* The Enter key presses the first button of a form. It must neither confirm the columns nor import the list. */}
      <button class="hide" name="ask" value="{}" formNoValidate tabIndex={-1} aria-hidden="true" />
      <Faults of={list} />
      <OpenQuestions of={list} fields={openFields} />
      {encoding && !isAsked(list, 'ENCODING') && (
        <Card>
          <EncodingChoice {...encoding} rows={rows} />
        </Card>
      )}
      <Notes of={list} />
      {showsFile(props) && reading}
      <WrongRows of={list} rows={withStatus('WRONG')} />
      <Result {...props} />
      <Rows of={list} group="WAITING" rows={withStatus('WAITING')} pageSize={5} isFolded />
      <Rows
        of={list}
        group="OTHER"
        rows={[...withStatus('LEFT_OUT'), ...withStatus('SKIPPED')]}
        isFolded={!hasOmissions(list)}
      />
      {props.belowRows}
      {!showsFile(props) && reading}
      <NextStep
        of={list}
        openCount={openFields.length}
        wrongCount={withStatus('WRONG').length}
        doubtful={{ count: doubtfulCount, group: chooseGroup(props) }}
        submit={submit}
      >
        {followUp}
      </NextStep>
    </MutationForm>
  );
}

/**
 * Whether the grid leads the page. It does for a new layout, and while the columns are not confirmed. If the person has
 * to choose something in the rows, these take its place once the columns are confirmed.
 */
function showsFile<Value>({ of: { isConfirmed, remembered, columns }, asksInRows }: Props<Value>): boolean {
  const isNewLayout = columns.length > 0 && !remembered;
  return !isConfirmed || (isNewLayout && !asksInRows);
}

/** Whether entries are left out, or a skipped row has a warning beside its reason. A total is no entry. */
const hasOmissions = ({ rows }: LoadedList<unknown>): boolean =>
  sumUpOmitted(rows.filter(({ status }) => status !== 'WRONG')).count > 0 ||
  rows.some(({ status, remarks }) => status === 'SKIPPED' && remarks.length > 1);

const chooseGroup = <Value,>({ overview, asksInRows, submit }: Props<Value>) =>
  overview || (asksInRows && !submit) ? 'READ' : 'TAKEN';

function WrongRows({
  of: list,
  rows,
}: {
  readonly of: LoadedList<unknown>;
  readonly rows: readonly ListRow<unknown>[];
}) {
  const { t } = useVisit();
  const settingsToOmitThem = Object.fromEntries(rows.map(({ place }) => [`out.${place}`, 'true']));
  const action = (
    <>
      <UpdateButton says={settingsToOmitThem}>{t('list.leaveOutAll', { count: rows.length })}</UpdateButton>
      <OmittedRows of={list} rows={rows} />
    </>
  );
  return <Rows of={list} group="WRONG" rows={rows} action={action} />;
}

/** What the import comes to, with the rows that it takes. They are folded while the grid or an overview shows them. */
function Result<Value>(props: Props<Value>) {
  const { of: list, columns, pageSize, overview, title, needsNoChoice, rareSteps, children } = props;
  const rows = orderRows(props);
  return (
    <>
      {overview}
      <Card title={title}>
        <KeepingTyped>{children}</KeepingTyped>
        <Checks of={list} />
      </Card>
      <Rows
        of={list}
        group={chooseGroup(props)}
        isFolded={
          (showsFile(props) || Boolean(overview)) && !rows.some((row) => needsLook(row) || props.tellsMore?.(row))
        }
        {...{ rows, columns, pageSize, needsNoChoice, rareSteps }}
      />
    </>
  );
}

/** Chooses the notes to show about the list as a whole. The note on unused columns is left to `Reading`. */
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
