import { hash } from 'node:crypto';
import { join } from 'node:path';
import { encode } from 'iconv-lite';
import { filesIn } from '../../storage/backup/scene';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { confirmColumns, readSavedRows, send, signIn, updatePreview } from '../driver';

test('A person chooses the encoding of an uploaded text file by looking at how its letters appear', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  const savedRows = (page = coordinator) => readSavedRows(page);

  async function bring(page: typeof coordinator, path: string, buffer: Buffer): Promise<void> {
    await page.goto(`${server.url}/village/${path}`);
    await page.locator('input[type=file]').first().setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: 'Preview' }).click();
  }

  async function choose(page: typeof coordinator, label: string): Promise<void> {
    await page.getByLabel('Encoding').selectOption(label);
    await updatePreview(page);
  }

  const priceList = (name: string) => encode(`名称;Unit;Price excl. VAT;VAT\n${name};jar;2.00;7%`, 'gb18030');

  await step('imports a Chinese price list, and keeps the column that was chosen first', async () => {
    await bring(coordinator, 'rounds/import', priceList('花生油'));
    await coordinator.locator('select[name="field.name.0"]').selectOption('A');
    await updatePreview(coordinator);
    expect(await savedRows()).not.toContain('花生油');
    await choose(coordinator, 'utf-8');
    expect(await coordinator.getByRole('main').innerText()).toContain('1 row has letters that can’t be read');
    await choose(coordinator, '名称 花生油 (Simplified Chinese)');
    expect(await flawsOf(coordinator)).toEqual([]);
    await confirmColumns(coordinator);
    await send(coordinator, 'Import price list');
    expect(await coordinator.getByRole('main').innerText()).toContain('花生油');
  });

  await step('opens the supplier’s file as it came, and not as UTF-8', async () => {
    const path = await coordinator.locator('a[href*="/evidence/"]').first().getAttribute('href');
    const answer = await fetch(new URL(path ?? '', server.url));
    expect(answer.headers.get('content-type')).toBe('text/plain');
    expect(Buffer.from(await answer.arrayBuffer())).toEqual(priceList('花生油'));
  });

  await step('imports the next one without a choice', async () => {
    await bring(coordinator, 'rounds/import', priceList('芝麻'));
    await send(coordinator, 'Import price list');
    expect(await coordinator.getByRole('main').innerText()).toContain('芝麻');
  });

  await step('stores a Polish statement as evidence with its letters', async () => {
    const statement = 'Date;Text;Amount\n2025-12-15;Presser 0 składka;5.00';
    await bring(treasurer, 'money/bank', encode(statement, 'windows-1250'));
    await choose(treasurer, 'składka (Central European)');
    await confirmColumns(treasurer);
    expect(await savedRows(treasurer)).toContain('składka');
    await treasurer.getByLabel('Another member').first().fill('Presser 0');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    expect(Object.values(filesIn(join(server.directory, 'evidence')))).toContain(hash('sha256', statement));
  });
});
