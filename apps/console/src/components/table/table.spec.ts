import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Sheet } from '../../downloads/sheet';
import { visitBy } from '../../shown-pages.fixture';
import { VisitContext } from '../../visit';
import type { TableProps } from './list';
import { loadBeginning, loadPage } from './state';
import { Table } from './table';

const members = Array.from({ length: 120 }, (_, index) => ({
  id: `id${index}`,
  name: index === 7 ? 'Café Ámbar' : `Farm ${index}`,
  owes: { amount: `${index}.10`, currency: 'KES' },
}));
type Member = (typeof members)[number];

const visitTo = (query: string, more = {}) =>
  visitBy([], undefined, { address: new URL(`http://localhost/v?${query}`), ...more });

function shown(query: string, props: Partial<Omit<TableProps<Member>, 'name' | 'title'>> = {}) {
  let sheet: Sheet | undefined;
  const table = h(Table<Member>, {
    name: 'Members',
    rows: members,
    hasSearch: true,
    filters: { all: 'All', much: { label: 'Much', keeps: ({ owes }) => Number(owes.amount) > 60 } },
    columns: {
      name: { label: 'Name', value: (row) => row.name },
      owes: { label: 'Owes', value: (row) => row.owes, total: true },
    },
    ...props,
  });
  const visit = visitTo(query, { onDownload: (given: Sheet) => (sheet = given) });
  const html = renderToString(h(VisitContext.Provider, { value: visit }, table));
  const names = [...html.split('<tfoot')[0]!.matchAll(/class="lead">([^<]*)/g)].map(([, name]) => name);
  return { html, names, sheet };
}

describe('A table', () => {
  it('shows one page, and adds up all rows exactly', () => {
    const { html, names } = shown('page=3');
    expect([names.length, names[0]]).toEqual([20, 'Farm 100']);
    for (const text of ['101–120 of 120', 'Owes (KES)', '7,152.00']) expect(html).toContain(text);
  });

  it('gives each cell its column’s label as data-label, unless the column is marked self-explanatory', () => {
    const name = { label: 'Name', value: ({ name }: Member) => name };
    const code = { label: 'Code', value: ({ id }: Member) => id };
    expect(shown('', { columns: { name, code } }).html).toContain('data-label="Code"');
    expect(shown('', { columns: { name, code: { ...code, isSelfExplanatory: true } } }).html).not.toContain(
      'data-label',
    );
  });

  it('finds a name whatever the case and the accents', () => {
    expect(shown('q=ambar+CAFE').names).toEqual(['Café Ámbar']);
  });

  it('orders figures by their size, and keeps filter and order in its links', () => {
    const { html, names } = shown('show=much&sort=-owes&for=x');
    expect(names.slice(0, 2)).toEqual(['Farm 119', 'Farm 118']);
    expect(html).toContain('href="?show=much&amp;sort=-owes&amp;for=x&amp;page=2"');
  });

  it('ignores a filter, order or page that it does not have', () => {
    expect(shown('show=constructor&sort=nothing&page=-4').names).toEqual(shown('').names);
  });

  describe('that can be downloaded', () => {
    const batch = {
      download: 'batch',
      columns: {
        open: false,
        note: { label: 'Note', value: () => 'Only on the page' },
        name: { label: 'Firm', value: (row: Member) => row.name },
      },
      fileCells: { kind: () => 1257.6, amount: (row: Member) => row.owes },
    } as const;

    it('exports all rows that match the filter, in the columns declared for the download', () => {
      const { sheet } = shown('show=much&download=csv', batch);
      expect([sheet?.head, sheet?.rows.length, sheet?.rows[0]]).toEqual([
        ['Details', 'Type', 'Amount (KES)', 'Outstanding (ETB)'],
        60,
        ['Farm 60', 1257.6, { amount: '60.10' }, ''],
      ]);
    });

    it('exports its column headings even if it has no rows and the page shows no table', () => {
      const props = { ...batch, rows: [], empty: false };
      expect(shown('', props).html).toBe('');
      expect(shown('download=csv', props).sheet?.head).toEqual([
        'Details',
        'Type',
        'Amount (ETB)',
        'Outstanding (ETB)',
      ]);
    });

    it('fails on the page if a declared column has no value', () => {
      expect(() => shown('', { download: 'sellers' })).toThrow('The download sellers lacks promised.');
    });
  });

  it('shows every matching row with its own tick after "Select all", also those of other pages', () => {
    const { html } = shown('show=much&select=all', { pageSize: 10, select: { name: 'ids', value: (row) => row.id } });
    expect(html.match(/(?<=name="ids" value=")\w+(?=" checked)/g)).toEqual(members.slice(60).map(({ id }) => id));
  });

  it('shows no unticked "Select all" box when all rows start ticked', () => {
    const { html } = shown('', { select: { name: 'ids', value: (row) => row.id, isTicked: true } });
    expect(html.match(/<input[^>]*type="checkbox"[^>]*>/g)!.filter((box) => !box.includes(' checked'))).toEqual([]);
  });

  it('shows one page of a list that the API pages, but downloads all pages', async () => {
    const load = ({ first, after }: { first: number; after: string | null }) => {
      const end = Number(after) + first;
      return Promise.resolve({
        nodes: members.slice(Number(after), end),
        pageInfo: { hasNextPage: end < 120, endCursor: `${end}` },
      });
    };
    const { html, names } = shown('q=x&after=50', { rows: await loadPage(visitTo('q=x&after=50'), load) });
    expect([names.length, names[0]]).toEqual([50, 'Farm 50']);
    expect(html).toContain('href="?q=x&amp;after=100"');
    expect((await loadPage(visitTo('after=50&download=csv'), load)).nodes).toHaveLength(120);
  });

  it('leads on from an empty page that is not the last', () => {
    const rows = { nodes: [], pageInfo: { hasNextPage: true, endCursor: 'next' } };
    expect(shown('', { rows, filters: undefined as never }).html).toContain('href="?after=next"');
  });

  it.each([
    ['', 120, 50],
    ['for=enterprise_1&page=2', 120, 100],
    ['page=9', 120, 120],
    ['page=x', 120, 120],
    ['q=Farm', 120, 120],
    ['sort=-owes', 120, 120],
    ['show=much', 120, 120],
    ['', null, 120],
  ])('shows at "?%s" the same of a list with the count %s, if %i rows are loaded', async (query, totalCount, count) => {
    const beginning = await loadBeginning(visitTo(query), (first) => (after) => {
      const end = Number(after) + first;
      const pageInfo = { hasNextPage: end < 120, endCursor: `${end}` };
      return Promise.resolve({ nodes: members.slice(Number(after), end), pageInfo, totalCount });
    });
    const withoutSums = (html: string) => html.replace(/<tfoot.*<\/tfoot>/s, '');
    expect(beginning.rows).toHaveLength(count);
    expect(withoutSums(shown(query, beginning).html)).toBe(withoutSums(shown(query).html));
  });
});
