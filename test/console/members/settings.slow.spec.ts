import { version } from '../../../package.json';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';

test('A coordinator and a treasurer change the rules, and add a cluster and a network', async () => {
  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const text = (page: Page) => page.getByRole('main').innerText();
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);

  await step('change rules: a harmless change applies at once, and a looser one once it is approved', async () => {
    const approvals = 'Approvals for an award';
    await open(coordinator, 'people/settings');
    await send(coordinator, 'Save rules', { [approvals]: '2', 'Invoices may exceed': '5%' });
    expect(await coordinator.getByLabel(approvals).inputValue()).toBe('2');
    expect(await coordinator.getByLabel('Invoices may exceed').inputValue()).toBe('2%');
    expect(await text(coordinator)).toContain('5% (before: 2%)');

    await open(treasurer, 'tasks');
    const request = await treasurer.locator('article').innerText();
    expect([/2%\s+Proposed\s+5%/.test(request), request.includes(approvals)]).toEqual([true, false]);
    await send(treasurer, 'Approve');
    await open(treasurer, 'tasks/done');
    expect(await text(treasurer)).toMatch(/Change these rules\?\s+Almaz\s+5 Jan\s+Approved/);
    await open(coordinator, 'people/settings');
    expect(await coordinator.getByLabel('Invoices may exceed').inputValue()).toBe('5%');
  });

  await step('see the version of Jointly', async () => {
    await open(treasurer, 'people');
    expect(await text(treasurer)).toContain(`Jointly ${version}`);
  });

  await step('keep a rule that was changed while the form was open', async () => {
    await open(coordinator, 'people/settings');
    await village.by.coordinator.does('changeRules', { invoiceTolerance: '0.01' });
    await send(coordinator, 'Save rules', { 'Approvals for an award': '3' });
    expect(await coordinator.getByLabel('Invoices may exceed').inputValue()).toBe('1%');
    expect(await text(coordinator)).not.toContain('(before:');
  });

  await step('let members start joint actions together, and stop that alone', async () => {
    const rule = 'Members may suggest joint actions and split receipts';
    await coordinator.getByLabel(rule).selectOption({ label: 'yes' });
    await send(coordinator, 'Save rules');
    expect(await coordinator.getByLabel(rule).inputValue()).toBe('false');
    await open(treasurer, 'tasks');
    expect(await treasurer.locator('article').innerText()).toContain(rule);
    await send(treasurer, 'Approve');
    await open(coordinator, 'people/settings');
    expect(await coordinator.getByLabel(rule).inputValue()).toBe('true');
    await coordinator.getByLabel(rule).selectOption({ label: 'no' });
    await send(coordinator, 'Save rules');
    expect(await coordinator.getByLabel(rule).inputValue()).toBe('false');
  });

  await step('add a second cluster, which a new member can join', async () => {
    await open(coordinator, 'people/clusters');
    await send(coordinator, 'Add cluster', { Name: 'Weavers', Trade: 'Weaving', Area: 'Ambo' });
    await open(coordinator, 'members/new');
    expect(await coordinator.getByLabel('Cluster').innerText()).toContain('Weavers');
  });

  await step('enter a network with its members and its leader', async () => {
    await open(coordinator, 'members/networks');
    await send(coordinator, 'Add network', { Name: 'Bonanza' });
    await coordinator.getByRole('link', { name: 'Bonanza' }).click();
    const address = coordinator.url();
    for (const name of ['Presser 0', 'Presser 1']) await coordinator.getByLabel(`Select ${name}`).check();
    await send(coordinator, 'Add selected members');
    await coordinator.getByRole('heading', { name: '2 members' }).waitFor();
    await coordinator.getByRole('link', { name: 'Record an elected leader' }).click();
    await coordinator.getByLabel('Leader').first().selectOption(village.members[0]!.personId);
    await send(coordinator, 'Record election', { 'Term ends': '2026-12-31' });

    await open(treasurer, 'tasks');
    const election = treasurer.locator('article', { hasText: 'Permissions' });
    for (const name of ['Presser 0', 'Presser 1']) expect(await election.innerText()).toContain(name);
    await election.getByRole('button', { name: 'Approve' }).click();
    // This leader signs in with a login, which the approver has to know.
    await election.getByLabel('Their login').fill(village.members[0]!.login.subject);
    const [, claims] = (await server.token('anybody')).split('.');
    await election.getByLabel('Login service').fill(JSON.parse(Buffer.from(claims!, 'base64url').toString()).iss);
    await election.getByRole('button', { name: 'Approve' }).click();
    await treasurer.getByText('You approved the request.').waitFor();
    await coordinator.goto(address);
    expect(await text(coordinator)).toContain('until 31 December');
  });
});
