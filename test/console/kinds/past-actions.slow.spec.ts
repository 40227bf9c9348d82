import { range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, importedFlour, recordRows } from '../../support/scenes/flour';
import { birr, found, giveRole } from '../../support/scenes/village';
import { choose, menuEntries, openTask, send, signIn, type Page } from '../driver';
import { begin } from '../results/own-bills';
import { approve, follow } from './mending';

async function beginWithOfficers() {
  const { server, village, page: member } = await begin();
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  const home = `${server.url}/village`;
  async function read(page: Page, path: string): Promise<string> {
    await caughtUp(server);
    await page.goto(`${home}${path}`);
    return (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  }
  const enter = (input: object) => village.by.coordinator.does('recordJointAction', input, `recordId ${proposals}`);
  return { server, village, member, coordinator, treasurer, home, read, enter };
}

test('A record is approved, objected to, upheld, corrected and withdrawn on its page', async () => {
  const { server, village, member, coordinator, treasurer, home, read, enter } = await beginWithOfficers();
  const { recordId } = await enter(flour(village));
  const path = `/recorded/${recordId}`;

  await step('the approver sees each member’s figures', async () => {
    expect(await read(coordinator, path)).toMatch(/Waiting for .*treasurer.* to approve/);
    expect(await read(coordinator, '')).toMatch(/Past actions wait for.*Open your first order round/);
    expect(await read(member, '/recorded')).not.toContain('Flour');
    expect(await read(treasurer, '/tasks')).toMatch(/Did “Flour” happen like this.*Presser 0.*255.00.*330.00.*75.00/);
    await approve(treasurer, home + path);
    expect(await read(coordinator, path)).toMatch(/Recorded afterwards.*150.00.*Counts as saved.*Almaz.*treasurer/);
  });

  await step('the list of purchases, the search and the replay have it', async () => {
    expect(await read(coordinator, '/purchases')).toMatch(/Flour.*Seed Union.*Recorded afterwards/);
    expect(await read(coordinator, '/sales')).not.toContain('Flour');
    expect(await read(coordinator, '/search?text=510')).toContain('Flour Recorded afterwards');
    expect(await read(member, '/search?text=510')).not.toContain('Flour');
    expect(await read(coordinator, `/audit/replay?of=${recordId}`)).toMatch(/Saved 150.00/);
  });

  await step('a member sees only its own part, and objects', async () => {
    expect(await read(member, '')).toContain('check your figures');
    for (const place of ['/recorded', path]) {
      const text = await read(member, place);
      expect(text).toContain('255.00');
      expect(text).not.toMatch(/Presser 1|170.00|510.00|150.00/);
    }
    await send(member, 'Object', { 'What is wrong?': 'We took less.' });
    expect(await read(coordinator, path)).toMatch(/We took less.*Saved 75.00/);
  });

  await step('two officers uphold the record, which stays proven', async () => {
    await openTask(coordinator, 'Answer an objection');
    await follow(coordinator, 'Uphold the record');
    await send(coordinator, 'Send for approval');
    const tasks = await read(treasurer, '/tasks');
    expect(tasks).toContain('Presser 0 objects. We took less.');
    expect(tasks).not.toContain('Answer an objection');
    await approve(treasurer, home + path);
    expect(await read(coordinator, path)).toMatch(/Saved 150.00.*Counts as saved/);
    expect(await read(member, path)).toContain('upheld the record');
    await send(member, 'Confirm');
    expect(await read(member, path)).toContain('You have confirmed your part.');
    expect(await read(member, '')).not.toContain('check your figures');
  });

  await step('an objection from paper leads to a billed correction', async () => {
    const row = coordinator.getByRole('row').filter({ hasText: 'Presser 1' });
    await choose(coordinator, 'Enter an objection from paper', row);
    await send(coordinator, 'Enter an objection from paper', { 'What is wrong?': 'It was 100 kg.' });
    expect(await read(coordinator, '/recorded')).toContain('Objection');
    await enter(flour(village, { corrects: recordId, settlement: 'BILLED', rows: recordRows(village, 300, 100, 200) }));
    expect(await read(coordinator, path)).toContain('A new version waits for approval');
    await approve(treasurer, home + path);
    expect(await read(treasurer, path)).toMatch(/Open bills.*Earlier version 2/);
    const { recordedAction } = await village.by.treasurer.ask(`{ recordedAction(id: "${recordId}") { stage } }`);
    expect(recordedAction.stage).toBe('SETTLING');
  });

  await step('auditors see everything, and an inspector sees no member’s part', async () => {
    const invite = (login: string, scope: object) =>
      giveRole(server, village, login, {
        role: 'AUDITOR',
        scope: { purpose: 'Grant', ...scope },
        end: '2026-03-01T00:00:00Z',
      });
    const auditors = [await invite('all@audit', {}), await invite('one@audit', { actions: [recordId] })];
    const [inspector, ...pages] = await signIn(server, village, [village.by.inspector, ...auditors]);
    for (const page of pages) {
      expect(await read(page, '/recorded')).toContain('Flour');
      expect(await read(page, path)).toMatch(/Presser 1.*14 November 2025.*Billed to.*Almaz.*Earlier version 1/);
      expect(await menuEntries(page)).not.toContain('Correct');
    }
    const text = await read(inspector, path);
    expect([text.includes('Flour'), text.includes('Presser')]).toEqual([true, false]);
  });

  await step('only officers read why a change was rejected', async () => {
    const correction = await enter(flour(village, { corrects: recordId }));
    await village.by.treasurer.does('decide', verdict(correction, 'AGAINST', 'Presser 1 took less.'));
    expect(await read(coordinator, path)).toContain('was rejected. Presser 1 took less.');
    expect(await read(member, path)).not.toContain('Presser 1');
  });

  await step('it is withdrawn', async () => {
    await read(coordinator, path);
    await send(coordinator, 'Withdraw', { Why: 'Entered twice.' });
    expect(await read(treasurer, path)).toMatch(/Withdraw the record of “Flour”.*Entered twice/);
    await approve(treasurer, home + path);
    expect(await read(member, path)).toContain('no longer counts');
    expect(await read(coordinator, path)).not.toMatch(/Open bills|was rejected/);
    expect(await menuEntries(coordinator)).not.toContain('Withdraw');
  });
});

test('Imported records are one task, are approved in one form, and hide no other request', async () => {
  const { village, coordinator, treasurer, home, read, enter } = await beginWithOfficers();
  for (const number of range(52)) await enter(importedFlour(village, number));
  const { recordId } = await enter({ ...importedFlour(village, 51), title: 'Wheat flour' });
  await village.by.coordinator.does('grantRole', { personId: village.members[2]?.personId, role: 'INSPECTOR' });

  expect(await read(coordinator, '/tasks/others')).not.toContain('Flour');
  const homePage = await read(treasurer, '');
  expect(homePage).toContain('Approve 50 or more past actions');
  expect(homePage).not.toContain('Flour');
  for (const page of [coordinator, treasurer])
    expect(await read(page, `/recorded/${recordId}`)).toMatch(/counted twice.*Flour 51/);
  expect(await read(treasurer, '/tasks')).toMatch(/Delegate of Presser 2.*Did these 53 actions.*counted twice/);
  await send(treasurer, 'Approve selected');
  const stillWaiting = await read(coordinator, '/recorded?show=WAITING');
  expect(stillWaiting.match(/Flour \d+|Wheat flour/g)).toEqual(['Wheat flour', 'Flour 51']);

  await treasurer.goto(`${home}/recorded/${recordId}`);
  await send(treasurer, 'Reject request', { Why: 'It is there already.' });
  expect(await read(coordinator, `/recorded/${recordId}`)).toMatch(/was not approved.*It is there already/);

  // An approver gets no record of a supplier in which they have an interest, even after many others.
  const { supplierId } = await village.by.coordinator.does('registerSupplier', { name: 'North Mill' }, 'supplierId');
  await village.by.treasurer.does('recordPartyInterest', { supplierId, reason: 'My husband owns it.' });
  await enter({ ...importedFlour(village, 60), supplierId });
  await enter(importedFlour(village, 61));
  const tasks = await village.by.treasurer.ask('{ proposals(aboutRecords: true) { recordedAction { title } } }');
  expect(tasks.proposals).toEqual(['Flour 51', 'Flour 61'].map((title) => ({ recordedAction: { title } })));
});

test('A delegate who stands in approves a record without seeing a competitor’s row', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  for (const [index, officer] of (['coordinator', 'treasurer'] as const).entries()) {
    const { by, enterpriseId } = village.members[index]!;
    const { me } = await village.by[officer].ask('{ me { person { id } } }');
    const login = { subject: `${officer}@village` };
    await by.does('appointDelegate', { enterpriseId, personId: me.person.id, login, scopes: ['COMMIT'] });
  }
  const [ownRow, ...otherRows] = recordRows(village, 300, 200, 100);
  await coordinator.does('recordJointAction', importedFlour(village, 1));
  const input = flour(village, { rows: [{ ...ownRow, amount: birr(100) }, ...otherRows] });
  await treasurer.does('decide', verdict(await coordinator.does('recordJointAction', input, proposals)));

  const [page, officer] = await signIn(server, village, [village.members[3]!.by, coordinator]);
  await officer.goto(`${server.url}/village/tasks/others`);
  expect(await officer.getByRole('main').innerText()).toMatch(/Flour\s+Who can approve this: .*Delegate of Presser 3/);
  await openTask(page, 'Approve 1 past action');
  const card = await page.getByRole('main').innerText();
  expect(card).toMatch(/Did “Flour” happen like this[^]*Approved so far by treasurer[^]*Presser 0/);
  expect(card).not.toContain('Presser 2');
  await approve(page, page.url());
  await caughtUp(server);
  const { recordedActions } = await treasurer.ask('{ recordedActions(first: 2) { nodes { phase } } }');
  expect(recordedActions.nodes).toEqual([{ phase: 'RECORDED' }, { phase: 'WAITING' }]);
});
