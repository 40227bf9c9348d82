// The rows of a preview, a page at a time. Each can be corrected or left out.
import { range } from 'es-toolkit';
import { columnName, rowText, textIn, type ListRow } from '@jointly/tables';
import { Card, Row, Table, type CardProps, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { ListField, remarkTexts, UpdateButton } from './fields';
import type { Said } from './said';

interface Props<Shown> extends Pick<CardProps, 'action' | 'note' | 'count'> {
  readonly group: 'WAITING' | 'WRONG' | 'SHAPES' | 'TAKEN' | 'OTHER';
  readonly rows: readonly Shown[];
  /** Without them, each row is shown as the list has it. */
  readonly columns?: TableColumns<Shown>;
  readonly said: Said;
  /** The names of the fields that have one value for all rows, by their meanings. A row can have another. */
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly pageSize?: number | undefined;
}

function pageOf<Shown>({ group, rows, said, pageSize = 50 }: Props<Shown>) {
  const last = Math.ceil(rows.length / pageSize) - 1;
  const page = Math.max(0, Math.min(last, Math.trunc(Number(said[`page.${group}`])) || 0));
  return { page, last, before: page * pageSize, shown: rows.slice(page * pageSize, (page + 1) * pageSize) };
}

export function PagedRows<Shown>(props: Props<Shown>) {
  const { t } = useVisit();
  const { group, rows, columns = {}, note, count, action } = props;
  if (rows.length === 0) return null;
  const title = t(`list.groups.${group}`);
  const total = rows.length;
  const { page, last, before, shown } = pageOf(props);
  const turn = (to: number, key: 'table.previous' | 'table.next') =>
    to >= 0 && to <= last && <UpdateButton says={{ [`page.${group}`]: `${to}` }}>{t(key)}</UpdateButton>;
  const hasFields = group !== 'SHAPES';
  const footer = (hasFields || last > 0) && (
    <Row>
      {hasFields && <UpdateButton />}
      {last > 0 && <small>{t('table.range', { from: before + 1, to: before + shown.length, total })}</small>}
      {turn(page - 1, 'table.previous')}
      {turn(page + 1, 'table.next')}
      {action}
    </Row>
  );
  return (
    <Card title={title} note={note} count={count ?? total} footer={footer} isFlush>
      <Table<Shown> isBare name={title} rows={shown} pageSize={Infinity} columns={columns} />
    </Card>
  );
}

export function Rows<Shown extends ListRow<unknown>>(props: Props<Shown> & { readonly showsCells?: boolean }) {
  const { t } = useVisit();
  const { columns, said, showsCells, constants } = props;
  const isLong = pageOf(props).shown.length > 100;
  // The fields of all rows would make a long page too large, so a row without doubts gets them on request.
  const correction = (row: Shown) => (
    <>
      {showsCells && <OwnCells row={row} />}
      {!isLong || row.original || row.remarks[0] || row.place === said.edit ? (
        <Correction {...{ row, said, constants }} />
      ) : (
        <UpdateButton says={{ edit: row.place }}>{t('list.editRow', { row: row.place })}</UpdateButton>
      )}
    </>
  );
  return (
    <PagedRows<Shown>
      {...props}
      columns={{
        ...(columns ?? { cells: { label: t('list.inFile'), value: ({ cells }) => rowText(cells).slice(0, 200) } }),
        row: { label: t(showsCells ? 'list.inFile' : 'list.row'), place: 'full', cell: correction },
      }}
    />
  );
}

/** The cells that a row was read from, each behind its heading. Without `used`, all of them. */
export function withHeadings({
  cells,
  headings = [],
  used,
}: Pick<ListRow<unknown>, 'cells' | 'headings' | 'used'>): string {
  const filled = [...cells.keys()].filter((index) => textIn(cells[index]) && (!used || used.includes(index)));
  const write = (index: number) =>
    [textIn(headings[index]).slice(0, 60), textIn(cells[index]).replace(/(?<=^.{120}).+/s, '…')]
      .filter(Boolean)
      .join(': ');
  return rowText(filled.slice(0, 30).map(write));
}

export const OwnCells = ({ row }: { readonly row: ListRow<unknown> }) => <small>{withHeadings(row)}</small>;

interface CorrectionProps extends Pick<Props<unknown>, 'said' | 'constants'> {
  readonly row: ListRow<unknown>;
}

/** What is said about a row, and the fields that correct it or leave it out. */
function Correction({ row, said, constants = {} }: CorrectionProps) {
  const { t } = useVisit();
  const { place, status, cells, headings = [], used, original } = row;
  // An open question is asked once, above the rows. Its answer comes before any row is left out.
  const isWaiting = status === 'WAITING';
  const remarks = status === 'WAITING' ? [] : row.remarks;
  // Behind the last heading stand the cells that are too many.
  const isShown = (index: number) => used?.includes(index) || (used && !headings[index] && cells[index]);
  const indexes = range(Math.min(100, Math.max(headings.length, cells.length))).filter(isShown);
  return (
    <>
      {remarkTexts(t, remarks).map((text) => (
        <p class={status === 'WRONG' ? 'error' : undefined}>{text}</p>
      ))}
      {original && <small>{t('list.correctedFrom', { text: rowText(original).slice(0, 200) })}</small>}
      <details class="edit" open={place === said.edit || status === 'WRONG' || status === 'LEFT_OUT'}>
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
            {Object.entries(constants).map(([meaning, field]) => (
              <ListField
                name={`answer.ROW:${meaning}:${place}`}
                label={t('list.inRow', { field, row: place })}
                value={said[`answer.ROW:${meaning}:${place}`] || said[`answer.ALL:${meaning}`]}
                size={14}
              />
            ))}
          </div>
        )}
        {!isWaiting && (
          <ListField
            isTick
            name={`out.${place}`}
            label={t('list.leaveOutRow', { row: place })}
            value={status === 'LEFT_OUT' ? 'true' : ''}
          />
        )}
      </details>
    </>
  );
}
