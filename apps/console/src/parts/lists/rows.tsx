// The rows of a preview, a page at a time. Each can be corrected or left out.
import { range } from 'es-toolkit';
import { columnName, rowText, textIn, type ListRow } from '@jointly/tables';
import { Card, Row, Table, type CardProps, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { ListField, remarkText, UpdateButton } from './fields';
import type { Said } from './said';

interface Props<Shown> extends Pick<CardProps, 'action'> {
  readonly group: 'WRONG' | 'TAKEN' | 'OTHER';
  readonly rows: readonly Shown[];
  /** Without them, each row is shown as the list has it. */
  readonly columns?: TableColumns<Shown>;
  readonly said: Said;
  readonly pageSize?: number | undefined;
}

export function Rows<Shown extends ListRow<unknown>>({
  group,
  rows,
  columns,
  said,
  pageSize = 50,
  action,
}: Props<Shown>) {
  const { t } = useVisit();
  if (rows.length === 0) return null;
  const [title, total] = [t(`list.groups.${group}`), rows.length];
  const last = Math.ceil(total / pageSize) - 1;
  const page = Math.max(0, Math.min(last, Math.trunc(Number(said[`page.${group}`])) || 0));
  const shown = rows.slice(page * pageSize, (page + 1) * pageSize);
  const turn = (to: number, key: 'table.previous' | 'table.next') =>
    to >= 0 && to <= last && <UpdateButton says={{ [`page.${group}`]: `${to}` }}>{t(key)}</UpdateButton>;
  // The fields of all rows would make a long page too large, so a row without doubts gets them on request.
  const correction = (row: Shown) =>
    shown.length <= 100 || row.original || row.remarks[0] || row.place === said.edit ? (
      <Correction row={row} isOpen={row.place === said.edit} />
    ) : (
      <UpdateButton says={{ edit: row.place }}>{t('list.editRow', { row: row.place })}</UpdateButton>
    );
  const footer = (
    <Row>
      <UpdateButton />
      {last > 0 && (
        <small>{t('table.range', { from: page * pageSize + 1, to: page * pageSize + shown.length, total })}</small>
      )}
      {turn(page - 1, 'table.previous')}
      {turn(page + 1, 'table.next')}
      {action}
    </Row>
  );
  return (
    <Card title={title} count={total} footer={footer} isFlush>
      <Table<Shown>
        isBare
        name={title}
        rows={shown}
        pageSize={Infinity}
        columns={{
          ...(columns ?? { cells: { label: t('list.inFile'), value: ({ cells }) => rowText(cells).slice(0, 200) } }),
          row: { label: t('list.row'), place: 'full', cell: correction },
        }}
      />
    </Card>
  );
}

/** What is said about a row, and the fields that correct it or leave it out. */
function Correction({ row, isOpen }: { readonly row: ListRow<unknown>; readonly isOpen: boolean }) {
  const { t } = useVisit();
  const { place, status, remarks, cells, headings = [], used, original } = row;
  // Behind the last heading stand the cells that are too many.
  const isShown = (index: number) => used?.includes(index) || (used && !headings[index] && cells[index]);
  const indexes = range(Math.min(100, Math.max(headings.length, cells.length))).filter(isShown);
  return (
    <>
      {remarks.map((remark) => (
        <p class={status === 'WRONG' ? 'error' : undefined}>{remarkText(t, remark)}</p>
      ))}
      {original && <small>{t('list.correctedFrom', { text: rowText(original).slice(0, 200) })}</small>}
      <details class="edit" open={isOpen || status === 'WRONG' || status === 'LEFT_OUT'}>
        <summary>{t('list.editRow', { row: place })}</summary>
        {status !== 'LEFT_OUT' && used && (
          <div class="group inline">
            {indexes.map((index) => {
              const cell = place.replace(/\d+$/, `${columnName(index)}$&`);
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
          </div>
        )}
        <ListField
          isTick
          name={`out.${place}`}
          label={t('list.leaveOutRow', { row: place })}
          value={status === 'LEFT_OUT' ? 'true' : ''}
        />
      </details>
    </>
  );
}
