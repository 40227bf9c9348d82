// The inputs with which a person corrects one row of an imported list, or leaves it out. A row's `place` is its number
// in the spreadsheet, and `used` has the indexes of the cells that were read. `said` has the settings that the person
// has made so far (see said.ts).
import type { ComponentChildren } from 'preact';
import { range } from 'es-toolkit';
import { columnName, rowText, textIn, type ListRow, type Remark } from '@jointly/tables';
import { useVisit } from '../../visit';
import { useConstantNames } from './constants';
import { ListField, remarkTexts, useOptionLabels } from './fields';
import type { LoadedList } from './load-list';
import { findValueOfAllRows, type Said } from './said';

const mostEditableCells = 100;
const longestRowText = 200;

interface Props {
  readonly of: LoadedList<unknown>;
  readonly row: ListRow<unknown>;
}

/** The value that the person typed for a field such as "tax": for this row alone, or else for all rows. */
const findTypedValue = (said: Said, meaning: string, place: string) =>
  said[`answer.ROW:${meaning}:${place}`] || findValueOfAllRows(said, meaning);

/**
 * A remark on a row, such as that "abc" is no number, usually names the column of the text that it quotes. A value that
 * was typed for all rows has no column, so the name of its field is put there.
 */
function nameTypedFields({ row, of: { said } }: Props, constants: Said): Remark[] {
  return row.remarks.map(({ code, values }) => {
    const isQuoted = ([meaning]: [string, string]) =>
      findTypedValue(said, meaning, row.place)?.trim() === values['text'];
    const [, field] = Object.entries(constants).find(isQuoted) ?? [];
    return { code, values: field && !values['column'] ? { ...values, column: field } : values };
  });
}

/** The inputs for the cells that a row was read from, and for its exceptions from the values for all rows. */
function CellInputs({ row, of: list }: Props) {
  const { t } = useVisit();
  const constants = useConstantNames(list);
  const { place, cells, headings = [], used = [] } = row;
  // A filled cell without a heading is one too many, and the person may have to empty it.
  const isSurplus = (index: number) => !headings[index] && cells[index];
  const cellCount = Math.min(mostEditableCells, Math.max(headings.length, cells.length));
  const indexes = range(cellCount).filter((index) => used.includes(index) || isSurplus(index));
  return (
    <div class="group inline">
      {indexes.map((index) => {
        // The column's letter goes before the row's number: "Seed!6" becomes "Seed!C6".
        const cell = place.replace(/\d+$/, (rowNumber) => `${columnName(index)}${rowNumber}`);
        const label = t('list.cell', { cell });
        return (
          <ListField
            name={`cell.${cell}`}
            label={label}
            hint={headings[index]}
            value={textIn(cells[index])}
            size={14}
          />
        );
      })}
      {Object.entries(constants).map(([meaning, field]) => (
        <ListField
          name={`answer.ROW:${meaning}:${place}`}
          label={t('list.inRow', { field, row: place })}
          value={findTypedValue(list.said, meaning, place)}
          size={14}
        />
      ))}
      <OwnChoice of={list} row={row} />
    </div>
  );
}

/** Lets one row have another unit, direction or kind than the file or its group gives it. */
function OwnChoice({ of: list, row: { place, status } }: Props) {
  const { t } = useVisit();
  const options = list.kind.groups?.options ?? [];
  const labels = useOptionLabels(list, { code: 'GROUP', options, values: {} });
  if (options.length === 0) return null;
  return (
    <ListField
      name={`answer.ROW_IS:${place}`}
      label={t.optional(`list.rowIs.${list.kind.name}`, { row: place })}
      value={list.said[`answer.ROW_IS:${place}`]}
      blank={status === 'WRONG' ? '' : t('list.answers.GROUP.AS_READ')}
      options={labels}
    />
  );
}

interface CorrectionProps extends Props {
  readonly isOneOfMany: boolean;
  readonly children: ComponentChildren;
}

/** Shows the remarks on a row, and the inputs that correct it or leave it out. */
export function Correction({ of: list, row, isOneOfMany, children }: CorrectionProps) {
  const { t } = useVisit();
  const constants = useConstantNames(list);
  const { said } = list;
  const { place, status, used, original } = row;
  if (status === 'LEFT_OUT' && !said[`out.${place}`]) return <p>{t('list.leftOutWithGroup', { row: place })}</p>;
  // A waiting row depends on a question above the rows. Until that is answered, it has no remarks and no "leave out".
  const isWaiting = status === 'WAITING';
  const remarks = isWaiting ? [] : nameTypedFields({ of: list, row }, constants);
  const isUnfolded = place === said.edit || (status === 'WRONG' && !isOneOfMany) || status === 'LEFT_OUT';
  return (
    <>
      {remarkTexts(t, remarks).map((text) => (
        <p class={status === 'WRONG' ? 'error' : undefined}>{text}</p>
      ))}
      {original && <small>{t('list.correctedFrom', { text: rowText(original).slice(0, longestRowText) })}</small>}
      <details class="edit" open={isUnfolded}>
        <summary>{t('list.editRow', { row: place })}</summary>
        {status !== 'LEFT_OUT' && used && <CellInputs of={list} row={row} />}
        {!isWaiting && (
          <ListField
            isTick
            name={`out.${place}`}
            label={t('list.leaveOutRow', { row: place })}
            value={status === 'LEFT_OUT' ? 'true' : ''}
          />
        )}
        {children}
      </details>
    </>
  );
}
