import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { decide, foundCompany, registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { found } from '../../support/scenes/village';
import { send, signIn } from '../driver';
import { shows } from '../kinds/mending';

test('The chair counts on the first of seven days, once all have voted', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, clusterId, members } = village;
  const proposal = { title: 'REOP plc', clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  await registerCompany(village, consortiumId);
  const election = [{ subject: 'ELECT', personId: members[0]!.personId, office: 'CHAIR' }];
  await decide(server, village, {
    consortiumId,
    agenda: election,
    startsAt: '2026-01-14T08:00:00Z',
    endsAt: '2026-01-14T10:00:00Z',
  });

  const times = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-09T08:00:00Z' };
  const agenda = [{ subject: 'RESOLUTION', text: 'Shall we open on Sundays?' }];
  const call = { consortiumId, title: 'Assembly', canEndEarly: true, agenda, ...times };
  const { meetingId: id } = await by.coordinator.does('callMeeting', call, 'meetingId');
  await moveClock(server, times.startsAt);
  const query = 'query ($id: ID!) { node(id: $id) { ... on Meeting { items { id result { outcome } } } } }';
  const loadItem = async () => (await by.coordinator.ask(query, { id })).node.items[0];
  const [chair] = await signIn(server, village, [members[0]!.by]);
  const address = `${server.url}/village/meetings/${id}`;
  await shows(chair, address, 'may be counted as soon as all members have voted');
  expect(await chair.getByText('Count now').count()).toBe(0);

  const { id: itemId } = await loadItem();
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('castBallot', { itemId, enterpriseId, choice: 'FOR' });
  await shows(chair, `${server.url}/village`, 'Count the votes');
  await chair.goto(address);
  await send(chair, 'Count now');
  await caughtUp(server);
  expect((await loadItem()).result).toEqual({ outcome: 'PASSED' });
  await shows(chair, `${server.url}/village/print/minutes/${id}`, 'The votes were counted early');
});
