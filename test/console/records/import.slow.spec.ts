import { range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { download, flawsOf } from '../browser/browser';
import { confirmColumns, editRow, openTask, signIn, updatePreview } from '../driver';
import { HttpPage } from '../driver/http-page';
import { press } from './record-form';

const members = range(6).map((index) => `Presser ${index}`);
const headings = ['Date', 'Kind', 'What', 'Supplier', 'Unit', 'Price', 'Shop price', ...members].join(';');
const lastYear = range(1, 31).map(
  (day) => `${day}.10.2025;Purchase;Seed ${day};Seed Union;kg;8.00;10.00;${day};2;3;4;-;0`,
);

test('Two officers enter last year from a spreadsheet', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', members.length, ['coordinator', 'treasurer']);
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  const address = `${server.url}/village/recorded/import`;

  async function preview(lines: readonly string[]): Promise<void> {
    await coordinator.goto(`${address}?language=en`);
    const file = { name: 'actions.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
    await coordinator.getByLabel('Your spreadsheet').setInputFiles(file);
    await press(coordinator, 'Preview');
  }

  await step('30 actions take three forms', async () => {
    const forms = jest.spyOn(HttpPage.prototype, 'submit');
    afterTest(async () => forms.mockRestore());
    await preview([headings, ...lastYear]);
    expect(await coordinator.locator('tfoot').innerText()).toMatch(/5,880\.00.*1,470\.00/s);
    await press(coordinator, 'Send 30 actions for approval');
    await coordinator.getByText('Your list of 30 actions is entered.').waitFor();
    await openTask(treasurer, 'Approve 30 past actions');
    await treasurer.getByRole('button', { name: /^Approve/ }).click();
    expect(forms).toHaveBeenCalledTimes(3);
    await caughtUp(server);
    const { recordedActions } = await village.by.treasurer.ask(
      '{ recordedActions(first: 50) { nodes { phase isHard saved { amount } } } }',
    );
    const expected = range(1, 31).map((day) => ({
      phase: 'RECORDED',
      isHard: false,
      saved: { amount: `${2 * (day + 9)}.00` },
    }));
    expect(new Set(recordedActions.nodes)).toEqual(new Set(expected));
  });

  await step('the next preview asks about a name and other figures, and shows repeats and refusals', async () => {
    const [first = '', second = '', third = ''] = lastYear;
    const rows = [
      first,
      second.replace('8.00', '7.00'),
      third.replace('Seed 3', 'Linseed'),
      first.replace('1.10.2025', '20.10.2015'),
    ];
    await preview([headings.replace('Presser 1', 'Preser 1'), ...rows]);
    await coordinator.getByLabel('What is in column I').selectOption('Presser 1');
    await updatePreview(coordinator);
    await coordinator
      .locator('#rows-WRONG')
      .getByText('The action that begins in this row can’t be recorded.')
      .waitFor();
    await coordinator.getByText('May be the same as “Seed 3”').waitFor();
    expect(await flawsOf(coordinator)).toEqual([]);
    await coordinator.getByLabel('Leave out row 5').check();
    await updatePreview(coordinator);
    expect(await coordinator.getByRole('button', { name: /^Send/ }).count()).toBe(0);
    await coordinator.getByLabel('Send the list’s figures').check();
    await updatePreview(coordinator);
    await press(coordinator, 'Send 2 actions for approval');
    await coordinator.getByText('Your list of 2 actions is entered.').waitFor();
  });

  await step('a list with months, tax and no kind is sent from its first preview', async () => {
    const lines = [
      'Purchases 2025',
      'Month;Item;Supplier;Invoice;Member;Amount;VAT;Total',
      'March;Jars;Glassworks;A7;0, PRESSER;200;40;240',
    ];
    await preview([...lines, 'March;Lids;Glassworks;A7;Presser 1;50;10;60']);
    const joined = coordinator.getByRole('row').filter({ hasText: 'Jars, Lids' });
    expect(await joined.innerText()).toMatch(/300\.00.*Presser 0\D+240\.00.*Presser 1\D+60\.00/s);
    await coordinator.getByText('Imported actions count as repaid').waitFor();
    await preview([...lines, 'April;Lids;Glassworks;A7;Presser 1;50;10;60']);
    await coordinator.getByText('Goods of one invoice are joined if they have the same day').first().waitFor();
    await preview(lines);
    await coordinator.getByText('No action has a saving.').waitFor();
    expect(await flawsOf(coordinator)).toEqual([]);
    await press(coordinator, 'Send 1 action for approval');
    await caughtUp(server);
    const { recordedActions } = await village.by.treasurer.ask(
      '{ recordedActions(first: 50) { nodes { title tax { amount } total { amount } } } }',
    );
    expect(recordedActions.nodes).toContainEqual({
      title: 'Jars',
      tax: { amount: '40.00' },
      total: { amount: '240.00' },
    });
  });

  await step('an unknown column becomes the shop price by one answer', async () => {
    await preview([
      headings.replace('Shop price', 'In town'),
      '14.9.2025;Purchase;Salt;Saltworks;kg;8.00;10.00;7;;;;;',
    ]);
    await coordinator.getByLabel('What is in column G').selectOption('Price alone per unit');
    await updatePreview(coordinator);
    expect(await coordinator.locator('tfoot').innerText()).toMatch(/56\.00.*14\.00/s);
    await press(coordinator, 'Send 1 action for approval');
    await coordinator.getByText('Your list of 1 action is entered.').waitFor();
  });

  await step(
    'a record that is entered after the preview leads to a question, and another title adds the row',
    async () => {
      const listSugar = (kilograms: number) => [
        headings,
        `2.8.2025;Purchase;Sugar;Mill;kg;8.00;10.00;${kilograms};;;;;`,
      ];
      await preview(listSugar(5));
      await village.by.treasurer.does('importPastActions', {
        text: listSugar(3).join('\n'),
        choices: { answers: [{ question: 'CELLS', answer: 'QUANTITIES' }] },
      });
      await caughtUp(server);
      await press(coordinator, 'Send 1 action for approval');
      const text = await coordinator.getByRole('main').innerText();
      expect(text).not.toMatch(/RECORD:|KEEP/);
      expect(text).toMatch(/Nothing is imported yet[^]*If this is another action, change its title/);
      await editRow(coordinator, 2);
      await coordinator.getByLabel('Cell C2').fill('Sugar, second sack');
      await updatePreview(coordinator);
      await press(coordinator, 'Send 1 action for approval');
      await coordinator.getByText('Your list of 1 action is entered.').waitFor();
    },
  );

  await step('an app’s export gives shares and payers, and its repayment is left out', async () => {
    const exported = [
      'Date,Description,Category,Cost,Currency,Presser 0,Presser 1',
      '2025-08-14,Boxes,General,90.00,ETB,40.00,-40.00',
      '2025-08-25,Thanks,Payment,30.00,ETB,-30.00,30.00',
      '2025-08-31,Total balance, , ,ETB,10.00,-10.00',
    ];
    await preview(exported);
    await coordinator.getByLabel('Purchase', { exact: true }).check();
    await updatePreview(coordinator);
    expect(await coordinator.locator('.pinned').innerText()).toMatch(/1 entry is left out.*30\.00/);
    await press(coordinator, 'Send 1 action for approval');
    await caughtUp(server);
    const { recordedActions } = await village.by.treasurer.ask(
      '{ recordedActions(first: 50) { nodes { isRepaid payingMembers { name } parts { amount { amount } } } } }',
    );
    expect(recordedActions.nodes).toContainEqual({
      isRepaid: true,
      payingMembers: [{ name: 'Presser 0' }],
      parts: [{ amount: { amount: '50.00' } }, { amount: { amount: '40.00' } }],
    });
  });

  await step('equal shares are not shown as quantities', async () => {
    await preview(['Date,Kind,What,Amount,Payer,For', '2025-08-15,Purchase,Van,90,Presser 0,Presser 0 and Presser 1']);
    expect(await coordinator.getByRole('main').textContent()).toContain('Presser 0 (1 share)');
  });

  await step('a mistyped value for all rows is named, and stays in view until it is corrected', async () => {
    await preview(['Product;Supplier;Member;Litres', 'Milk;Dairy;Presser 0;20']);
    const date = coordinator.getByLabel('Date for all rows');
    const price = coordinator.getByLabel('This list has no prices');
    await date.fill('31.2.2025');
    await confirmColumns(coordinator);
    expect(await coordinator.locator('details [name="answer.ALL:date"]').count()).toBe(0);
    await date.fill('28.2.2025');
    await updatePreview(coordinator);
    await price.fill('o.50');
    await updatePreview(coordinator);
    const wrongRows = coordinator.locator('#rows-WRONG');
    expect(await wrongRows.innerText()).toContain('“o.50” in column Price per unit is not an amount');
    expect(await wrongRows.locator('[data-label="Row"]').count()).toBe(0);
    await price.fill('0.50');
    await updatePreview(coordinator);
    expect(await coordinator.locator('#rows-ACTIONS').innerText()).toMatch(/28 Feb 2025.*10\.00/s);
  });

  await step('the template of each language is read without a question', async () => {
    for (const language of ['en', 'fr', 'es']) {
      await coordinator.goto(`${address}?language=${language}`);
      const template = (await download(coordinator, 'CSV')).text.trim().replaceAll(',', ';');
      await preview([template, '2025-11-14;Purchase;Flour;Mill;7;Presser 0;3;kg;24;33;4', ';;;;;Presser 1;1;kg;8;11;']);
      expect(await coordinator.locator('#rows-ACTIONS tr').filter({ hasText: 'Mill' }).first().innerText()).toMatch(
        /36\.00.*8\.00/s,
      );
      await coordinator.getByRole('button', { name: 'Send 1 action for approval' }).waitFor();
    }
  });
});
