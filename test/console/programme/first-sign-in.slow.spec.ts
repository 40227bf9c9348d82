import { caughtUp } from '../../support/harness/caught-up';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { choose, enter, newPage, type Page } from '../driver';

const press = (page: Page, name: string) => page.getByRole('button', { name }).first().click();

/** Creates the first association in the pages, and signs its coordinator and its treasurer in. */
async function setUp(server: SpawnedServer): Promise<[Page, Page]> {
  const page = newPage();
  const { out } = await jointly(server.directory, ['setup']);
  await page.goto(server.url + new URL(out.trim()).pathname);
  for (const [name, value] of Object.entries({
    name: 'Adama',
    'coordinator.name': 'Almaz',
    'treasurer.name': 'Bekele',
  }))
    await page.locator(`[name="${name}"]`).fill(value);
  for (const [name, value] of Object.entries({ timeZone: 'Africa/Addis_Ababa', currency: 'ETB', locale: 'en' }))
    await page.locator(`[name="${name}"]`).selectOption(value);
  await press(page, 'Create the association');
  const link = await page.getByLabel('Send this link to Bekele').inputValue();
  await press(page, 'I am Almaz');
  const treasurer = await enter((await jointly(server.directory, ['sign-in', 'Bekele'])).out.trim());
  await caughtUp(server);
  // The link that Almaz saw has ended, since Bekele signed in with another one.
  expect((await enter(link.trim())).url()).toBe(`${server.url}/enter`);
  return [page, treasurer];
}

test('A new association appoints a development agent and the agency, who sign in and find their pages', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const [coordinator, treasurer] = await setUp(server);
  const roles = { Gelila: 'CDA', Ministry: 'PROGRAMME' };
  async function open(page: Page, path: string): Promise<void> {
    await caughtUp(server);
    await page.goto(`${server.url}/adama/${path}`);
  }

  await step('Two officers give the roles and the codes', async () => {
    for (const [name, role] of Object.entries(roles)) {
      await open(coordinator, 'people');
      await choose(coordinator, 'Add a person who is not listed');
      await coordinator.locator('[name="person.name"]').fill(name);
      await coordinator.getByLabel('Role').selectOption(role);
      await press(coordinator, 'Assign role');
    }
    await open(treasurer, 'tasks');
    await press(treasurer, 'Approve selected');
    await open(coordinator, 'people/codes');
    for (const name of Object.keys(roles)) await coordinator.getByRole('checkbox', { name }).check();
    await press(coordinator, 'Request codes');
    await open(treasurer, 'tasks');
    await press(treasurer, 'Approve codes');
  });

  await step('The coordinator finds the rule on names before there is a plan', async () => {
    await open(coordinator, 'people/settings');
    expect(await coordinator.getByRole('main').innerText()).toContain('Who sees names in the cluster’s network');
  });

  const pages = new Map<string, Page>();
  for (const name of Object.keys(roles))
    await step(`${name} signs in before there is a cluster`, async () => {
      const page = newPage();
      for (const officer of [coordinator, treasurer]) {
        await open(officer, 'people/codes');
        const [link = ''] = await officer
          .locator('.codes li', { hasText: name })
          .getByText('/enter/')
          .allTextContents();
        await page.goto(link);
      }
      await press(page, 'Sign in');
      await page.getByRole('link', { name: 'Plan', exact: true }).click();
      expect(await page.getByRole('main').innerText()).toContain('You have no cluster yet');
      pages.set(name, page);
    });

  await open(coordinator, 'people/clusters');
  for (const name of ['name', 'sector', 'territory']) await coordinator.locator(`main [name=${name}]`).fill('Oil');
  await coordinator
    .locator('form', { has: coordinator.locator('[name=sector]') })
    .getByRole('button')
    .click();

  for (const [name, page] of pages)
    await step(`${name} opens each page of the first cluster from Home`, async () => {
      await open(page, '');
      expect(await page.getByRole('main').innerText()).toMatch(/No results in this period[^]*There is no plan yet/);
      const labels = ['Results', 'Plan', 'Progress', 'Report', ...(name === 'Ministry' ? ['Side by side'] : [])];
      const paths = labels.map((label) => page.getByRole('link', { name: label, exact: true }).getAttribute('href'));
      for (const path of await Promise.all(paths))
        expect([path, (await page.goto(`${server.url}${path}`))?.status()]).toEqual([path, 200]);
    });
});
