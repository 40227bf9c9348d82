// The search, filter, order and download above a table, and the pages below it.
import { useVisit } from '../../visit';
import { Hidden } from '../hidden';
import { Icon } from '../icon';
import { LinkButton } from '../button';
import { Row as SideBySide } from '../layout';
import type { List, Listed } from './list';
import { DownloadMenu } from '../download';

interface ChoiceProps {
  readonly name: string;
  readonly label: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly chosen: string | null;
  readonly class?: string;
}

const Choice = ({ label, options, chosen, ...select }: ChoiceProps) => (
  <select aria-label={label} {...select}>
    {options.map(([value, text]) => (
      <option value={value} selected={value === chosen}>
        {text}
      </option>
    ))}
  </select>
);

/**
 * The form above a table. It puts the search (`q`), the filter (`show`) and the order (`sort`) into the address.
 * Hidden fields keep the other parameters of the address.
 */
export function Toolbar<Row>({ list, hasSearch, download, downloadFrom = '', filters }: Listed<Row>) {
  const { t } = useVisit();
  const { name, state, columns, sort } = list;
  // A phone shows no headings to click on, so it gets a list of sort orders. A leading "-" means descending.
  const sortOptions = columns
    .filter(({ isSortable }) => isSortable)
    .flatMap(({ name: column, label }) => [[column, `${label} ↑`] as const, [`-${column}`, `${label} ↓`] as const]);
  if (!hasSearch && !filters) return null;
  const otherParameters = Object.fromEntries(state.with({ q: null, show: null, sort: null }));
  // `downloadFrom` is the page that gives the file. If it is empty, the link leads to this page.
  const linkToDownload = (format: string) => downloadFrom.split('?')[0] + state.link({ download: format });
  const refusedSearch = useVisit().wrongValues?.form.get(state.nameOf('q')) as string | null | undefined;
  return (
    <form class="toolbar" role="search" aria-label={name}>
      <Hidden values={otherParameters} />
      {hasSearch && (
        <label class="search">
          <Icon name="search" />
          <input
            type="search"
            name={state.nameOf('q')}
            value={state.get('q') ?? refusedSearch ?? ''}
            aria-label={t('table.search')}
            placeholder={t('table.search')}
          />
        </label>
      )}
      {filters && (
        <Choice
          name={state.nameOf('show')}
          label={t('table.filter')}
          options={Object.entries(filters).map(([key, filter]) => [
            key,
            typeof filter === 'string' ? filter : filter.label,
          ])}
          chosen={state.get('show')}
        />
      )}
      {sortOptions.length > 0 && (
        <Choice
          name={state.nameOf('sort')}
          class="narrow-only"
          label={t('table.sort')}
          options={[['', t('table.sort')], ...sortOptions]}
          chosen={sort}
        />
      )}
      <button>{t('table.apply')}</button>
      {download && <DownloadMenu link={linkToDownload} />}
    </form>
  );
}

interface Paging {
  /** The links to the earlier and the next page, if there are such pages. */
  readonly back: string | undefined;
  readonly next: string | undefined;
  /** The number of rows on all pages, if it is known. */
  readonly total: number | null | undefined;
}

/** `connection` is set if the rows are one page from the API. Otherwise the table has all rows, and pages them. */
function describePaging<Row>({ state, connection, page, pages, rowCount }: List<Row>): Paging {
  if (!connection) {
    return {
      back: page > 1 ? state.link({ page: `${page - 1}` }) : undefined,
      next: page < pages ? state.link({ page: `${page + 1}` }) : undefined,
      total: rowCount,
    };
  }
  // The API's cursors only lead forward, so the way back is to the first page.
  const { hasNextPage, endCursor } = connection.pageInfo;
  const isOnLaterPage = state.get('after') !== null;
  return {
    back: isOnLaterPage ? state.link({}) : undefined,
    next: hasNextPage ? state.link({ after: endCursor }) : undefined,
    total: connection.totalCount,
  };
}

/** The links to other pages, and the download if there is no toolbar. */
export function Pages<Row>({ list, download, hasSearch, filters }: Listed<Row>) {
  const { t } = useVisit();
  const { state, connection, start, shown } = list;
  const { back, next, total } = describePaging(list);
  const hasOtherPages = Boolean(back ?? next);
  const offersDownload = download && !hasSearch && !filters;
  if (!hasOtherPages && !offersDownload) return null;
  const describeShownRows = (rowCount: number) =>
    connection
      ? t('table.someOf', { count: shown.length, total: rowCount })
      : t('table.range', { from: start + 1, to: start + shown.length, total: rowCount });
  return (
    <footer class="no-print">
      <small>{hasOtherPages && typeof total === 'number' && describeShownRows(total)}</small>
      <SideBySide>
        {back && <LinkButton href={back}>{t(connection ? 'table.first' : 'table.previous')}</LinkButton>}
        {next && <LinkButton href={next}>{t('table.next')}</LinkButton>}
        {offersDownload && <DownloadMenu link={(format) => state.link({ download: format })} />}
      </SideBySide>
    </footer>
  );
}
