import { eventually, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { decide, foundCompany, registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { birr, found } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';

const shows = (page: Page, text: string) => page.getByText(text).first().waitFor();

test('A coordinator corrects a consortium’s signatures, a meeting’s agenda and a wrong count of votes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const { by, clusterId, supplierId, members } = village;
  const proposal = { title: 'REOP plc', clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany({ ...village, members: members.slice(0, 3) }, consortiumId);
  await registerCompany(village, consortiumId);
  const chairs = members.slice(0, 1);
  const election = chairs.map(({ personId }) => ({ subject: 'ELECT', personId, office: 'CHAIR' }));
  const earlier = { startsAt: '2026-01-14T08:00:00Z', endsAt: '2026-01-14T10:00:00Z' };
  await decide(server, village, { consortiumId, agenda: election, ...earlier });
  const [page, approver, ...officers] = await signIn(server, village, [
    by.coordinator,
    by.approver,
    ...chairs.map((member) => member.by),
  ]);
  const [chair] = officers as [Page];
  const home = `${server.url}/village/consortia/${consortiumId}`;
  const times = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
  const midnight = '2026-12-31T21:00:00Z';
  const agenda = [
    { subject: 'BUDGET', amount: birr(5_000), endsAt: midnight },
    { subject: 'SPEND', amount: birr(70), purpose: 'A stand', payee: 'The fair' },
    { subject: 'BORROW', amount: birr(80), supplierId, dueAt: midnight },
    { subject: 'CALL_CAPITAL', amount: birr(40_000), closesAt: midnight },
    { subject: 'APPROVE_ACCOUNTS', amount: birr(90) },
    { subject: 'CHANGE_STATUTES', rules: [{ rule: 'NOTICE_DAYS', value: '14', clause: 'art. 4' }] },
    { subject: 'EXCLUDE', enterpriseId: members[2]?.enterpriseId },
    { subject: 'ELECT', personId: members[1]?.personId, office: 'MANAGER' },
  ];
  const called = { consortiumId, title: 'Assembly', byTellers: true, agenda, ...times };
  const { meetingId } = await by.coordinator.does('callMeeting', called, 'meetingId');
  const meeting = `${server.url}/village/meetings/${meetingId}`;

  await step('adds a forgotten signature from paper', async () => {
    await page.goto(home);
    expect(await page.getByText('Nobody has signed yet').count()).toBe(0);
    await choose(page, 'Record another member’s signature from paper');
    await page.locator('select[name=enterpriseId]').selectOption({ label: 'Presser 3' });
    await send(page, 'Record signature');
    await approver.goto(home);
    await send(approver, 'Approve');
    await page.goto(home);
    await page.getByRole('link', { name: 'Put the admission to a vote' }).click();
    expect(await page.locator('input[type=checkbox][checked]').count()).toBe(1);
  });

  await step('corrects an agenda that lacks an item, and has one too many', async () => {
    await page.goto(meeting);
    await page.getByRole('link', { name: 'Add an item' }).click();
    await page.getByLabel('Admit Presser 3').check();
    await send(page, 'Add to the agenda', { 'Question 1': 'Open on Sundays?' });
    const added = page.locator('section', { hasText: 'Open on Sundays?' });
    await choose(page, 'Withdraw', added);
    await page.getByRole('button', { name: 'Take off the agenda' }).click();
    await shows(page, 'Item 9 of 9');
    await page.goto(home);
    await shows(page, 'On the agenda of “Assembly”');
  });

  await step('changes nothing by saving a motion of any kind as its form shows it', async () => {
    await moveClock(server, '2026-01-30T08:00:00Z');
    await page.goto(meeting);
    expect(await page.getByText('The notice period of 7 days has begun').count()).toBe(1);
    for (let place = 1; place <= 9; place++) {
      const item = page.locator('section', { hasText: `Item ${place} of 9` });
      await choose(page, 'Correct', item);
      await shows(page, 'The notice period of 7 days has begun');
      await page.getByRole('button', { name: 'Save correction' }).click();
      expect([place, await page.getByRole('alert').allTextContents()]).toEqual([place, []]);
    }
  });

  await step('corrects an amount in the notice period, if the new one is lower', async () => {
    await expect(send(page, 'Save correction', { Amount: '6,000' })).rejects.toThrow('Move date or place');
    await send(page, 'Save correction', { Amount: '500' });
    await page.getByText(/a budget of 500\.00/).waitFor();
  });

  await step('corrects a count with swapped figures by a new vote', async () => {
    await moveClock(server, times.startsAt);
    await eventually(
      () => page.goto(meeting).then(() => page.getByRole('button', { name: 'Record count' }).count()),
      (count) => count > 0,
    );
    await send(page, 'Record count', { for: '1', against: '2', abstained: '0' });
    await chair.goto(meeting);
    await shows(chair, 'The motion is rejected');
    await shows(chair, 'An approved count is final');
    await send(chair, 'Approve');
    await page.goto(meeting);
    await choose(page, 'Put to a new vote');
    await send(page, 'Call meeting');
    await shows(page, 'Item 1 of 1');
    await page.getByText(/a budget of 500\.00/).waitFor();
  });
});
