// The preview of any list: one form with its questions, its columns, the button that imports it, and its rows.
import type { ComponentChildren } from 'preact';
import { sortBy } from 'es-toolkit';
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
import { ListField, remarkText, UpdateButton, withoutSubject } from './fields';
import type { LoadedList } from './load-list';
import { Rows } from './rows';

export type TakenRow<Value> = ListRow<Value> & { readonly value: Value };

export const takenRows = <Value,>({ rows }: Pick<LoadedList<Value>, 'rows'>) =>
  rows.filter((row): row is TakenRow<Value> => row.status === 'TAKEN');

interface Props<Value> extends MutationFormProps {
  readonly of: LoadedList<Value>;
  /** A row as it will be stored. Rows with a remark come first, and the others keep their order. */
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
  const { rows, said, faults, notes, questions, kind } = list;
  const wrong = rows.filter(({ status }) => status === 'WRONG');
  const isReady = faults.length + wrong.length === 0 && questions.every(({ code }) => said[`answer.${code}`]);
  const taken = sortBy(takenRows(list), [({ remarks, original }) => (remarks.length > 0 ? 0 : original ? 1 : 2)]);
  const others = ['LEFT_OUT', 'SKIPPED'].flatMap((wanted) => rows.filter(({ status }) => status === wanted));
  const doubts = taken.filter(({ remarks }) => remarks.length > 0).length;
  const leaveOutAll = Object.fromEntries(wrong.map(({ place }) => [`out.${place}`, 'true']));
  const withMeaning = ({ meaning = '' }) => ({ meaning: t.optional(`list.meanings.${kind.name}.${meaning}`) ?? '' });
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
      {faults.map(({ code, values: own }) => (
        <Alert>{remarkText(t, { code, values: { ...own, ...withMeaning(own) } })}</Alert>
      ))}
      {notes.slice(0, 20).map((note) => (
        <Notice tone={note.code === 'TITLE' ? undefined : 'wait'}>{remarkText(t, note)}</Notice>
      ))}
      <Questions of={list} />
      <ListColumns of={list} isReady={isReady} />
      <Rows
        group="WRONG"
        rows={wrong}
        said={said}
        action={<UpdateButton says={leaveOutAll}>{t('list.leaveOutAll', { count: wrong.length })}</UpdateButton>}
      />
      <Card title={title}>
        <KeepingTyped>{children}</KeepingTyped>
        {doubts > 0 && <Notice tone="wait">{t('list.toCheck', { count: doubts })}</Notice>}
        {others.length > 0 && <Notice>{t('list.notImported', { count: others.length })}</Notice>}
        {!isReady && <Notice tone="wait">{t('list.notReady')}</Notice>}
        {!asksInRows && buttons}
      </Card>
      <Rows group="TAKEN" rows={taken} {...{ columns, said, pageSize }} />
      {asksInRows && buttons}
      <Rows group="OTHER" rows={others} said={said} />
    </MutationForm>
  );
}

/** The fields of the mutation keep their texts when the preview is updated, as they do after a refusal. */
export function KeepingTyped({ children }: Pick<MutationFormProps, 'children'>) {
  const visit = useMemberVisit();
  const refused = visit.refused ?? (visit.form && { form: visit.form, reasons: [] });
  return <VisitContext.Provider value={{ ...visit, refused }}>{children}</VisitContext.Provider>;
}

function Questions({ of: { questions, said } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  if (questions.length === 0) return null;
  return (
    <Card title={t('list.questionsTitle')} footer={<UpdateButton />}>
      {sortBy(questions, ['code']).map(({ code, values, options }) => {
        const labels = options.map(
          (one) => [one, t.optional(`list.answers.${withoutSubject(code)}.${one}`, values) ?? one] as const,
        );
        return (
          <ListField
            name={`answer.${code}`}
            label={t.optional(`list.questions.${withoutSubject(code)}`, values)}
            value={said[`answer.${code}`]}
            {...(labels.length > 0 ? { type: 'radio', options: Object.fromEntries(labels) } : { size: 8 })}
          />
        );
      })}
    </Card>
  );
}

/** More columns than this would push the rows out of sight, so they are folded away while nothing is wrong. */
const mostOpenColumns = 12;

/** Each column with its first values, and a choice of what it contains. */
function ListColumns({ of: list, isReady }: { readonly of: LoadedList<unknown>; readonly isReady: boolean }) {
  const { t } = useVisit();
  const { columns, kind, remembered } = list;
  if (columns.length === 0) return null;
  const options = { ...t.labels(`list.meanings.${kind.name}`, kind.meanings as never[]), none: t('list.leaveOut') };
  const fields = (
    <>
      <div class="group inline">
        {columns.map(({ column, heading, examples, meaning }) => (
          <ListField
            name={`column.${column}`}
            label={t('list.meaningOf', { column: `${column}${heading && `: ${heading}`}` })}
            hint={examples.join(' · ').replace(/(?<=^.{40}).+/s, '…') || '–'}
            value={meaning}
            options={options}
          />
        ))}
      </div>
      <Row>
        <UpdateButton />
      </Row>
    </>
  );
  return (
    <Card title={t('list.columns')} note={t(remembered ? 'list.remembered' : 'list.columnsHelp')}>
      {isReady && columns.length > mostOpenColumns ? (
        <details>
          <summary>{t('list.showColumns', { count: columns.length })}</summary>
          <div class="stack">{fields}</div>
        </details>
      ) : (
        fields
      )}
    </Card>
  );
}
