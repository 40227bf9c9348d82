import { declaredCommands } from '../../../apps/console/src/api/declared';
import { caughtUp } from '../../harness/caught-up';
import { eventually } from '../../harness/client';
import { press } from '../../scenes/workshop';
import { SpawnedServer } from '../../harness/spawned-server';
import { birr, found, opening, type Village } from '../../scenes/village';
import { send, signIn, type Page } from '../driver';
import { submission } from '../driver/form';
import type { HttpPage } from '../driver/http-page';
import { fillIn, formOf } from './generated-forms';

describe('The forms under "More actions"', () => {
  let server: SpawnedServer;
  let village: Village;
  let coordinator: Page;
  let member: Page;
  let purchaseId: string;

  const terms = `deliveryTolerance minimumMembers minimumQuantity { value unit } demandClosesAt commitmentsCloseAt
    confirmationDays packSize prepayment { share dueAt } allocation { GOODS FREIGHT FEE } buyerOfRecord`;
  const termsNow = async () =>
    (await village.by.coordinator.ask(`{ bulkPurchase(id: "${purchaseId}") { terms { ${terms} } } }`)).bulkPurchase
      .terms;

  async function choose(page: Page, id: string, action: string): Promise<void> {
    await page.goto(`${server.url}/village/actions/${id}`);
    await page.getByRole('link', { name: action }).click();
  }

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
    const { by, members } = village;
    const input = opening(village, { packSize: '25', confirmationDays: 9 });
    ({ purchaseId } = await by.coordinator.does('openBulkPurchase', input, 'purchaseId'));
    await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [members[0]!.enterpriseId] });
    [coordinator, member] = await signIn(server, village, [by.coordinator, members[0]!.by]);
  });
  afterAll(() => server?.discard());

  it('keep what was typed after a refusal, and say beside the field what is wrong', async () => {
    await choose(coordinator, purchaseId, 'Change the terms');
    await coordinator.getByLabel('Accepted excess delivery').fill('some');
    await coordinator.getByLabel('Minimum number of members').fill('7');
    await coordinator.getByRole('button', { name: 'Change the terms' }).click();
    expect(await coordinator.locator('.field', { hasText: 'Accepted excess' }).locator('.error').innerText()).toContain(
      'some',
    );
    expect(await coordinator.getByLabel('Minimum number of members').inputValue()).toBe('7');
  });

  it('change only the term that the coordinator changed, typed as a percentage, and say so once', async () => {
    const before = await termsNow();
    await choose(coordinator, purchaseId, 'Change the terms');
    expect(await coordinator.getByLabel('Accepted excess delivery').inputValue()).toBe('5%');
    await send(coordinator, 'Change the terms', { 'Accepted excess delivery': '12.5 %' });
    expect(await coordinator.locator('#done').innerText()).toBe('Change the terms: saved.');
    await expect(eventually(termsNow, (now) => JSON.stringify(now).includes('0.125'))).resolves.toEqual({
      ...before,
      deliveryTolerance: '0.125',
    });
    await coordinator.goto(coordinator.url());
    expect(await coordinator.locator('#done').count()).toBe(0);
  });

  it('are not offered to a member who may not send them', async () => {
    await member.goto(`${server.url}/village/actions/${purchaseId}/changeTerms`);
    await member.getByText('There is nothing more that you can do here now').waitFor();
  });

  it('accept rows of fields, and offer people and grants by name instead of by id', async () => {
    const { coordinator: officer } = village.by;
    const { me } = await officer.ask('{ me { person { id name } } }');
    const { assetId } = await officer.does('registerAsset', press(village, me.person.id), 'assetId');
    await caughtUp(server);
    await choose(coordinator, assetId, 'Set how the surplus is shared');
    await coordinator.getByRole('group', { name: 'Reserve 1' }).getByLabel('Share').fill('20');
    await coordinator.getByLabel('How the rest is shared').selectOption('USE');
    await send(coordinator, 'Set how the surplus is shared');
    await coordinator.locator('#done').waitFor();

    await choose(coordinator, assetId, 'Name the custodians');
    expect(await coordinator.getByLabel(me.person.name).isChecked()).toBe(true);

    await coordinator.goto(`${server.url}/village/actions/${assetId}`);
    expect(await coordinator.getByRole('link', { name: 'Withdraw a grant' }).count()).toBe(0);
    await officer.does('openFunding', { actionId: assetId, target: birr(1_000), closesAt: '2026-01-20T00:00:00Z' });
    await caughtUp(server);
    await coordinator.goto(`${server.url}/village/equipment/${assetId}`);
    await send(coordinator, 'Record grant', { Grantor: 'Ministry of Trade', Amount: '400' });
    await choose(coordinator, assetId, 'Withdraw a grant');
    await coordinator.getByLabel('Grant').selectOption({ label: 'Ministry of Trade, 400.00 ETB' });
    await send(coordinator, 'Withdraw a grant', { Reason: 'Entered twice.' });
    await coordinator.locator('#done').waitFor();
  });

  // The server checks an input against the command's declaration first. Only then does the command look for what it names.
  it.each(declaredCommands)('ask for every field of %s, and send input that passes validation', async (command) => {
    const { form, fields } = await formOf(command);
    fillIn(form);
    const home = `${server.url}/village/actions`;
    const sent = [...submission(form, undefined, home).body!.keys()].map((name) => name.split('.')[0]);
    expect(sent).toEqual(expect.arrayContaining(fields));
    await coordinator.goto(home);
    await (coordinator as HttpPage).submit(form, undefined);
    expect(await coordinator.getByRole('alert').innerText()).toMatch(
      /^This [a-z ]+ does not exist|^Funding of this is not open/,
    );
  });
});
