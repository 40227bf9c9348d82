import { readBankList, readStatement } from './read.fixture';
import { formats, writeStatement, type Account } from './statements.fixture';

const books = { currency: 'EUR', decimals: 2 };
const account = (id: string, currency: string, amount: number): Account => ({
  id,
  currency,
  payments: [{ number: amount, day: 13, payer: 'Mill', purpose: 'Dues', amount }],
});
const amountsIn = async (...list: Parameters<typeof readBankList>) =>
  (await readBankList(...list)).rows.map(({ amount, currency = 'EUR' }) => `${amount} ${currency}`);

describe('Each account of a statement keeps its own currency', () => {
  it.each(formats)('in the format %s', async (format) => {
    const accounts = [account('1111', 'EUR', 45), account('2222', 'PLN', 900)];
    expect(await amountsIn(writeStatement(format, accounts), books)).toEqual(['45 EUR', '900 PLN']);
    expect(await amountsIn(writeStatement(format, accounts.toReversed()), books)).toEqual(['900 PLN', '45 EUR']);
  });

  const first = ':20:A\n:25:1\n:60F:C260110EUR0,\n:61:260113C45,NTRFX\n';
  const booking = ':61:260113C900,NTRFX';
  const table = 'Currency,EUR\nDate,Name,Amount\n2026-01-13,Mill,45.00\n';
  const row = '2026-01-13,Mill,900.00';
  it.each([
    ['the limit of an interim report', `${first}:20:B\n:25:2\n:34F:PLN0,\n${booking}`],
    ['a closing balance', `${first}:20:B\n:25:2\n${booking}\n:62F:C260113PLN900,`],
    ['the account’s number', `${first}:20:B\n:25:2222PLN\n${booking}`],
    ['a second opening balance', `${first}:62F:C260113EUR45,\n:60F:C260110PLN0,\n${booking}`],
    ['an earlier page', `${first}:20:B\n:25:2\n:60F:C260110PLN0,\n:20:C\n:25:2\n${booking}`],
    ['a row between the payments', `${table}\nDevise,PLN\nDate,Name,Amount\n${row}`],
    ['the title of a second table', `${table}\nCurrency: PLN\nDate,Text,Amount\n${row}`],
    ['a column of accounts', `Account,Date,Name,Amount\nMain EUR,2026-01-13,Mill,45.00\nSavings PLN,${row}`],
  ])('if only %s names it', async (_place, text) => {
    expect(await amountsIn(text, books)).toEqual(['45 EUR', '900 PLN']);
  });

  it('whatever currency the text of a payment names', async () => {
    expect(await amountsIn(`${table},Currency USD,\n${row}`, books)).toEqual(['45 EUR', '900 EUR']);
  });
});

it.each(['MT940', 'CAMT', 'OFX'] as const)('A person chooses among the accounts of a file in %s', async (format) => {
  const text = writeStatement(format, [account('1111', 'EUR', 45), account('2222', 'EUR', 900)]);
  await expect(amountsIn(text, books)).rejects.toThrow('ACCOUNT');
  expect(await amountsIn(text, books, { answers: [{ question: 'ACCOUNT', answer: '2222' }] })).toEqual(['900 EUR']);
  expect(await amountsIn(text, { ...books, isUnattended: true })).toEqual(['45 EUR', '900 EUR']);
});

it.each(['table', 'MT940', 'CAMT', 'OFX'] as const)('A row in an unknown currency says so in %s', async (format) => {
  const text = writeStatement(format, [account('1111', 'EUR', 45), account('2222', 'QQQ', 900)]);
  const { rows } = await readStatement(text, books);
  expect(rows).toMatchObject([
    { status: 'TAKEN' },
    { status: 'WRONG', remarks: [{ code: 'NO_CURRENCY', values: { text: 'QQQ' } }] },
  ]);
});
