import { h } from 'preact';
import { draftFor } from '../draft';
import { MenuForm, MutationForm, PageHeader, ReasonField, Table } from '..';
import { visitBy } from '../../shown-pages.fixture';
import { renderWithMenus } from './render';

const mutation = 'voidAssetCost';
const entry = (title: string, values: object = {}) =>
  h(MenuForm, { title, mutation, values: { assetId: 'asset_1', ...values } }, h(ReasonField, {}));

function show(path: string, rows: string[], sent?: Record<string, string>, more: object = {}): string {
  const form = new FormData();
  for (const [name, value] of Object.entries(sent ?? {})) form.set(name, value);
  const visit = visitBy([], undefined, {
    address: new URL(path, 'http://console'),
    refused: sent && { form, reasons: [] },
    ...more,
  });
  const table = h(Table<string>, {
    name: 'Costs',
    rows,
    pageSize: 2,
    columns: { name: { label: 'Name', value: (name) => name } },
    menu: (corrects) => entry('Correct', { corrects }),
  });
  // As on a ballot paper, the menus stand inside another form.
  const inForm = h(MutationForm, { mutation: 'castBallot' }, table);
  const body = [h(PageHeader, { title: 'Press' }), inForm, entry('Add a cost')];
  return renderWithMenus(visit, { title: 'Press', body }, (content) => content.body);
}

const headingOf = (html: string) => /<h1>(.*?)<\/h1>/.exec(html)?.[1];
const links = [...show('/press', ['Oil', 'Belt']).matchAll(/href="([^"]*form=[^"]*)/g)].map(([, href]) =>
  href!.replace('&amp;', '&'),
);
const linkToBelt = links.at(-1)!;

describe('An entry of a menu', () => {
  it('opens its own form, and the page’s menu comes first', () => {
    expect(links.map((link) => headingOf(show(link, ['Oil', 'Belt'])))).toEqual([
      'Add a cost',
      'Correct: Oil',
      'Correct: Belt',
    ]);
  });

  it('still opens after its row has moved to the next page', () => {
    expect(headingOf(show(linkToBelt, ['Grease', 'Oil', 'Belt']))).toBe('Correct: Belt');
  });

  it.each([
    [{ assetId: 'asset_1', corrects: 'Belt' }, 'Correct: Belt'],
    [{ assetId: 'asset_1' }, 'Add a cost'],
  ])('takes a draft only if that is meant for its record (%j)', (values, heading) => {
    const draft = { mutation, values: new Map(Object.entries(values)) };
    expect(headingOf(show('/press', ['Oil', 'Belt'], undefined, { draft }))).toBe(heading);
    expect(draftFor({ draft }, { mutation, values: { assetId: 'asset_1', corrects: 'Oil' } })).toBeUndefined();
  });

  it('says so if its row is gone', () => {
    expect(show(linkToBelt, ['Oil'])).toContain('This step is not available now.');
  });

  it.each([{}, { firstValues: '[["corrects","fixed","Belt"]]' }])(
    'keeps what was typed in a refused correction, and never turns it into a new entry (%j)',
    (guard) => {
      const sent = { do: mutation, assetId: 'asset_1', corrects: 'Belt', reason: 'Typed twice', ...guard } as Record<
        string,
        string
      >;
      expect(show(linkToBelt, ['Oil', 'Belt'], sent)).toMatch(/Correct: Belt.*Typed twice/);
      expect(headingOf(show(linkToBelt, ['Oil'], sent))).toBe('Press');
    },
  );
});
