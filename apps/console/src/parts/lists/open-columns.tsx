// When a spreadsheet is imported, each column gets a "meaning": the field that it fills, such as "price". If no column
// seems to have a needed meaning, or several do, the person has to choose one. This file has the fields for that
// choice.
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

/**
 * Lists the fields for which one value, typed for all rows, can replace the missing column. For example, a list needs
 * no column of members if one payer is typed for all of it.
 */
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
