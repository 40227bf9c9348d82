import { addDevice } from '../../api/push/device';
import { PushService } from '../../api/push/push-service';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { foundCompany } from '../../support/scenes/company';
import { openForCalls } from '../../support/scenes/phone-orders';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, type Village } from '../../support/scenes/village';
import { local } from '../../support/scenes/workshop';
import { signIn } from '../driver';
import { read } from '../short-ways/sugar';

/** Opens one of each thing that members must answer, and returns its page. The meeting and the split concern only two. */
async function askMembers(village: Village): Promise<string[]> {
  const { coordinator } = village.by;
  const ids = await openForCalls(village);
  await coordinator.does('openFunding', { actionId: ids.equipment, target: birr(900), closesAt: local(10, '00:00') });
  const terms = { clusterId: village.clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const propose = async (title: string) =>
    (await coordinator.does('proposeConsortium', { ...terms, title }, 'consortiumId'))['consortiumId'];
  const two = village.members.slice(0, 2);
  const consortiumId = await propose('Oil plc');
  await foundCompany({ ...village, members: two }, consortiumId);
  const agenda = [{ subject: 'RESOLUTION', text: 'Open on Sundays?' }];
  const meeting = { consortiumId, title: 'Assembly', agenda, startsAt: local(30, '10:00'), endsAt: local(30, '12:00') };
  const { meetingId } = await coordinator.does('callMeeting', meeting, 'meetingId');
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const rows = two.map(({ enterpriseId }) => ({ enterpriseId }));
  const tape = { ...rows[0], title: 'Tape', paid: birr(30), rows };
  const split = await two[0]!.by.does('splitExpense', tape, `recordId ${proposals}`);
  await coordinator.does('decide', verdict(split));
  const pages = { ...ids, consortia: await propose('Seed plc'), meetings: meetingId, recorded: split['recordId'] };
  return Object.entries(pages).map(([folder, id]) => `${folder}/${id}`);
}

test('All that members must answer can be shared in the chat, which names those whom nothing reaches', async () => {
  const service = await PushService.start();
  const server = await SpawnedServer.here(undefined, service.settings);
  afterTest(() => server.discard().then(() => service.stop()));
  const village = await found(server, 'village', 3);
  await addDevice(server, service, village.members[0]!.by);
  const [coordinator] = await signIn(server, village, [village.by.coordinator]);
  for (const page of await askMembers(village)) {
    const address = `${server.url}/village/${page}`;
    // A machine that is in service has its funding on a tab.
    const tab = page.startsWith('equipment') ? '/finances' : '';
    expect([page, await read(coordinator, address + tab)]).toEqual([
      page,
      expect.stringContaining('Share in the chat'),
    ]);
    await coordinator.getByRole('link', { name: 'Share in the chat' }).click();
    expect(await coordinator.getByLabel('For the group').textContent()).toMatch(new RegExp(`\\w.*\\n${address}$`, 's'));
    const names = (await coordinator.locator('main details p').innerText()).match(/Presser \d/g);
    const expected = /^(meetings|recorded)/.test(page) ? ['Presser 1'] : ['Presser 1', 'Presser 2'];
    expect([page, names]).toEqual([page, expected]);
  }
  const messages = await read(coordinator, `${server.url}/village/people/messages`);
  expect(messages).toMatch(/Presser 2.*Not reached.*Presser 0.*Gets notifications/s);
});
