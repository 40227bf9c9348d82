import type { Server } from '@jointly/console-contract';
import { sectionsFor } from './components/shell/sections';
import { renderPage } from './frame';
import { loadMember } from './member';
import { visitBy } from './shown-pages.fixture';

it.each([
  ['a limited permit is', false],
  ['a full permit is not', true],
])('An auditor with %s told that lists leave something out', async (_, isFull) => {
  const who = { me: { roles: ['AUDITOR'], enterprises: [] }, association: { name: 'Village' } };
  const visit = visitBy([], () => ({ auditAccess: { isFull } }), { who });
  const sections = await sectionsFor(visit, {} as Server, ['home', 'money', 'audit']);
  const withSections = { ...visit, sections };
  const html = await renderPage(withSections, { title: 'Home', body: null }).text();
  expect(html.includes('Lists leave out the rest.')).toBe(!isFull);
});

it.each([true, false])('An empty list counts as unused only if no page follows, which is %s', async (isLast) => {
  const who = { me: { roles: [], enterprises: [] }, association: { name: 'Village' } };
  const pages = ['purchases', 'equipment', 'sales', 'campaigns', 'consortia', 'marks', 'recorded'];
  const ask = (document: string) => {
    const getsPageInfo = (page: string) =>
      new RegExp(`${page}\\b[^{]*{\\s*nodes {\\s*id\\s*}\\s*pageInfo`).test(document);
    const toList = (page: string) => ({ nodes: [], ...(getsPageInfo(page) && { pageInfo: { hasNextPage: !isLast } }) });
    return Promise.resolve({ data: Object.fromEntries(pages.map((page) => [page, toList(page)])) });
  };
  const sections = await sectionsFor(visitBy([], undefined, { who }), { ask } as unknown as Server, pages);
  expect(sections.map(({ isUnused }) => isUnused)).toEqual(pages.map(() => isLast));
});

it.each([
  ['a full page without `pageInfo`', 100, {}, true],
  ['a shorter list', 99, {}, false],
  ['a full page with `pageInfo`', 100, { pageInfo: { hasNextPage: true } }, false],
])(
  'A page whose query returned %s (%i entries, %j) warns that the list may have more entries: %s',
  async (_, length, more, saysSo) => {
    const who = { me: { roles: ['TREASURER'], enterprises: [] }, association: { name: 'Village' } };
    const data = { ...who, asset: { costs: { nodes: Array.from({ length }, () => ({})), ...more } } };
    const member = await loadMember({ ask: async () => ({ data }) } as unknown as Server, visitBy([]), 'village');
    await member.query('{ asset { costs(first: 100) { nodes { id } } } }' as never);
    const html = await renderPage(member, { title: 'Costs', body: null }).text();
    expect(html.includes('may have more entries')).toBe(saysSo);
  },
);
