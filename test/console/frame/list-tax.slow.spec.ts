import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { readSavedRows, signIn, updatePreview } from '../driver';

test('A person types the tax rate of a price list that has amounts of tax beside discounts', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const buffer = Buffer.from('Name;Unit;Price excl. VAT;Discount;VAT value\nOil;jar;10.00;10%;1.80');
  await page.goto(`${server.url}/village/rounds/import`);
  await page.locator('input[type=file]').first().setInputFiles({ name: 'offer.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('button', { name: 'Preview' }).click();

  const rate = page.locator('[name="answer.TAX_FOUND:18"]');
  expect(await rate.inputValue()).toBe('');
  expect(await flawsOf(page)).toEqual([]);
  await rate.fill('20');
  await updatePreview(page);
  await page.locator('[name="answer.DISCOUNT"][value=TAKE_OFF]').check();
  await updatePreview(page);
  expect(await readSavedRows(page)).toMatch(/Oil[^]*9\.00[^]*20%/);
});
