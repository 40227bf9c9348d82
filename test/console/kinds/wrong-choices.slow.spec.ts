import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { found } from '../../support/scenes/village';
import { choose, signIn } from '../driver';
import { mend } from './mend';
import { approve, shows } from './mending';

test('The console helps officers fix a wrong choice of a consortium’s legal form, its cluster or an expense’s date', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, clusterId } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const proposal = { title: 'REOP plc', clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  const address = `${server.url}/village/consortia/${consortiumId}`;

  await step('a proposed consortium gets another law', async () => {
    await coordinator.goto(address);
    const law = { label: 'Private limited company, Ethiopia' };
    expect(await mend(coordinator, coordinator.getByRole('main'), 'Edit the statutes', { 'Which law': law })).toEqual(
      [],
    );
    await shows(coordinator, address, 'art. 510(2)');
  });

  await step('it moves to another cluster, whose list has it after the approval', async () => {
    const cluster = { name: 'Weavers', sector: 'Textiles', territory: 'Adama', stage: 'PRE_CLUSTER' };
    const { clusterId: id } = await by.coordinator.does('createCluster', cluster, 'clusterId');
    await choose(coordinator, 'Edit title and texts');
    expect(await mend(coordinator, coordinator.getByRole('main'), 'Correct the cluster')).toEqual([]);
    await shows(treasurer, `${server.url}/village/tasks`, /Move it to another cluster[^]*REOP plc/);
    await shows(treasurer, address, /Cluster[^]*Weavers/);
    await approve(treasurer, address);
    await shows(coordinator, `${server.url}/village/clusters/${id}`, 'REOP plc');
  });

  await step('an expense that is dated a year back is asked about once', async () => {
    await treasurer.goto(`${server.url}/village/money/expense`);
    await treasurer.getByLabel('Category').selectOption({ label: 'Rent and utilities' });
    const fields = { Amount: '100', 'What it was for': 'The office', Date: '2025-01-04' };
    for (const [label, value] of Object.entries(fields)) await treasurer.getByLabel(label).first().fill(value);
    const save = () => treasurer.getByRole('button', { name: /expense/i }).click();
    await save();
    expect(await treasurer.getByRole('alert').innerText()).toMatch(/4 Jan\w* 2025, which is long ago/);
    await treasurer.getByLabel('Yes, this date is right').check();
    await save();
    expect(await treasurer.getByRole('main').innerText()).not.toContain('long ago');
  });
});
