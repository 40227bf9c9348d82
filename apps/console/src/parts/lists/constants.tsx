// When a spreadsheet is imported, the person can type a value once for all rows, such as a tax rate. This file has the
// fields for these "constants". A "meaning" is the field that a column fills, such as "tax". If a column has the same
// meaning as a constant, the constant fills only its empty cells.
//
// `list.said` has the settings that the person has made so far. The constant for "tax" is its setting `answer.ALL:tax`.
import { columnIndex, textIn } from '@jointly/tables';
import { useVisit } from '../../visit';
import { ListField, useFieldName } from './fields';
import type { LoadedList } from './load-list';

type List = LoadedList<unknown>;

const findColumn = ({ columns }: List, meaning: string) => columns.find((column) => column.meaning === meaning);

function hasEmptyCells(list: List, meaning: string): boolean {
  const column = findColumn(list, meaning)?.column;
  const entries = list.rows.filter(({ status }) => status !== 'SKIPPED' && status !== 'LEFT_OUT');
  return !column || entries.some(({ cells }) => textIn(cells[columnIndex(column)]) === '');
}

/**
 * Lists the meanings for which a constant is offered. Those that the import asks for are shown among its questions
 * instead.
 */
export function listConstants(list: List): string[] {
  const isAsked = (meaning: string) => list.questions.some(({ code }) => code === `ALL:${meaning}`);
  const isOfUse = (meaning: string) => list.said[`answer.ALL:${meaning}`] || hasEmptyCells(list, meaning);
  const constants = list.columns.length > 0 ? (list.kind.constants ?? []) : [];
  return constants.filter((meaning) => !isAsked(meaning) && isOfUse(meaning));
}

/** The names of the fields that have one value for all rows and no column, by their meanings. */
export function useConstantNames(list: List): Record<string, string> {
  const nameOf = useFieldName(list);
  const typed = (list.kind.constants ?? []).filter((meaning) => list.said[`answer.ALL:${meaning}`]);
  const withoutColumn = typed.filter((meaning) => !findColumn(list, meaning));
  return Object.fromEntries(withoutColumn.map((meaning) => [meaning, nameOf(meaning)]));
}

export function ConstantField({ of: list, meaning }: { readonly of: List; readonly meaning: string }) {
  const { t } = useVisit();
  const field = useFieldName(list)(meaning);
  return (
    <ListField
      name={`answer.ALL:${meaning}`}
      label={t(findColumn(list, meaning) ? 'list.forEmptyCells' : 'list.forAllRows', { field })}
      hint={t.optional(`list.forAllRows.${meaning}`)}
      value={list.said[`answer.ALL:${meaning}`]}
    />
  );
}
