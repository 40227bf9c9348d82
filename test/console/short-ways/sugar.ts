// Two officers and six members who buy sugar at a known price.
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { evidence, found } from '../../support/scenes/village';
import { paper, type Page } from '../driver';
import { fill, receipt } from '../records/record-form';

/** As members, the coordinator acts for "Presser 0" and the treasurer for "Presser 1". */
export async function foundWithTwoOfficers(server: SpawnedServer, name: string, areMembers: boolean) {
  const village = await found(server, name, 6, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  for (const [index, officer] of areMembers ? [coordinator, treasurer].entries() : []) {
    const { id: personId } = (await officer.ask('{ me { person { id } } }')).me.person;
    const mandate = { enterpriseId: village.members[index]!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
  }
  return village;
}

export async function fillInSugar(page: Page): Promise<void> {
  await fill(page, { Product: 'Sugar', Unit: 'kg', 'Price per unit': '8', Freight: '40', 'Shop price': '10' });
  await fill(page, { 'Date of the shop': '2025-12-30', 'At least': '100', 'At most': '500', 'Members’ max': '8.80' });
  await fill(page, { 'Tax on goods': '0' });
  await page.getByLabel('Offer or price list').setInputFiles(paper);
  await page.getByLabel('Receipt or quote').setInputFiles(receipt);
}

/** Opens the page with all that has happened so far, and returns its text. */
export async function read(page: Page, address: string): Promise<string> {
  await caughtUp({ url: new URL(address).origin });
  await page.goto(address.replace(/#.*/, ''));
  return page.getByRole('main').innerText();
}

export async function submit(page: Page, button: string): Promise<void> {
  expect(await page.getByRole('main').innerText()).toContain(button);
  await page.getByRole('button', { name: button }).click();
  await page.locator('#done, #why').waitFor();
  expect(await page.locator('#why').allInnerTexts()).toEqual([]);
}
