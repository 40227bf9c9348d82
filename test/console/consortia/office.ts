// A registered consortium whose chair and treasurer are members' contact persons without a role in the association.
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { foundExportCompany } from '../../support/scenes/export-company';
import { send, signIn, type Page } from '../driver';

/** The scene ends on 2 February 2026. */
export async function openOffice() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundExportCompany(server);
  const { by, members, book: consortiumId } = village;
  await caughtUp(server);
  const people = [by.coordinator, by.treasurer, ...members.slice(0, 4).map((member) => member.by)];
  const pages = await signIn(server, village, people);
  const [coordinator, cashier, chair, treasurer, third, fourth] = pages as [Page, Page, Page, Page, Page, Page];
  const home = `${server.url}/village`;
  const association = { coordinator, cashier };
  return { server, village, home, consortiumId, association, chair, treasurer, third, fourth };
}

export type Office = Awaited<ReturnType<typeof openOffice>>;

export const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

/** Opens a joint action's page for the person's own firm. */
export async function actForFirm(page: Page, address: string, firm: string): Promise<void> {
  await page.goto(address);
  await page.getByRole('group', { name: 'Acting as' }).getByRole('link', { name: firm }).click();
}

/** The links of a page that don't open for this person. */
export async function findBrokenLinks(page: Page, address: string): Promise<string[]> {
  await page.goto(address);
  const links = await page.locator('main a[href^="/"]').all();
  const targets = new Set(await Promise.all(links.map((link) => link.getAttribute('href'))));
  const broken: string[] = [];
  for (const target of targets)
    if ((await page.goto(new URL(target ?? '', address).href))?.status() !== 200) broken.push(target ?? '');
  await page.goto(address);
  return broken;
}

/**
 * Records and approves every payment on a list of the consortium's book. Four people take turns, since nobody may
 * handle a payment of their own firm.
 */
export async function payAll(office: Office, list: string): Promise<void> {
  const { server, home, consortiumId, chair, treasurer, association } = office;
  const people = [treasurer, chair, association.cashier, association.coordinator];
  for (const page of people) {
    await caughtUp(server);
    await page.goto(`${home}/money/${consortiumId}/${list}`);
    const links = await page.getByRole('link', { name: 'Record payment' }).all();
    for (const target of await Promise.all(links.map((link) => link.getAttribute('href')))) {
      await page.goto(new URL(target ?? '', home).href);
      if ((await page.getByRole('button', { name: 'Record payment' }).count()) > 0)
        await send(page, 'Record payment', { Reference: target?.slice(-8) ?? '' });
    }
  }
  for (const page of people) {
    await page.goto(`${home}/money/confirm`);
    if ((await page.getByRole('button', { name: 'Approve selected' }).count()) > 0)
      await send(page, 'Approve selected');
  }
}
