import type { Server } from '@jointly/console-contract';
import { sectionsFor } from './components/shell/sections';
import { renderPage } from './frame';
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
