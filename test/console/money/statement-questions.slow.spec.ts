import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { chooseMeaning, confirmColumns, signIn, updatePreview } from '../driver';

const statement = (day: number) =>
  [
    'ID,Date,Description,Amount,Fees,Balance,Channel no',
    `A-1,2025-12-${day},Presser 0,70.00,0.00,370.00,5`,
    `A-2,2025-12-${day},Presser 1,40.00,2.00,410.00,5`,
    `A-3,2025-12-${day},Cost of A-2,-2.00,0.00,408.00,5`,
  ].join('\n');

test('A bank statement that can be read in several ways makes the page ask before anything is entered', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { treasurer } = village.by;
  const [page] = await signIn(server, village, [treasurer]);

  async function paste(text: string): Promise<void> {
    await page.goto(`${server.url}/village/money/bank`);
    await page.locator('textarea[name=text]').fill(text);
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
  }
  const update = () => updatePreview(page);
  const amounts = async () => (await page.locator('#rows-TAKEN td.num').allTextContents()).sort();

  await step('makes the page ask about its fees with one of its rows, and remember the answer', async () => {
    await paste(statement(15));
    await page.getByText('Row 3 (Presser 1) has the amount 40.00, and 2.00 under “Fees”.').waitFor();
    expect(await page.getByRole('button', { name: /^Enter/ }).count()).toBe(0);
    await page.getByLabel('The fee has a row of its own').check();
    await update();
    expect(await amounts()).toEqual(['40.00', '70.00', '−2.00']);
    await page.getByLabel('Another member').first().fill('Presser 0');
    await page.getByRole('button', { name: /^Enter/ }).click();
    await paste(statement(29));
    expect(await amounts()).toEqual(['40.00', '70.00', '−2.00']);
  });

  await step('makes the page ask which of two columns has the amounts', async () => {
    await paste('Date,Name,Source amount,Target amount\n2025-12-16,Presser 0,10.00,11.00');
    await page.getByText('Source amount, Target amount').first().waitFor();
    expect(await amounts()).toEqual([]);
  });

  await step('has its row in another currency among those that are not imported', async () => {
    await paste('Date,Name,Amount,Currency\n2025-12-16,Presser 0,+10.00,ETB\n2025-12-16,Mill,-11.00,PLN');
    expect(await amounts()).toEqual(['10.00']);
    expect(await page.locator('#rows-OTHER').innerText()).toMatch(/11.00 PLN.*another currency/);
  });

  async function answer(answers: Record<string, string>): Promise<void> {
    for (const [code, value] of Object.entries(answers))
      await page.locator(`[name="answer.${code}"][value="${value}"]`).check();
    await update();
  }

  await step('reads messages by their balances, and asks about a wording that has none', async () => {
    const messages = [
      'Received 45.00 ETB from Presser 0 on 2025-12-13. Balance: 945.00 ETB.',
      '*71*K*250 ETB sent to Mill on 2025-12-14. Fee: 1.50 ETB. Balance: 693.50 ETB.',
      '300.00 ETB were added to your wallet on 2025-12-15. Balance: 993.50 ETB.',
      'Airtime for 3.00 ETB on 2025-12-16.',
    ];
    await paste(messages.join('\n\n'));
    await answer({ 'WORDING:4': 'OUT' });
    expect(await amounts()).toEqual(['300.00', '45.00', '−1.50', '−250.00', '−3.00']);
  });

  await step('takes several words for money out', async () => {
    const rows = ['Collection', 'Till', 'Utility', 'Agent'].map(
      (word, index) => `2025-12-13,${word},Mill,${index + 1}`,
    );
    await paste(['Date,Transaction Type,Name,Amount', ...rows].join('\n'));
    await chooseMeaning(page, 'B', 'Credit or debit');
    await update();
    await page.getByLabel('“Collection”').selectOption('Money received');
    for (const word of ['Till', 'Utility', 'Agent']) await page.getByLabel(`“${word}”`).selectOption('Money paid out');
    await update();
    expect(await amounts()).toEqual(['1.00', '−2.00', '−3.00', '−4.00']);
  });

  await step('asks about an unused column of amounts, which a program is only told of', async () => {
    const text = 'Date,Name,Amount,Kulu\n2025-12-13,Mill,-9.00,0.25';
    await paste(text);
    await answer({ 'UNUSED_FIGURES:D': 'fee' });
    await answer({ FEES: 'BESIDE_AMOUNT' });
    expect(await amounts()).toEqual(['−0.25', '−9.00']);
    const { bankRows } = await treasurer.ask(`{ bankRows(text: ${JSON.stringify(text)}) { doubts } }`);
    expect(bankRows).toEqual([{ doubts: ['UNUSED_AMOUNTS'] }]);
  });

  await step('is entered with a typed day if it has none', async () => {
    await paste('Name,Amount\nMill,-8.00');
    await page.locator('[name="answer.ALL:day"]').fill('2025-12-13');
    await update();
    await confirmColumns(page);
    await page.locator('select[name^="each.payments"]').selectOption({ label: 'Other expenses' });
    await page.getByRole('button', { name: /^Enter/ }).click();
    await page.getByText('Saved.').waitFor();
  });

  await step('is entered although a booking has no text, and only once', async () => {
    const bare = ':20:A\n:60F:C251201ETB1,00\n:61:2512171217D9,00NTRFNONREF\n-';
    await paste(bare);
    await page.locator('select[name^="each.payments"]').selectOption({ label: 'Other expenses' });
    await page.getByRole('button', { name: /^Enter/ }).click();
    await page.getByText('Saved.').waitFor();
    const { bankRows } = await treasurer.ask(`{ bankRows(text: ${JSON.stringify(bare)}) { certainty } }`);
    expect(bankRows).toEqual([{ certainty: 'ENTERED' }]);
  });

  await step('makes the page ask which of its accounts is meant, and offers only the payment that is new', async () => {
    const account = (id: string, ...payers: string[]) =>
      [
        `:20:A\n:25:${id}\n:60F:C251201ETB1,00`,
        ...payers.map((payer) => `:61:251218C30,00NTRFNONREF\n:86:${payer} Dues2026`),
        '-\n',
      ].join('\n');
    await paste(account('1111', 'Presser 0') + account('2222', 'Interest'));
    await page.getByLabel('1111').check();
    await update();
    expect(await amounts()).toEqual(['30.00']);
    await page.getByLabel(/^Presser 0/).check();
    await page.getByRole('button', { name: /^Enter/ }).click();
    await page.getByText('Saved.').waitFor();
    await paste(account('1111', 'Presser 1', 'Presser 0'));
    expect(await page.getByRole('row').filter({ hasText: 'Recorded already' }).allInnerTexts()).toEqual([
      expect.not.stringContaining('Presser 1'),
    ]);
  });

  await step('shows a program the question, and takes its answer', async () => {
    const text = JSON.stringify(statement(16));
    const { bankReading } = await treasurer.ask(
      `{ bankReading(text: ${text}) { questions { code options answer } unusedColumns } }`,
    );
    expect(bankReading).toEqual({
      questions: [{ code: 'FEES', options: ['BESIDE_AMOUNT', 'IN_AMOUNT', 'OWN_ROW'], answer: null }],
      unusedColumns: ['Channel no'],
    });
    const read = (choices: string) =>
      treasurer.ask(`{ bankRows(text: ${text}, choices: ${choices}) { amount { amount } } }`);
    await expect(read('{}')).rejects.toThrow(/Answer FEES in `choices.answers`/);
    const { bankRows } = await read('{ answers: [{ question: "FEES", answer: "OWN_ROW" }] }');
    expect(bankRows).toEqual(['70.00', '40.00', '2.00'].map((amount) => ({ amount: { amount } })));
  });
});
