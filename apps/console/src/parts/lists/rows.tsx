// The rows in the preview of an imported list, a page at a time. Each row can be corrected or left out.
// A row's `place` is its number in the spreadsheet, and `used` has the indexes of the cells that were read. A corrected
// row has its `original` cells too. `said` has the settings that the person has made so far (see said.ts).
import { range } from 'es-toolkit';
import { columnName, rowText, textIn, type ListRow, type Remark } from '@jointly/tables';
import { Card, Row, Table, type CardProps, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { ListField, remarkTexts, UpdateButton } from './fields';
import { findValueOfAllRows, type Said } from './said';

interface Props<PreviewRow> extends Pick<CardProps, 'action' | 'note' | 'count'> {
  readonly group: 'WAITING' | 'WRONG' | 'SHAPES' | 'ACTIONS' | 'TAKEN' | 'READ' | 'OTHER';
  readonly rows: readonly PreviewRow[];
  /** Without columns, each row is shown as the file has it. */
  readonly columns?: TableColumns<PreviewRow>;
  readonly said: Said;
  /** The names of the fields that have one value for all rows, by their meanings. A row can override the value. */
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly pageSize?: number | undefined;
}

/** On a page with more rows than this, a row without doubts gets its inputs only on request. */
const mostRowsWithInputs = 100;
/** With more rows than this, the inputs of wrong rows are folded too. */
const mostUnfoldedRows = 10;
const mostEditableCells = 100;
const mostDescribedCells = 30;
const longestHeading = 60;
const longestRowText = 200;

/** Matches all that follows the first 120 characters of a text. */
const endOfLongCell = /(?<=^.{120}).+/s;

/** Selects the rows of the page that the person has turned to. Pages are counted from 0. */
function selectPage<PreviewRow>({ group, rows, said, pageSize = 50 }: Props<PreviewRow>) {
  const lastPage = Math.ceil(rows.length / pageSize) - 1;
  const requestedPage = Math.trunc(Number(said[`page.${group}`])) || 0;
  const page = Math.max(0, Math.min(lastPage, requestedPage));
  return { page, lastPage, rowsBefore: page * pageSize, shown: rows.slice(page * pageSize, (page + 1) * pageSize) };
}

/** A card with one page of a group's rows, and the buttons that turn the page. */
export function PagedRows<PreviewRow>(props: Props<PreviewRow>) {
  const { t } = useVisit();
  const { group, rows, columns = {}, note, count, action } = props;
  if (rows.length === 0) return null;
  const title = t(`list.groups.${group}`);
  const total = rows.length;
  const { page, lastPage, rowsBefore, shown } = selectPage(props);
  const hasPages = lastPage > 0;
  const turnTo = (newPage: number) => ({ [`page.${group}`]: `${newPage}` });
  const footer = (hasPages || action) && (
    <Row>
      {hasPages && <small>{t('table.range', { from: rowsBefore + 1, to: rowsBefore + shown.length, total })}</small>}
      {page > 0 && <UpdateButton says={turnTo(page - 1)}>{t('table.previous')}</UpdateButton>}
      {page < lastPage && <UpdateButton says={turnTo(page + 1)}>{t('table.next')}</UpdateButton>}
      {action}
    </Row>
  );
  return (
    <Card id={`rows-${group}`} title={title} note={note} count={count ?? total} footer={footer} isFlush>
      <Table<PreviewRow> isBare name={title} rows={shown} pageSize={Infinity} columns={columns} />
    </Card>
  );
}

/** Shows a group's rows, each with the inputs that correct it or leave it out. */
export function Rows<PreviewRow extends ListRow<unknown>>(
  props: Props<PreviewRow> & { readonly showsCells?: boolean },
) {
  const { t } = useVisit();
  const { columns, said, showsCells, constants } = props;
  const isLong = selectPage(props).shown.length > mostRowsWithInputs;
  // The inputs of all rows would make a long page too large.
  const hasInputs = (row: PreviewRow) => {
    const wasCorrected = Boolean(row.original);
    const isDoubtful = row.remarks.length > 0;
    const isRequested = row.place === said.edit;
    return !isLong || wasCorrected || isDoubtful || isRequested;
  };
  const columnsOfFile: TableColumns<PreviewRow> = {
    cells: { label: t('list.inFile'), value: ({ cells }) => rowText(cells).slice(0, longestRowText) },
  };
  const correction = (row: PreviewRow) => (
    <>
      {showsCells && <OwnCells row={row} />}
      {hasInputs(row) ? (
        <Correction isOneOfMany={props.rows.length > mostUnfoldedRows} row={row} said={said} constants={constants} />
      ) : (
        <details class="edit">
          <summary>{t('list.editRow', { row: row.place })}</summary>
          <UpdateButton says={{ edit: row.place }}>{t('list.showCells')}</UpdateButton>
        </details>
      )}
    </>
  );
  return (
    <PagedRows<PreviewRow>
      {...props}
      columns={{
        ...(columns ?? columnsOfFile),
        row: {
          label: t(showsCells ? 'list.inFile' : 'list.row'),
          place: 'full',
          isSelfExplanatory: !showsCells,
          cell: correction,
        },
      }}
    />
  );
}

/** Writes the filled cells of a row, each like "Price: 4.50". With `used`, it writes only those at these indexes. */
export function withHeadings({
  cells,
  headings = [],
  used,
}: Pick<ListRow<unknown>, 'cells' | 'headings' | 'used'>): string {
  const isFilled = (index: number) => textIn(cells[index]) !== '';
  const isWanted = (index: number) => !used || used.includes(index);
  const filledIndexes = range(cells.length).filter((index) => isFilled(index) && isWanted(index));
  const writeCell = (index: number) => {
    const heading = textIn(headings[index]).slice(0, longestHeading);
    const text = textIn(cells[index]).replace(endOfLongCell, '…');
    return heading ? `${heading}: ${text}` : text;
  };
  return rowText(filledIndexes.slice(0, mostDescribedCells).map(writeCell));
}

export const OwnCells = ({ row }: { readonly row: ListRow<unknown> }) => <small>{withHeadings(row)}</small>;

interface CorrectionProps extends Pick<Props<unknown>, 'said' | 'constants'> {
  readonly row: ListRow<unknown>;
}

const findTypedValue = (said: Said, meaning: string, place: string) =>
  said[`answer.ROW:${meaning}:${place}`] || findValueOfAllRows(said, meaning);

/**
 * A remark usually names the column of the text that it quotes. A value that was typed for all rows has no column, so
 * the name of its field is put there.
 */
function nameTypedFields({ row, said, constants = {} }: CorrectionProps): Remark[] {
  return row.remarks.map(({ code, values }) => {
    const isQuoted = ([meaning]: [string, string]) =>
      findTypedValue(said, meaning, row.place)?.trim() === values['text'];
    const [, field] = Object.entries(constants).find(isQuoted) ?? [];
    return { code, values: field && !values['column'] ? { ...values, column: field } : values };
  });
}

/** The inputs for the cells that a row was read from, and for its exceptions from the values for all rows. */
function CellInputs({ row, said, constants = {} }: CorrectionProps) {
  const { t } = useVisit();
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
          value={findTypedValue(said, meaning, place)}
          size={14}
        />
      ))}
    </div>
  );
}

/** Shows the remarks on a row, and the inputs that correct it or leave it out. */
function Correction({ row, said, constants, isOneOfMany }: CorrectionProps & { readonly isOneOfMany: boolean }) {
  const { t } = useVisit();
  const { place, status, used, original } = row;
  // A waiting row depends on a question above the rows. Until that is answered, it has no remarks and no "leave out".
  const isWaiting = status === 'WAITING';
  const remarks = isWaiting ? [] : nameTypedFields({ row, said, constants });
  const isUnfolded = place === said.edit || (status === 'WRONG' && !isOneOfMany) || status === 'LEFT_OUT';
  return (
    <>
      {remarkTexts(t, remarks).map((text) => (
        <p class={status === 'WRONG' ? 'error' : undefined}>{text}</p>
      ))}
      {original && <small>{t('list.correctedFrom', { text: rowText(original).slice(0, longestRowText) })}</small>}
      <details class="edit" open={isUnfolded}>
        <summary>{t('list.editRow', { row: place })}</summary>
        {status !== 'LEFT_OUT' && used && <CellInputs row={row} said={said} constants={constants} />}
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
