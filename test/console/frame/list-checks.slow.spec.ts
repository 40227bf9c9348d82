import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { chooseMeaning, confirmColumns, readSavedRows, send, signIn, updatePreview } from '../driver';

const list = 'Name;Dues;Fine;Paid\nPresser 0;120;15;20\nStranger;70;;\n;0;-;0\nTotal;195;15;20';

it('A preview asks about unused columns and wrong totals, and adds up what is left out', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const readText = async (selector: string) => (await page.locator(selector).allInnerTexts()).join();
  const expectDebt = async (amount: string) => expect(await readSavedRows(page)).toContain(amount);

  async function upload(text: string) {
    await page.goto(`${server.url}/village/money/opening`);
    await page.getByLabel('Balances at the end of').fill('2025-12-31');
    await page.locator('textarea[name=text]').fill(text);
    await page.getByRole('button', { name: 'Preview' }).click();
  }

  async function answer(question: string, option: string) {
    await page.locator(`[name="answer.${question}"][value=${option}]`).check();
    await updatePreview(page);
  }

  await step('an answer about a column outlasts the confirmation, and can be changed', async () => {
    await upload(list);
    expect(await readText('#questions')).toContain('column C, “Fine”');
    await answer('UNUSED_FIGURES:C', 'charge');
    await confirmColumns(page);
    await expectDebt('115.00');
    await answer('UNUSED_FIGURES:C', 'IGNORE');
    await expectDebt('100.00');
    await answer('UNUSED_FIGURES:C', 'charge');
    await expectDebt('115.00');
  });

  await step('a choice among the columns replaces the answer', async () => {
    await chooseMeaning(page, 'C', 'Not used');
    await updatePreview(page);
    await expectDebt('100.00');
    await answer('UNUSED_FIGURES:C', 'charge');
    await confirmColumns(page);
  });

  await step('omitted rows have their sum, and the total is checked once they are left out', async () => {
    const omitted = /1 entry is left out.*70\.00.*owed to us/;
    expect(await readText('#rows-WRONG')).toMatch(omitted);
    await page.getByRole('button', { name: 'Leave out this row' }).click();
    expect(await readText('.pinned')).toMatch(omitted);
    expect(await readText('#questions')).toContain('has 195 under “Dues”, but the rows that were read add up to 190');
    await answer('MISMATCH:TOTAL_ROW', 'IGNORE');
    expect(await readText('main')).toContain('do not add up to the totals in 1 row');
    await send(page, 'Send for approval');
  });

  await step('the next list remembers the column, but not that a total was ignored', async () => {
    await upload('Name;Dues;Fine;Paid\nPresser 1;50;5;10\nTotal;50;5;10');
    await expectDebt('45.00');
    expect(await readText('#questions')).toBe('');
    expect(await readText('main')).toContain('Checked: the columns add up to the totals in 1 row');
    await upload('Name;Dues;Fine;Paid\nPresser 1;50;5;10\nTotal;60;5;10');
    expect(await readText('#questions')).toContain('has 60 under');
  });
});
