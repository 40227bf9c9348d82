import { eventually, moveClock } from '../../support/harness/client';
import { foundCompany, registerCompany } from '../../support/scenes/company';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { found } from '../../support/scenes/village';
import { flawsOf, isOnOnePage, withScript } from '../browser/browser';
import { choose, paper, send, signIn, type Page } from '../driver';

test('A consortium’s meeting takes votes from phones and from tellers, and has printed minutes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const proposal = { title: 'REOP plc', clusterId: village.clusterId, rules: statutes({ OFFICERS_UP_TO: '5000' }) };
  const dated = { ...proposal, registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await village.by.coordinator.does('proposeConsortium', dated, 'consortiumId');
  await foundCompany(village, consortiumId);
  await registerCompany(village, consortiumId);
  const [coordinator, ...members] = await signIn(server, village, [
    village.by.coordinator,
    ...village.members.map(({ by }) => by),
  ]);

  const call = (more: object, day: string) =>
    village.by.coordinator.does('callMeeting', {
      consortiumId,
      title: 'General meeting',
      startsAt: `${day}T08:00:00Z`,
      endsAt: `${day}T10:00:00Z`,
      ...more,
    });
  const elect = () => ({ subject: 'ELECT', personId: village.members[0]!.personId, office: 'CHAIR' });

  await step('takes votes from members’ phones, also by proxy, and explains the result', async () => {
    const [voter, second, third] = members as [Page, Page, Page];
    const expelled = { subject: 'EXCLUDE', enterpriseId: village.members[3]!.enterpriseId };
    await call({ agenda: [elect(), expelled] }, '2026-02-02');
    await third.goto(`${server.url}/village/consortia`);
    await third.getByRole('link', { name: 'REOP plc' }).click();
    await third.getByRole('link', { name: 'General meeting' }).click();
    await third.getByText('Can’t attend? Appoint a proxy').click();
    await third.getByLabel('Member who votes for you').selectOption({ label: 'Presser 0' });
    await third.getByRole('button', { name: 'Appoint proxy for Presser 2' }).click();
    await third.getByText('Presser 0 votes for Presser 2.').waitFor();
    await third.getByRole('button', { name: 'Withdraw proxy for Presser 2' }).click();
    await third.getByText('Can’t attend? Appoint a proxy').click();
    await third.getByLabel('Member who votes for you').selectOption({ label: 'Presser 0' });
    await third.getByRole('button', { name: 'Appoint proxy for Presser 2' }).click();
    await third.getByText('Presser 0 votes for Presser 2.').waitFor();

    await moveClock(server, '2026-02-02T08:00:00Z');
    const vote = voter.getByRole('listitem').filter({ hasText: 'Vote' }).getByRole('link');
    await eventually(
      () => voter.goto(`${server.url}/village`).then(() => vote.count()),
      (count) => count > 0,
    );
    await vote.click();
    const first = await withScript(voter);
    await first.getByText('Your vote also counts for Presser 2').first().waitFor();
    await first.getByRole('group', { name: 'Shall Presser 3 be excluded?' }).waitFor();
    await first.getByRole('radio', { name: 'Yes' }).first().check();
    await first.getByRole('button', { name: 'Send votes' }).click();
    await first.getByRole('radio', { name: '✓ Yes' }).waitFor();
    expect(await flawsOf(first)).toEqual([]);
    const meetingAddress = first.url().split('?')[0]!;
    await second.goto(meetingAddress);
    await expect(send(second, 'Send votes')).rejects.toThrow('no new answer');
    for (const name of ['Abstain', 'No']) {
      await second.getByRole('radio', { name }).first().check();
      await send(second, 'Send votes');
      await second.getByRole('radio', { name: `✓ ${name}` }).waitFor();
    }
    await second.getByText('Votes sent: 1 of 2').waitFor();

    // Whoever is to leave has no vote on that, and no field for it.
    await members[3]!.goto(meetingAddress);
    expect(await members[3]!.getByRole('radio', { name: 'Yes' }).count()).toBe(1);

    await coordinator.goto(meetingAddress);
    await choose(coordinator, 'Show on a big screen');
    expect(await coordinator.locator('.figure').allInnerTexts()).toEqual(['Voting is open', '3 of 4 present']);
    expect(await flawsOf(coordinator, { width: 1_280 })).toEqual([]);

    await moveClock(server, '2026-02-02T10:00:00Z');
    const passed = coordinator.getByText('Passed');
    await eventually(
      () => coordinator.reload().then(() => passed.count()),
      (count) => count > 0,
    );
    await coordinator.getByText('Votes needed: 2 (1/2, art. 7).').waitFor();
  });

  await step(
    'is called by its chair, counted by tellers, checked by a second person, and has printed minutes',
    async () => {
      const [chair] = members as [Page];
      await coordinator.goto(`${server.url}/village/consortia/${consortiumId}`);
      expect(await flawsOf(coordinator)).toEqual([]);
      await coordinator.getByRole('link', { name: 'Call a meeting' }).click();
      const calling = await withScript(coordinator);
      const candidates = calling.locator('details', { hasText: 'Candidates for treasurer' });
      await candidates.locator('summary').click();
      for (const name of ['Presser 1', 'Presser 2']) await candidates.getByLabel(`Delegate of ${name}`).check();
      await calling.getByLabel('Dissolve the consortium').check();
      await calling.getByLabel('Question 1', { exact: true }).fill('Shall we open on Sundays?');
      const amendment = calling.locator('.unfolds', { hasText: 'Change the statutes' });
      await amendment.getByRole('checkbox').check();
      await amendment.getByRole('textbox').fill('14');
      await calling.getByLabel('Title and place').fill('Second meeting');
      await calling.getByLabel('In the room, counted by tellers').check();
      await calling.getByLabel('Begins').fill('2026-02-04T11:00');
      await calling.getByLabel('Ends').fill('2026-02-20T13:00');
      expect(await flawsOf(calling)).toEqual([]);
      await calling.getByRole('button', { name: 'Call meeting' }).click();
      await calling.getByRole('alert').getByText('7 days before it begins').waitFor();
      await amendment.getByRole('checkbox').uncheck();
      await calling.getByLabel('Begins').fill('2026-02-20T11:00');
      await calling.getByRole('button', { name: 'Call meeting' }).click();
      await calling.getByRole('link', { name: 'Second meeting' }).waitFor();

      await moveClock(server, '2026-02-20T08:00:00Z');
      const toDo = coordinator.getByRole('listitem').filter({ hasText: 'Second meeting' }).getByRole('link');
      await eventually(
        () => coordinator.goto(`${server.url}/village`).then(() => toDo.count()),
        (count) => count > 0,
      );
      await toDo.click();
      for (const [question, ...votes] of [
        ['Shall we dissolve the consortium?', '1', '2', '1'],
        ['Shall Delegate of Presser 1 be our treasurer?', '4', '0', '0'],
        ['Shall Delegate of Presser 2 be our treasurer?', '3', '0', '1'],
        ['Shall we open on Sundays?', '3', '1', '0'],
      ]) {
        const form = coordinator.locator('form', { hasText: question! });
        await eventually(
          () => coordinator.reload().then(() => form.count()),
          (count) => count > 0,
        );
        for (const [place, name] of ['for', 'against', 'abstained'].entries())
          await form.getByLabel(name, { exact: true }).fill(votes[place]!);
        await form.getByLabel('Signed attendance list').setInputFiles(paper);
        await form.getByRole('button', { name: 'Record count' }).click();
        await form.waitFor({ state: 'detached' });
      }
      expect(await coordinator.getByText('The count is waiting for a second person').count()).toBe(4);

      await chair.goto(coordinator.url());
      for (const count of ['For 1', 'Against 2', 'Abstained 1']) await chair.getByText(count).first().waitFor();
      for (let count = 0; count < 4; count++)
        await chair.getByRole('button', { name: 'Approve', exact: true }).first().click();
      const outcomes = await chair
        .locator('section', { hasText: /Item \d of 4/ })
        .locator('header .badge')
        .allInnerTexts();
      expect(outcomes).toEqual(['Not passed', 'Passed', 'Not elected', 'Passed']);
      expect(await chair.getByRole('link', { name: 'Signed attendance list' }).count()).toBe(4);

      await coordinator.reload();
      await coordinator.getByLabel('Signed minutes').setInputFiles(paper);
      await coordinator.getByRole('button', { name: 'File minutes' }).click();
      await coordinator.getByRole('link', { name: 'Signed minutes' }).waitFor();

      await coordinator.getByRole('link', { name: 'Minutes', exact: true }).click();
      await coordinator.getByText('4 of 4 present, 1 for, 2 against, 1 abstained').waitFor();
      await coordinator.getByText('Shall we open on Sundays?').waitFor();
      await coordinator.getByText('REOP plc, ET-REOP').waitFor();
      await isOnOnePage(coordinator);
    },
  );

  await step('has shareholders that can be downloaded at the consortium’s own address', async () => {
    const open = await signedIn(server, village.by.coordinator);
    const answer = await open(`/village/consortia/${consortiumId}?download=csv`);
    expect(await answer.text()).toMatch(/Presser 0[,;]1/);
  });

  await step('is not needed for spending that the statutes leave to the chair', async () => {
    const [chair] = members as [Page];
    await chair.goto(`${server.url}/village/consortia/${consortiumId}`);
    await chair.getByRole('link', { name: 'Decide as an officer' }).click();
    await chair.getByRole('link', { name: 'Approve other spending' }).click();
    const bill = { 'What it is for': 'A stand', 'not on the list': 'The fair' };
    await expect(send(chair, 'Record decision', { ...bill, Amount: '5,001' })).rejects.toThrow('art. 11');
    await send(chair, 'Record decision', { Amount: '5,000' });
    await chair.getByText('Decision recorded.').waitFor();
    expect(await chair.getByRole('main').innerText()).toContain('A stand');
  });
});
