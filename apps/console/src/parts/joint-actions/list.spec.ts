import type { Sheet } from '../../downloads/sheet';
import { noMore, shown, visitBy } from '../../shown-pages.fixture';

it('The list of consortia is downloaded with the stage of each', async () => {
  const nodes = [{ id: 'consortium_1', title: 'Pressers of Ambo', phase: 'ACTIVE', stage: 'RUNNING' }];
  const downloads: Sheet[] = [];
  const visit = visitBy([], () => ({ list: { nodes, pageInfo: noMore } }), {
    address: new URL('http://localhost/village/consortia?download=csv'),
    onDownload: (table: Sheet) => downloads.push(table),
  });
  await shown(visit, 'consortia');
  expect(downloads.map(({ rows }) => rows)).toEqual([[['Pressers of Ambo', 'Registered']]]);
});
