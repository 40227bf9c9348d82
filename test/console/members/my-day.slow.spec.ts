import { proposals, verdict } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, opening } from '../../support/scenes/village';
import { enter } from '../driver';

describe('The page "My day" of an agent', () => {
  let server: SpawnedServer;
  beforeAll(async () => {
    server = await SpawnedServer.here();
  });
  afterAll(() => server?.discard());

  it('lists other people’s open tasks in every association that the agent is signed in to', async () => {
    const villages = [await found(server, 'north', 0), await found(server, 'south', 0)];
    const links: string[] = [];
    for (const village of villages) {
      const { coordinator, agent, treasurer } = village.by;
      const { me } = await coordinator.ask('{ me { person { id } } }');
      const phone = { id: me.person.id, phone: '+251911223344' };
      await treasurer.does('decide', verdict(await coordinator.does('correctEntry', phone, proposals)));
      const title = `Seed for ${village.association}`;
      await coordinator.does('openBulkPurchase', { ...opening(village), title });
      links.push(...(await linksFor(server, village, [agent])));
    }
    const page = await enter(links[0]!);
    await page.locator('.account summary').click();
    await page.getByRole('link', { name: 'My day' }).click();
    await page.getByText('Seed for north').waitFor();
    expect(await page.getByText('Seed for south').count()).toBe(0);
    await page.getByRole('link', { name: 'Sign in to another association' }).click();
    await page.goto(links[1]!);
    await page.getByRole('button').click();
    await page.locator('.account summary').click();
    await page.getByRole('link', { name: 'My day' }).click();
    expect(await page.getByRole('link', { name: 'Almaz' }).first().getAttribute('href')).toBe('tel:+251911223344');
    const text = await page.getByRole('main').innerText();
    expect(text).toMatch(/Since[^]*Seed for north, Village[^]*Seed for south, Village/);
    expect(text).toMatch(/Totals of a quarter[^]*There are no totals/);
    await page.goBack();
    await page.locator('.account summary').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.goto(`${server.url}/my-day`);
    expect(await page.getByText('Seed for south').count()).toBe(0);
    await page.getByText('Seed for north').waitFor();
  });
});
