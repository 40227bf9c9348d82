import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { evidence, found, giveRole } from '../support/scenes/village';

test('A list of members is refused if it names the cluster’s impartial agent as a member’s contact person', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  await giveRole(server, village, 'sara', { role: 'CDA' }, { name: 'Sara Alemu', email: 'sara@example.org' });
  const enter = (member: object) => coordinator.does('registerEnterprises', { members: [member], evidence });

  await enter({ name: 'Ambo Oil', email: 'sara@example.org' });
  await expect(enter({ name: 'Dano Oil', person: 'Sara Alemu' })).rejects.toThrow('CDA_IS_IMPARTIAL');

  const { enterprises } = await coordinator.ask(
    '{ enterprises(first: 5) { nodes { name mandates { person { name } } } } }',
  );
  expect(enterprises.nodes).toEqual([{ name: 'Ambo Oil', mandates: [{ person: { name: 'Ambo Oil' } }] }]);
});

test('A coordinator’s member list can make another officer the contact of the coordinator’s firm, once a second person confirms', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  await giveRole(server, village, 'hawi', { role: 'INSPECTOR' }, { name: 'Hawi Tola' });
  const { me } = await coordinator.ask('{ me { person { name } } }');
  const enter = (person: string) =>
    coordinator.does('registerEnterprises', {
      members: [{ name: 'Ambo Oil', registrationNumber: 'OR-1', person }],
      evidence,
    });
  const listWaiting = async (): Promise<{ id: string }[]> => (await treasurer.ask('{ proposals { id } }')).proposals;

  await enter(me.person.name);
  const decisions = (await listWaiting()).map(({ id }) => ({ proposalId: id, verdict: 'FOR' }));
  await treasurer.does('decide', { decisions });
  await enter('Hawi Tola');

  expect(await listWaiting()).toHaveLength(1);
});
