import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, opening } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';

const readMain = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');
const editIn = (page: Page, text: string) => choose(page, 'Edit', page.getByRole('row').filter({ hasText: text }));

test('Officers correct the registered details of members, suppliers and officers in the console', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'inspector']);
  const { by, members } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const [firmId, duplicateId] = members.map(({ enterpriseId }) => enterpriseId) as [string, string];
  const open = async (path: string, page = coordinator) => {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return readMain(page);
  };
  const approve = async (page = treasurer) => {
    const card = await open('tasks', page);
    await send(page, 'Approve');
    return card;
  };
  const countWaiting = async () =>
    (await by.coordinator.ask('{ proposals(statuses: [OPEN]) { id } }')).proposals.length;

  await step('A member’s village and trade change at once, and its name and size after approval', async () => {
    await open(`members/${firmId}`);
    await choose(coordinator, 'Edit details');
    const details = coordinator.locator('form', { has: coordinator.getByLabel('Village or town') });
    await details.getByLabel('Village or town').fill('Mojo');
    await details.getByLabel('Trade').fill('Sesame');
    await details.getByLabel('Member number').fill('0107');
    await details.getByRole('button', { name: 'Save' }).click();
    expect([await open(`members/${firmId}`), await countWaiting()]).toEqual([
      expect.stringContaining('Member number 0107, Sesame, Mojo'),
      0,
    ]);
    expect(await open('members?q=107')).toContain('Presser 0');
    expect(await open('members?q=108')).not.toContain('Presser 0');
    await open(`members/${firmId}`);
    await choose(coordinator, 'Edit details');
    await details.getByLabel('Name').fill('Ana’s Press');
    await details.getByRole('button', { name: 'Save' }).click();
    expect(await approve()).toMatch(/Presser 0.*Ana’s Press/);
    await open(`members/${firmId}`);
    await choose(coordinator, 'Edit details');
    await coordinator.getByLabel('Size').selectOption('SMALL');
    await coordinator.getByLabel('Kind of member').selectOption('FAMILY');
    await send(coordinator, 'Save');
    expect(await approve()).toMatch(/Change this member’s size, kind or cluster.*Producer family/);
    await caughtUp(server);
    const { enterprise } = await by.coordinator.ask(`{ enterprise(id: "${firmId}") { name size kind } }`);
    expect(enterprise).toEqual({ name: 'Ana’s Press', size: 'SMALL', kind: 'FAMILY' });
  });

  await step('A registration number is corrected by two people, and the wrong one becomes free', async () => {
    const correct = async (number: string) => {
      await open(`members/${firmId}?edit=1`);
      const details = coordinator.locator('form', { has: coordinator.getByLabel('Village or town') });
      await details.getByLabel('Registration or tax number').fill(number);
      await details.getByRole('button', { name: 'Save' }).click();
      return readMain(coordinator);
    };
    expect(await correct('ET-Presser 1')).toContain('Another entry has this registration number');
    await correct('ET-4711');
    expect(await approve()).toContain('Change the registration number of Ana’s Press to ET-4711?');
    const listed = [
      { name: 'Ana’s Press', registrationNumber: 'ET 4711' },
      { name: 'Bekele Mill', registrationNumber: 'ET-Presser 0' },
    ];
    await by.coordinator.does('registerEnterprises', { members: listed, evidence });
    await caughtUp(server);
    const { enterprises } = await by.coordinator.ask('{ enterprises(first: 9, byName: true) { nodes { name } } }');
    expect(enterprises.nodes).toEqual([{ name: 'Ana’s Press' }, { name: 'Bekele Mill' }, { name: 'Presser 1' }]);
  });

  await step('A plot is edited and withdrawn', async () => {
    await by.coordinator.does('locatePlot', { enterpriseId: firmId, plot: 'A1', latitude: '8.5', longitude: '39.2' });
    await open(`members/${firmId}`);
    await editIn(coordinator, 'A1');
    const form = coordinator.locator('form', { has: coordinator.getByLabel('Latitude') }).first();
    await form.getByLabel('Latitude').fill('8.6');
    await form.getByRole('button', { name: 'Save' }).click();
    expect(await readMain(coordinator)).toMatch(/8\.6\d*, 39\.2/);
    await send(coordinator, 'Withdraw');
    expect(await readMain(coordinator)).not.toContain('39.2');
  });

  await step('A supplier is renamed by two people, and made active again', async () => {
    await by.treasurer.does('registerSupplier', { name: 'Salt Wroks', phone: '+251911000001' });
    await open('members/suppliers?q=Salt', treasurer);
    await editIn(treasurer, 'Salt Wroks');
    await send(treasurer, 'Save', { Name: 'Salt Works' });
    expect([await open('members/suppliers'), await countWaiting()]).toEqual([expect.stringContaining('Salt Wroks'), 1]);
    await approve(coordinator);
    expect(await open('members/suppliers')).toContain('Salt Works');
    await send(coordinator, 'Deactivate');
    expect(await readMain(coordinator)).toContain('Inactive');
    await send(coordinator, 'Make active again');
    expect(await readMain(coordinator)).not.toContain('Inactive');
  });

  await step('A buyer that was entered as a supplier moves to the buyers at once', async () => {
    await editIn(coordinator, 'Salt Works');
    await coordinator.getByLabel('Supplier or buyer').selectOption({ label: 'We sell to it' });
    await send(coordinator, 'Save');
    expect([await open('members/buyers'), await countWaiting()]).toEqual([expect.stringContaining('Salt Works'), 0]);
    expect(await open('members/suppliers')).not.toContain('Salt Works');
  });

  await step('An officer and the association are renamed', async () => {
    await open('people');
    await editIn(coordinator, 'inspector');
    await send(coordinator, 'Save', { Name: 'Tola Bekele' });
    await approve();
    expect(await open('people')).toContain('Tola Bekele');
    await open('people/settings');
    await choose(coordinator, 'Rename the association');
    await send(coordinator, 'Save', { 'Name or title': 'Valley Union' });
    expect(await readMain(coordinator)).toContain('Valley Union');
  });

  await step('A duplicate is joined once its payment is moved and its dues are withdrawn', async () => {
    const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
    const dues = { title: 'Dues', ...period, dueAt: '2026-02-01T00:00:00Z', rates: [{ amount: birr(200) }] };
    await by.coordinator.does('proposeDues', dues);
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [firmId, duplicateId] });
    const [{ id: proposalId }] = (await by.coordinator.ask('{ proposals(statuses: [OPEN]) { id } }')).proposals;
    await by.treasurer.does('decide', { decisions: [{ proposalId, verdict: 'FOR' }] });
    const payment = {
      party: { kind: 'MEMBER', id: duplicateId },
      direction: 'IN',
      amount: birr(200),
      reference: 'QX1',
      paidAt: '2026-01-05T00:00:00Z',
    };
    await caughtUp(server);
    await by.coordinator.doesApproved('enterPayments', { payments: [payment] });
    await caughtUp(server);
    const join = async () => {
      await open(`members/duplicate?member=${duplicateId}&q=Ana`);
      await coordinator.getByLabel('Entry that stays').selectOption(firmId);
      await coordinator.getByRole('button', { name: 'Join members' }).click();
      return readMain(coordinator);
    };
    expect(await join()).toMatch(/Move its payments to the entry that stays/);
    await coordinator.getByRole('button', { name: /^Withdraw: Dues, 200/ }).click();
    expect(await readMain(coordinator)).toContain('A change waits for approval: Dues');
    const steps = coordinator.url().split('/village/')[1] ?? '';
    await coordinator.getByRole('link', { name: /^Move the payment/ }).click();
    await coordinator.getByLabel('Member or supplier').selectOption(firmId);
    await send(coordinator, 'Save the correction');
    expect(await open(steps)).not.toContain('Move the payment');
    const waiting: { id: string }[] = (await by.treasurer.ask('{ proposals { id } }')).proposals;
    await by.treasurer.does('decide', { decisions: waiting.map(({ id }) => ({ proposalId: id, verdict: 'FOR' })) });
    expect(await open(steps)).toContain('The duplicate’s account is empty');
    await send(coordinator, 'Join members');
    await approve();
    await caughtUp(server);
    const { bulkPurchase } = await by.coordinator.ask(
      `{ bulkPurchase(id: "${purchaseId}") { participation { funnel { invited } } } }`,
    );
    expect(bulkPurchase.participation.funnel.invited).toBe(1);
    expect(await open('members')).not.toContain('Presser 1 ');
    expect(await open(`purchases/${purchaseId}`)).not.toMatch(/Presser 1 |Declined/);
  });
}, 240_000);
