import { SpawnedServer } from '../harness/spawned-server';
import { afterTest } from '../harness/story';
import { evidence, found, giveRole } from '../scenes/village';

test('A member can have the e-mail address of an agent, but not the agent as its person', async () => {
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
