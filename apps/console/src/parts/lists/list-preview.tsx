// The preview of any list: one form with its columns, its questions, its rows, and the button that imports it.
import type { ComponentChildren } from 'preact';
import { sortBy, uniq } from 'es-toolkit';
import type { ListRow } from '@jointly/tables';
import {
  Alert,
  Card,
  Hidden,
  MutationForm,
  Notice,
  Row,
  type MutationFormProps,
  type TableColumns,
} from '../../components';
import { keepLongValues } from '../../forms/kept-values';
import { useMemberVisit, useVisit, VisitContext } from '../../visit';
import { countEarlierExceptions } from './answers';
import { EncodingChoice } from './encoding';
import { remarkText, UpdateButton } from './fields';
import type { LoadedList } from './load-list';
import { Mapping, useConstantNames } from './mapping';
import { Questions } from './questions';
import { Rows } from './rows';
import { isAnswered } from './said';
import { Shapes } from './shapes';

export type TakenRow<Value> = ListRow<Value> & { readonly value: Value };

export const takenRows = <Value,>({ rows }: Pick<LoadedList<Value>, 'rows'>) =>
  rows.filter((row): row is TakenRow<Value> => row.status === 'TAKEN');

interface Props<Value> extends MutationFormProps {
  readonly of: LoadedList<Value>;
  /** A row as it will be stored. Rows with a remark come first, and the others keep their order. A column with fields has the place `full`. */
  readonly columns: TableColumns<TakenRow<Value>>;
  readonly pageSize?: number;
  /** The heading of the card that has the children and the button. */
  readonly title: ComponentChildren;
  /** The text of the button that imports the list. Without it, there is nothing to import. */
  readonly submit: string | false;
  /** A `FollowUpButton` beside it. */
  readonly followUp?: ComponentChildren;
  /** Whether people choose something in the rows. The button then comes after them. */
  readonly asksInRows?: boolean;
}

/** So many rows stand above the button themselves. Of a longer list, one row of each shape does. */
const mostShownWhole = 12;

export function ListPreview<Value>({
  of: list,
  columns,
  pageSize,
  title,
  submit,
  followUp,
  asksInRows,
  values,
  children,
  ...form
}: Props<Value>) {
  const { t, isAlone } = useVisit();
  const { rows, said, faults, questions, isConfirmed } = list;
  const withStatus = (...wanted: ListRow<Value>['status'][]) =>
    wanted.flatMap((one) => rows.filter(({ status }) => status === one));
  const wrong = withStatus('WRONG');
  const others = withStatus('LEFT_OUT', 'SKIPPED');
  const isClear = faults.length + wrong.length === 0 && questions.every((question) => isAnswered(question, said));
  const isReady = isClear && isConfirmed;
  const taken = sortBy(takenRows(list), [({ remarks, original }) => (remarks.length > 0 ? 0 : original ? 1 : 2)]);
  const doubts = taken.filter(({ remarks }) => remarks.length > 0).length;
  const leaveOutAll = Object.fromEntries(wrong.map(({ place }) => [`out.${place}`, 'true']));
  const constants = useConstantNames(list);
  const isShort = taken.length <= mostShownWhole;
  const allRows = <Rows group="TAKEN" rows={taken} showsCells={isShort} {...{ columns, said, pageSize, constants }} />;
  const buttons = (
    <Row>
      {isReady && submit && <button class="primary">{submit}</button>}
      {isReady && submit && followUp}
      <UpdateButton />
      <a href="">{t('list.chooseAnother')}</a>
    </Row>
  );
  return (
    <MutationForm {...form} class="stack">
      <Hidden values={{ ...list.carried, ...keepLongValues(isAlone, values) }} />
      {list.encoding && <EncodingChoice {...list.encoding} rows={rows} />}
      <Remarks of={list} />
      <Mapping of={list} />
      <Questions of={list} />
      <Rows group="WAITING" rows={withStatus('WAITING')} said={said} pageSize={5} />
      <Rows
        group="WRONG"
        rows={wrong}
        constants={constants}
        said={said}
        action={<UpdateButton says={leaveOutAll}>{t('list.leaveOutAll', { count: wrong.length })}</UpdateButton>}
      />
      {isShort ? !asksInRows && allRows : <Shapes rows={taken} {...{ columns, said }} />}
      <Card title={title}>
        <KeepingTyped>{children}</KeepingTyped>
        {doubts > 0 && <Notice tone="wait">{t('list.toCheck', { count: doubts })}</Notice>}
        {others.length > 0 && <Notice>{t('list.notImported', { count: others.length })}</Notice>}
        {!isReady && <Notice tone="wait">{t(isClear ? 'list.notConfirmed' : 'list.notReady')}</Notice>}
        {!asksInRows && buttons}
      </Card>
      {(!isShort || asksInRows) && allRows}
      {asksInRows && buttons}
      <Rows group="OTHER" rows={others} said={said} />
    </MutationForm>
  );
}

/** What is said about the list as a whole. Its unused columns are named beside the used ones. */
function Remarks({ of: { faults, notes, kind, remembered } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const withMeaning = ({ meaning = '' }) => ({ meaning: t.optional(`list.meanings.${kind.name}.${meaning}`) ?? '' });
  const sheets = uniq(notes.flatMap(({ code, values }) => (code === 'OTHER_SHEET' ? `${values['sheet']}` : [])));
  const others = notes.filter(({ code }) => code !== 'UNUSED_COLUMNS' && code !== 'OTHER_SHEET');
  const exceptions = countEarlierExceptions(remembered);
  const shown = [
    ...(exceptions > 0 ? [{ code: 'EARLIER_EXCEPTIONS', values: { count: exceptions } }] : []),
    ...(sheets.length > 0
      ? [{ code: 'OTHER_SHEET', values: { count: sheets.length, text: sheets.join(', ').slice(0, 1_000) } }]
      : []),
    // The categories of many sheets must not take the place of a warning.
    ...sortBy(others, [({ code }) => Number(code === 'SECTIONS')]).slice(0, 20),
  ];
  return (
    <>
      {faults.map(({ code, values }) => (
        <Alert>{remarkText(t, { code, values: { ...values, ...withMeaning(values) } })}</Alert>
      ))}
      {shown.map((note) => (
        <Notice tone={['TITLE', 'FOOTNOTES', 'SECTIONS'].includes(note.code) ? undefined : 'wait'}>
          {remarkText(t, note)}
        </Notice>
      ))}
    </>
  );
}

/** The fields of the mutation keep their texts when the preview is updated, as they do after a refusal. */
export function KeepingTyped({ children }: Pick<MutationFormProps, 'children'>) {
  const visit = useMemberVisit();
  const refused = visit.refused ?? (visit.form && { form: visit.form, reasons: [] });
  return <VisitContext.Provider value={{ ...visit, refused }}>{children}</VisitContext.Provider>;
}
