// In the preview of an imported spreadsheet, one answer can settle how many similar rows are read, as in "36 rows such
// as Carrots: one kilogram". The rows that one question is about are a group, and this file has the field for each
// group. The person can also form groups by any column that has few different texts, which is the question `GROUP_BY`.
//
// `list.said` has the person's settings so far. The answer to a question is its setting `answer.<code>`.
import { sortBy } from 'es-toolkit';
import type { Question } from '@jointly/tables';
import { useVisit } from '../../visit';
import { isAboutGroup, withoutSubject } from './answers';
import { describeColumn, ListField, shorten, useOptionLabels, withHeadings } from './fields';
import type { LoadedList } from './load-list';
import { isAnswered, isAsked } from './said';

interface Props {
  readonly of: LoadedList<unknown>;
}

/** Counts the rows that depend on the answer to a question. A payment and its fee are one row. */
export const countRowsAsking = ({ rows }: Props['of'], code: string): number =>
  new Set(rows.filter(({ asked }) => asked?.includes(code)).map(({ place }) => place)).size;

/** The groups that have their answers. The others stand among the open questions. */
export function GroupFields({ of: list }: Props) {
  const answered = list.questions.filter((question) => isAboutGroup(question.code) && isAnswered(question, list.said));
  const canBeGrouped = (list.groupColumns?.length ?? 0) > 0 || Boolean(list.said['answer.GROUP_BY']);
  const offersColumns = canBeGrouped && !isAsked(list, 'GROUP_BY');
  if (answered.length === 0 && !offersColumns) return null;
  return (
    <div class="row-groups">
      {offersColumns && <GroupColumnField of={list} />}
      {sortBy(answered, ['code']).map((question) => (
        <GroupField of={list} question={question} />
      ))}
    </div>
  );
}

/** The choice of the column that forms the groups. If it is an open `question`, nothing is chosen in advance. */
export function GroupColumnField({ of: list, question }: Props & { readonly question?: Question }) {
  const { t } = useVisit();
  const { columns, groupColumns = [], kind, said } = list;
  const answer = said['answer.GROUP_BY'];
  const offered = columns.filter(({ column }) => groupColumns.includes(column) || column === answer);
  const labels = offered.map((column) => [column.column, describeColumn(column, 3)] as const);
  return (
    <ListField
      name="answer.GROUP_BY"
      label={(question && t.optional(`list.questions.GROUP_BY.${kind.name}`, question.values)) ?? t('list.groupBy')}
      hint={question && t('list.groupByHelp')}
      value={question ? '' : answer || 'NONE'}
      blank={question && ''}
      options={{ NONE: t('list.noGroups'), ...Object.fromEntries(labels) }}
    />
  );
}

export function GroupField({ of: list, question }: Props & { readonly question: Question }) {
  const { t } = useVisit();
  const { code, values } = question;
  const count = countRowsAsking(list, code);
  const text = shorten(`${values['text'] ?? ''}`, 40) || '–';
  const isOpen = !isAnswered(question, list.said);
  const label = t.optional(`list.rowGroups.${withoutSubject(code)}`, { ...values, text, count });
  const example = list.rows.find(({ place }) => place === values['row']);
  return (
    <ListField
      name={`answer.${code}`}
      label={isOpen ? t('list.askGroup', { list: list.kind.name, rows: label ?? '' }) : label}
      hint={isOpen && example && shorten(withHeadings(example), 200)}
      value={list.said[`answer.${code}`]}
      blank={isOpen ? '' : undefined}
      options={useOptionLabels(list, question)}
    />
  );
}
