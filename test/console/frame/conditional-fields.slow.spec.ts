import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { describeInBrowser, openPhoneLike } from '../browser/browser';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';

/** Opens a page for the coordinator. To imitate an older browser, `:has` gets a name that no browser knows. */
async function open(path: string, selector: ':has(' | ':unknown(') {
  const { server, village, home } = await foundOnSharedServer(1, ['coordinator', 'treasurer']);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const phone = await openPhoneLike(page as HttpPage);
  await phone.route('**/*.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(':has(', selector) });
  });
  await phone.goto(`${home}/${path}`);
  return phone;
}

describeInBrowser('Fields that depend on a choice', () => {
  it.each([
    ['equipment/new', 'Not for “We plan to buy or borrow it”'],
    ['money/entry', 'Only for “Not paid yet'],
    ['recorded/new', 'Amounts per member are optional'],
  ])('name that choice on %s only if the browser can’t hide them', async (path, condition) => {
    expect(await (await open(path, ':unknown(')).locator('main').innerText()).toContain(condition);
    expect(await (await open(path, ':has(')).locator('main').innerText()).not.toContain(condition);
  });

  it('are shown and explained if they were filled in without their choice', async () => {
    const phone = await open('money/expense', ':has(');
    await phone.getByLabel('Category').selectOption({ index: 1 });
    await phone.getByLabel('Amount').fill('10');
    await phone.locator('[name=reason]').fill('Paper');
    await phone.locator('[name=isUnpaid]').check();
    await phone.getByLabel('Due on').fill('2026-02-01');
    await phone.locator('[name=isUnpaid]').uncheck();
    await phone.locator('[name=reason]').press('Enter');
    await phone.getByText('Tick it, or empty those fields').first().waitFor();
    expect(await phone.getByLabel('Due on').isVisible()).toBe(true);
  });

  it('need no checkbox to unfold them in an older browser', async () => {
    const phone = await open('recorded/new', ':unknown(');
    expect(await phone.locator('.own').first().isVisible()).toBe(true);
    expect(await phone.locator('[name=hasOwnAmounts]').isVisible()).toBe(false);
  });
});
