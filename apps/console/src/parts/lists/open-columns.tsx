// The open questions about the columns of an imported list: a field that no column has, or that several have.
import { intersection, uniq } from 'es-toolkit';
import { useVisit } from '../../visit';
import { ConstantField, listConstants } from './constants';
import { describeColumn, ListField, useFieldName } from './fields';
import type { LoadedList } from './load-list';
import { isAsked } from './said';
import { SourceFields } from './source';

type List = LoadedList<unknown>;

/** Lists the meanings for which the person has to choose a column. */
export function listOpenMeanings({ faults, questions }: List): string[] {
  const aboutColumns = [...faults, ...questions].filter(({ code }) => /^(?:NO_COLUMN$|COLUMN:)/.test(code));
  return uniq(aboutColumns.map(({ values }) => `${values['meaning']}`));
}

/** Lists the values for all rows that can stand in for a missing column, as a payer can for the members. */
export function listStandIns(list: List, meaning: string): string[] {
  const alternatives = list.kind.needs.find((group) => group.includes(meaning)) ?? [meaning];
  const isMissing = list.faults.some(({ values }) => values['meaning'] === meaning);
  return isMissing ? intersection(listConstants(list), alternatives) : [];
}

/** Whether the person has to choose the sheet, or the row with the headings. */
export const isSourceOpen = (list: List): boolean => isAsked(list, 'SHEET', 'HEADING_ROW');

export function listOpenColumnFields(list: List) {
  const fields = listOpenMeanings(list).map((meaning) => <ColumnChoice of={list} meaning={meaning} />);
  return list.source && isSourceOpen(list) ? [<SourceFields {...list.source} />, ...fields] : fields;
}

function ColumnChoice({ of: list, meaning }: { readonly of: List; readonly meaning: string }) {
  const { t } = useVisit();
  const question = list.questions.find(({ code }) => code === `COLUMN:${meaning}`);
  const columns = list.columns.map((column) => [column.column, describeColumn(column)] as const);
  return (
    <>
      <ListField
        name={`field.${meaning}.0`}
        label={useFieldName(list)(meaning)}
        hint={question ? t.optional('list.questions.COLUMN', question.values) : t('list.chooseColumn')}
        blank=""
        options={{ none: t('list.leaveOut'), ...Object.fromEntries(columns) }}
      />
      {listStandIns(list, meaning).map((constant) => (
        <ConstantField of={list} meaning={constant} />
      ))}
    </>
  );
}
