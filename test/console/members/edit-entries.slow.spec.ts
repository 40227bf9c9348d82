import { caughtUp } from '../../harness/caught-up';
import { SpawnedServer } from '../../harness/spawned-server';
import { afterTest, step } from '../../harness/story';
import { birr, found, opening } from '../../scenes/village';
import { send, signIn, type Page } from '../driver';

const readMain = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');
const editIn = (page: Page, text: string) =>
  page.getByRole('row').filter({ hasText: text }).getByRole('link', { name: 'Edit' }).first().click();

test('Officers mend what they entered about members, suppliers and officers', async () => {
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
    await coordinator.getByRole('link', { name: 'Edit', exact: true }).click();
    const details = coordinator.locator('form', { has: coordinator.getByLabel('Village or town') });
    await details.getByLabel('Village or town').fill('Mojo');
    await details.getByLabel('Trade').fill('Sesame');
    await details.getByRole('button', { name: 'Save' }).click();
    expect([await open(`members/${firmId}?edit=1`), await countWaiting()]).toEqual([
      expect.stringContaining('Sesame, Mojo'),
      0,
    ]);
    await details.getByLabel('Name').fill('Ana’s Press');
    await details.getByRole('button', { name: 'Save' }).click();
    expect(await approve()).toMatch(/Presser 0.*Ana’s Press/);
    await open(`members/${firmId}`);
    await coordinator.locator('summary').filter({ hasText: 'Edit size' }).click();
    await coordinator.getByLabel('Size').selectOption('SMALL');
    await send(coordinator, 'Ask for approval');
    expect(await approve()).toContain('Change this member’s size or cluster');
    await caughtUp(server);
    const { enterprise } = await by.coordinator.ask(`{ enterprise(id: "${firmId}") { name size } }`);
    expect(enterprise).toEqual({ name: 'Ana’s Press', size: 'SMALL' });
  });

  await step('A plot is edited and withdrawn', async () => {
    await by.coordinator.does('locatePlot', { enterpriseId: firmId, plot: 'A1', latitude: '8.5', longitude: '39.2' });
    await open(`members/${firmId}`);
    await coordinator
      .locator('summary')
      .filter({ hasText: /^Edit$/ })
      .click();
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

  await step('An officer and the association are renamed', async () => {
    await open('people');
    await editIn(coordinator, 'inspector');
    await send(coordinator, 'Save', { Name: 'Tola Bekele' });
    await approve();
    expect(await open('people')).toContain('Tola Bekele');
    await open('people/settings');
    await coordinator.getByRole('link', { name: 'Edit', exact: true }).click();
    await send(coordinator, 'Save', { 'Name or title': 'Valley Union' });
    expect(await readMain(coordinator)).toContain('Valley Union');
  });

  await step('A duplicate is joined once its dues are withdrawn', async () => {
    const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
    const dues = { title: 'Dues', ...period, dueAt: '2026-02-01T00:00:00Z', rates: [{ amount: birr(200) }] };
    await by.coordinator.does('proposeDues', dues);
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [firmId, duplicateId] });
    const [{ id: proposalId }] = (await by.coordinator.ask('{ proposals(statuses: [OPEN]) { id } }')).proposals;
    await by.treasurer.does('decide', { decisions: [{ proposalId, verdict: 'FOR' }] });
    const join = async () => {
      await open(`members/duplicate?member=${duplicateId}&q=Ana`);
      await coordinator.getByLabel('Entry that stays').selectOption(firmId);
      await coordinator.getByRole('button', { name: 'Join members' }).click();
      return readMain(coordinator);
    };
    expect(await join()).toMatch(/Withdraw each of them/);
    await coordinator.getByRole('button', { name: /^Withdraw: Dues, 200/ }).click();
    expect(await readMain(coordinator)).toContain('A withdrawal waits for approval');
    await approve();
    expect(await join()).toContain('You asked to join the two entries.');
    await approve();
    expect(await open('members')).not.toContain('Presser 1 ');
    expect(await open(`purchases/${purchaseId}`)).not.toMatch(/Presser 1 |Declined/);
  });
}, 240_000);
