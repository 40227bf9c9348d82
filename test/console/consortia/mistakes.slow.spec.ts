import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { birr, found } from '../../support/scenes/village';
import { moveClock } from '../../support/harness/client';
import { send, signIn, type Page } from '../driver';
import { voteForAll } from './vote';
import { mend, rowOf } from '../kinds/mend';

test('People correct a consortium’s signatures, registration, meeting date and guarantees on the pages that show them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, clusterId } = village;
  const [coordinator, ...delegates] = await signIn(server, village, [
    by.coordinator,
    ...members.map((member) => member.by),
  ]);
  const [first, second, third] = delegates as [Page, Page, Page];
  const propose = async (title: string) => {
    const proposal = {
      title,
      clusterId,
      rules: [
        ...statutes({ GUARANTEES_UP_TO: '5' }),
        { rule: 'OFFICERS_UP_TO', subject: 'SPEND', value: '500', clause: 'art. 20' },
      ],
      registrationDueAt: '2027-01-01T00:00:00Z',
    };
    return (await by.coordinator.does('proposeConsortium', proposal, 'consortiumId')).consortiumId;
  };
  let consortiumId = await propose('Twice plc');
  const at = async (page: Page, tab = '') => (
    await page.goto(`${server.url}/village/consortia/${consortiumId}${tab}`),
    page
  );
  const text = (page: Page) => page.getByRole('main').innerText();

  await step('a signature is corrected, the deadline moves, and the proposal is called off', async () => {
    await send(await at(first), 'Sign the statutes for Presser 0', { Shares: '20' });
    expect(await mend(first, rowOf(first, 'Sign the statutes', 'Presser 0'), 'Correct', { Shares: '2' })).toEqual([]);
    expect(await text(first)).toMatch(/Presser 0\s+2 shares\s+[\d,.]+ ETB/);
    await send(await at(coordinator), 'Move the deadline', { 'Last day': '2027-03-31' });
    expect(await text(coordinator)).toContain('To be registered by 31 Mar');
    await send(coordinator, 'Call off this consortium', { Why: 'Proposed twice.' });
    for (const list of ['', '/consortia']) {
      await second.goto(`${server.url}/village${list}`);
      expect(await text(second)).not.toContain('Twice plc');
    }
  });

  await step('a registration number and a relation are corrected', async () => {
    consortiumId = await propose('REOP plc');
    await foundCompany(village, consortiumId);
    await paysShares(village, birr(20_000));
    await registerCompany(village, consortiumId);
    const main = (await at(coordinator, '/statutes')).getByRole('main');
    expect(await mend(coordinator, main, 'Correct the registration', { 'Registration number': 'MT-71' })).toEqual([]);
    expect(await text(coordinator)).toContain('Number MT-71');
    const row = rowOf(await at(coordinator, '/shareholders'), 'Shareholders', /^\s*Presser 0/);
    expect(await mend(coordinator, row, 'Link to another firm', { 'Related to': { label: 'Presser 1' } })).toEqual([]);
    expect(await mend(coordinator, row, 'Correct relation', { 'Kind of outside': { label: 'Investor' } })).toEqual([]);
    expect(await row.innerText()).toContain('Related to Presser 1, Investor');
  });

  await step('a meeting moves, and its vote is held on the new day', async () => {
    const guarantee = { subject: 'GUARANTEE', enterpriseId: members[2]?.enterpriseId, amount: birr(900), part: '1/2' };
    const agenda = [guarantee, { subject: 'ELECT', personId: members[0]?.personId, office: 'CHAIR' }];
    const times = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    await by.coordinator.does('callMeeting', { consortiumId, title: 'General meeting', ...times, agenda });
    await (await at(coordinator)).getByRole('link', { name: 'General meeting' }).click();
    const meeting = coordinator.url();
    await send(coordinator, 'Move the meeting', {
      Title: 'In the town hall',
      Begins: '2026-02-09T01:00',
      Ends: '2026-02-09T23:00',
    });
    await moveClock(server, '2026-02-09T08:00:00Z');
    for (const page of [first, second]) {
      await page.goto(meeting);
      await voteForAll(page);
    }
    expect(await text(first)).toContain('In the town hall');
    await moveClock(server, '2026-02-10T08:00:00Z');
  });

  await step('a guaranteed debt that was recorded as repaid is corrected by two people', async () => {
    await send(await at(coordinator, '/shareholders'), 'Save the debt', { 'Outstanding debt': '0' });
    const row = rowOf(coordinator, 'Guaranteed debts', 'Presser 2');
    expect(await mend(coordinator, row, 'Correct', { 'Outstanding debt': '800' })).toEqual([]);
    await send(await at(first), 'Approve');
    await at(coordinator, '/shareholders');
    expect(await row.innerText()).toContain('800.00');
  });

  await step('a creditor’s claim is withdrawn by two people, and the member has its share again', async () => {
    await send(await at(coordinator, '/shareholders'), 'Record the claim');
    expect(await rowOf(coordinator, 'Shareholders', /^\s*Presser 2/).count()).toBe(0);
    await send(coordinator, 'Withdraw the claim');
    await send(await at(first), 'Approve');
    expect(await text(await at(coordinator, '/shareholders'))).not.toContain('Claimed.');
    expect(await rowOf(coordinator, 'Shareholders', /^\s*Presser 2/).count()).toBe(1);
  });

  await step('an officer withdraws a decision to spend', async () => {
    const motion = { subject: 'SPEND', supplierId: village.supplierId, amount: birr(70) };
    await members[0]?.by.does('makeOfficerDecision', { consortiumId, motion });
    expect(await rowOf(await at(first, '/activity'), 'Decisions of officers', 'spending').innerText()).toContain(
      '70.00',
    );
    await send(first, 'Withdraw the decision');
    expect(await text(first)).not.toContain('Decisions of officers');
  });

  await step('a seller agrees to transfer its share, and withdraws that', async () => {
    const buyer = members[1];
    const seller = members[2];
    await buyer?.by.does('signStatutes', {
      consortiumId,
      enterpriseId: buyer.enterpriseId,
      sellerId: seller?.enterpriseId,
      shares: 1,
      statutesVersion: 1,
    });
    await send(await at(third), 'Agree to transfer the shares');
    await send(third, 'Withdraw your agreement');
    expect(await text(third)).toContain('Agree to transfer the shares');
  });
});
