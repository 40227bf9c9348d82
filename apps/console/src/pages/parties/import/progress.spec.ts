import { shown, visitBy } from '../../shown-pages.fixture';
import { importMembers } from './page';

const withImport = (status: string) =>
  visitBy(['COORDINATOR'], () => ({ memberImport: { status, total: 2_000, done: 1_200, entered: 1_200, updated: 0 } }));

it('A coordinator who comes back during an import sees how far it is, on a page that reloads itself', async () => {
  const visit = withImport('RUNNING');
  expect(await shown(visit, 'members', 'import')).toContain('1,200 of 2,000 members imported');
  expect(await importMembers(visit)).toMatchObject({ reloadAfter: 2 });
});

it('A coordinator whose import stopped is told to import the list again, and gets the form for that', async () => {
  const visit = withImport('STOPPED');
  expect(await shown(visit, 'members', 'import', 'progress')).toContain('The import stopped before the end.');
  expect(await importMembers(visit, 'progress')).not.toHaveProperty('reloadAfter');
  expect(await shown(visit, 'members', 'import')).toContain('Preview');
});
