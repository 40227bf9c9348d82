import { shown, visitBy } from '../../../shown-pages.fixture';
import { importMembers } from './page';

const counts = { total: 2_000, done: 1_200, entered: 1_200, updated: 0 };
const withImport = (status: string, more?: object) =>
  visitBy(['COORDINATOR'], () => ({ memberImport: { status, ...counts } }), more);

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

it('A coordinator who left the page learns on coming back that the import stopped', async () => {
  expect(await shown(withImport('STOPPED'), 'members', 'import')).toContain('The import stopped before the end.');
  expect(await shown(withImport('DONE'), 'members', 'import')).not.toContain('stopped');
});

it('The progress page does not show an earlier import with another row count as the current one', async () => {
  const progressOf = (rows: number) =>
    shown(withImport('DONE', { address: new URL(`http://localhost/?rows=${rows}`) }), 'members', 'import', 'progress');
  expect(await progressOf(2_000)).toContain('1,200 members added');
  expect(await progressOf(300)).toContain('There is no progress to show.');
});
