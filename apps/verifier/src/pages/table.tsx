// Shows a table of figures, with links to its members, joint actions, days and entries, and a link that saves it.
import type { FigureTable, FigureTableRow } from '@jointly/audit';
import { formatCell, readDay, readNumber, toCsvFile } from './cells';
import { describeEntry } from './entry';
import type { Visit } from './visit';

/** A browser takes seconds to lay out more rows, or more links to entries of the log. The saved table has all. */
const maxRows = 500;
const maxEntries = 1_000;

export function Table({ visit, table }: { readonly visit: Visit; readonly table: FigureTable }) {
  const { t, attach } = visit;
  const { title, notes, rows } = table;
  const entriesLabel = rows.some(({ entries }) => entries?.length) ? t('verifier.table.entries') : undefined;
  return (
    <section>
      <h3>{title}</h3>
      {notes.map((note) => (
        <p class="note">{note}</p>
      ))}
      {rows.length === 0 && table.columns.length > 0 && <p>{t('verifier.table.empty')}</p>}
      {rows.length > 0 && (
        <>
          <Grid visit={visit} table={table} />
          {rows.length > maxRows && <p>{t('verifier.table.firstRows', { count: maxRows, total: rows.length })}</p>}
          <a data-file={attach(toCsvFile(table, t.locale, entriesLabel))} download={nameFile(visit, table)}>
            {t('verifier.table.save')}
          </a>
        </>
      )}
    </section>
  );
}

/** Names the CSV file after the association, the table, the member or joint action, and the days that it shows. */
function nameFile({ timeline, outline, address: { view, of: id, from, day } }: Visit, table: FigureTable): string {
  const name = id && (timeline.nameOf(id) ?? id).replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 40);
  const days = [...(view === 'compare' ? [from] : []), ...(view === 'months' ? [] : [day])];
  const shownDays = days.map((asked) => (asked < outline.lastDay ? asked : outline.lastDay)).sort();
  const parts = [outline.association, table.id, name, ...shownDays];
  return `${parts.filter(Boolean).join('_')}.csv`;
}

function Grid({ visit, table: { title, columns, rows } }: { readonly visit: Visit; readonly table: FigureTable }) {
  // The last row can be a sum, so it is always shown.
  const shownRows = rows.filter((_, index) => index < maxRows - 1 || index === rows.length - 1);
  const classes = columns.map((_, index) =>
    rows.some(({ cells }) => readNumber(cells[index]) !== undefined) ? 'number' : undefined,
  );
  const entriesPerRow = Math.ceil(maxEntries / shownRows.length);
  return (
    <div class="scrolls" role="group" aria-label={title} tabindex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((label, index) => (
              <th scope="col" class={classes[index]}>
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shownRows.map((row) => (
            <tr>
              <th scope="row">
                <RowName visit={visit} row={row} />
                {row.entries?.[0] && <Entries visit={visit} entries={row.entries} limit={entriesPerRow} />}
              </th>
              {row.cells.slice(1).map((cell, index) => (
                <td class={readDay(cell) ? 'day' : classes[index + 1]} data-label={columns[index + 1]}>
                  {formatCell(cell, visit.t.locale)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function RowName({ visit, row: { cells, subject } }: { readonly visit: Visit; readonly row: FigureTableRow }) {
  const name = formatCell(cells[0], visit.t.locale);
  const day = readDay(cells[0]);
  const id = subject?.memberId ?? subject?.actionId;
  if (day) return <a href={visit.linkTo({ view: 'day', day })}>{name}</a>;
  return id && id !== visit.address.of ? <a href={visit.linkTo({ of: id })}>{name}</a> : <>{name}</>;
}

interface EntriesProps {
  readonly visit: Visit;
  readonly entries: readonly number[];
  readonly limit: number;
}

function Entries({ visit, entries, limit }: EntriesProps) {
  const { t, timeline, linkTo } = visit;
  return (
    <details>
      <summary>{t('verifier.table.entryCount', { count: entries.length })}</summary>
      <ul>
        {entries.slice(0, limit).map((sequence) => (
          <li>
            <a href={linkTo({ view: 'entry', entry: `${sequence}` })}>{t('audit.entry.number', { sequence })}</a>{' '}
            {describeEntry(visit, timeline.entry(sequence))}
          </li>
        ))}
        {entries.length > limit && <li>{t('verifier.table.moreEntries', { count: entries.length - limit })}</li>}
      </ul>
    </details>
  );
}
