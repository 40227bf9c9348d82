import { withFeeRows } from './kind';
import { readStatement } from './read.fixture';

interface Given {
  readonly answers?: Readonly<Record<string, string>>;
  readonly isUnattended?: boolean;
}

function reading(lines: readonly string[], { answers = {}, isUnattended = false }: Given = {}) {
  const given = Object.entries(answers).map(([question, answer]) => ({ question, answer }));
  return readStatement(lines.join('\n'), { currency: 'EUR', decimals: 2, isUnattended }, { answers: given });
}

/** The open questions, or else the signed amounts with their remarks. */
async function read(...list: Parameters<typeof reading>): Promise<string[]> {
  const { rows, questions, faults } = await reading(...list);
  const open = [...faults, ...questions.filter(({ answer }) => !answer)];
  if (open.length > 0) return open.map(({ code }) => code);
  return withFeeRows(rows).map(({ value, remarks }) =>
    [value && (value.direction === 'IN' ? '+' : '-') + value.amount, ...remarks.map(({ code }) => code)]
      .join(' ')
      .trim(),
  );
}

describe('A bank statement’s column of fees', () => {
  const withBalances = (...balances: string[]) => [
    'Date,Name,Amount,Fee,Balance',
    `2026-03-02,Mill,80.00,0.00,${balances[0]}`,
    `2026-03-03,Farm,40.00,2.00,${balances[1]}`,
  ];
  const gross = withBalances('80.00', '118.00');
  const net = withBalances('80.00', '120.00');
  const ownRow = [...net, '2026-03-03,Service,-2.00,0.00,118.00'];

  it.each([[gross], [net], [ownRow], [withBalances('', '')]])(
    'makes the import ask how fees are charged, whatever the running balance shows: %j',
    async (list) => {
      const { questions, rows } = await reading(list);
      expect(questions).toContainEqual(
        expect.objectContaining({
          code: 'FEES',
          answer: undefined,
          values: { row: '3', text: 'Farm', heading: 'Fee', amount: '40.00', fee: '2.00', gross: '42.00' },
        }),
      );
      expect(new Set(rows.map(({ status }) => status))).toEqual(new Set(['WAITING']));
    },
  );

  it.each([
    ['BESIDE_AMOUNT', gross, ['+80', '+40', '-2']],
    ['IN_AMOUNT', net, ['+80', '+42', '-2']],
    ['OWN_ROW', ownRow, ['+80', '+40', '-2']],
    ['BESIDE_AMOUNT', ownRow, ['+80', '+40 FEE_TWICE BALANCE', '-2 FEE_TWICE BALANCE', '-2']],
    ['IN_AMOUNT', ownRow, ['+80', '+42 FEE_TWICE', '-2 FEE_TWICE', '-2']],
  ])('is applied to the amounts as the user answers: %s', async (answer, list, amounts) => {
    expect(await read(list, { answers: { FEES: answer } })).toEqual(amounts);
  });

  it('stops an unattended import with a question, unless the balances show that fees are charged on top', async () => {
    const isUnattended = true;
    expect(await read(gross, { isUnattended })).toEqual(['+80', '+40', '-2']);
    const onlyInFirstRow = ['Date,Name,Amount,Fee,Balance', '2026-03-02,Mill,80.00,2.00,78.00'];
    const mixed = [...gross, '2026-03-04,Shop,10.00,0.50,128.00'];
    for (const list of [net, withBalances('', ''), withBalances('80.00', '7.00'), onlyInFirstRow, mixed])
      expect(await read(list, { isUnattended })).toEqual(['FEES']);
    expect(await read(ownRow, { isUnattended })).toEqual(['FEES']);
    const billedTogether = [...net, '2026-03-04,Shop,10.00,0.50,130.00', '2026-03-31,Service,-2.50,,127.50'];
    expect(await read(billedTogether, { isUnattended })).toEqual(['FEES']);
  });

  it('is summed with a second column of fees, such as "Commission"', async () => {
    const list = [
      'Date,Paid in,Paid out,Fee,Commission',
      '2026-03-02,120.00,,2.00,1.00',
      '2026-03-03,,50.00,1.00 USD,',
    ];
    expect(await read(list, { answers: { FEES: 'BESIDE_AMOUNT' } })).toEqual(['+120', '-3', 'NO_AMOUNT']);
  });
});

it.each([
  ['Date,Source amount,Target amount', '2026-03-02,10.00,11.00', 'COLUMN:amount'],
  ['Date,Credit,Deposit,Debit', '2026-03-02,10.00,11.00,', 'COLUMN:in'],
  ['Date,Transaction date,Amount', '2026-03-02,2026-03-04,10.00', 'COLUMN:day'],
  ['Created,Available,Amount', '2026-03-02,2026-03-04,10.00', 'COLUMN:day'],
  ['Date,Amount,Source currency,Target currency', '2026-03-02,10.00,EUR,USD', 'COLUMN:currency'],
  ['Date,Amount,Deposit', '2026-03-02,10.00,0.50', 'NO_COLUMN'],
  ['Date,amount_cents', '2026-03-02,1000', 'AMOUNTS_IN'],
])('A statement with the ambiguous headings %s raises a question', async (headings, row, question) => {
  expect(await read([headings, row])).toEqual([question]);
});

it.each([
  ['Date,Amount,Cashback credit', '2026-03-02,10.00,0.50'],
  ['Date,Amount (fee),Amount (total)', '2026-03-02,0.00,10.00'],
  ['Date,Tax amount,Amount,Charge ID', '2026-03-02,1.60,10.00,ch_1x'],
  ['Date,Date time,Amount', '2026-03-02,2026-03-02 10:15,10.00'],
  ['Date,Amount,Credit,Debit', '2026-03-02,10.00,10.00,'],
])('A statement with the clear headings %s is read without a question', async (headings, row) => {
  expect(await read([headings, row])).toEqual(['+10']);
});

it('Importing a statement without a balance asks which way unsigned amounts go, and proposes "money in"', async () => {
  const list = ['Date,Name,Amount', '2026-03-02,Shop,5.00', '2026-03-03,Cafe,7.00', '2026-03-04,Bank,-12.00'];
  expect((await reading(list)).questions).toMatchObject([
    { code: 'PLAIN_AMOUNTS', answer: 'IN', values: { text: 'Shop' } },
  ]);
  expect(await read(list, { answers: { PLAIN_AMOUNTS: 'OUT' } })).toEqual(['-5', '-7', '+12']);
  expect(await read(list)).toEqual(['+5', '+7', '-12']);
});

it.each(['+ 12.00', '12.00 CR'])(
  'An amount written as "%s" counts as money in, even if amounts without a sign are money out',
  async (amount) => {
    const plain = ['2026-03-02,Shop,5.00', '2026-03-03,Cafe,-7.00'];
    const list = ['Date,Name,Amount', ...plain, `2026-03-04,Bank,${amount}`];
    expect(await read(list, { answers: { PLAIN_AMOUNTS: 'OUT' } })).toEqual(['-5', '+7', '+12']);
  },
);

it('An unattended import of what looks like a credit card statement asks which way unsigned amounts go', async () => {
  const list = ['Date,Name,Amount', '2026-03-02,Shop,5.00', '2026-03-04,Payment received - thank you,-5.00'];
  expect(await read(list, { isUnattended: true })).toEqual(['PLAIN_AMOUNTS']);
});

it('A bank statement’s amounts are read as cents if the user says so', async () => {
  expect(await read(['Date,AmountCents', '2026-03-02,-1050'], { answers: { AMOUNTS_IN: 'CENTS' } })).toEqual(['-10.5']);
});

it.each([
  ['a refund in a column', 'Amount,Refunded amount', ['70.00,20.00', '9.00,0.00'], ['+70 REFUND', '+9']],
  ['a memo', 'Amount,Balance impact', ['70.00,Credit', '-9.00,Memo'], ['+70', 'NO_PAYMENT']],
  ['a refund without a sign', 'Amount,Kind', ['70.00,Sale', '9.00,Refund'], ['+70', '+9 DIRECTION']],
  [
    'a balance that contradicts a sign',
    'Amount,Balance',
    ['-5.00,95.00', '20.00,75.00', '1.00,76.00'],
    ['-5', '-20 DIRECTION', '+1'],
  ],
])('A bank statement with %s gets a remark on the affected row', async (_trait, headings, lines, amounts) => {
  expect(await read([`Date,${headings}`, ...lines.map((line, at) => `2026-03-1${at},${line}`)])).toEqual(amounts);
});

it.each([
  ['Transaction ID,Name,Payment reference', 'T-1,Moor,Dues Mill', 'Moor Dues Mill'],
  ['Transaction ID,Name,Reference', 'T-1,Moor,4711', 'Moor 4711'],
  ['Reference,Name,ID', 'Dues Mill,Moor,T-1', 'Moor Dues Mill'],
  ['ID,Name,Sender’s own ref,Card ID', 'T-1,Moor,INV-7,card_9', 'Moor INV-7'],
])(
  'The payer’s reference becomes part of the payment’s text in a statement with the headings %s',
  async (headings, cells, text) => {
    const { rows } = await reading([`Date,Amount,${headings}`, `2026-03-02,10.00,${cells}`]);
    expect(rows[0]?.value).toMatchObject({ text, reference: 'T-1' });
  },
);

it.each([
  ['Transaction ID', 'TRF 12345'],
  ['Reference', '20250117'],
])(
  'A statement’s column "%s" with the cell "%s" is read as the bank’s transaction number',
  async (heading, reference) => {
    const { rows } = await reading([`Date,Name,Amount,${heading}`, `2026-03-02,Moor,10.00,${reference}`]);
    expect(rows[0]?.value).toMatchObject({ text: 'Moor', reference });
  },
);

it('A statement with both an available and a booked balance is read without a question', async () => {
  const list = [
    'Date,Amount,Available balance,Balance',
    '2026-03-02,10.00,510.00,10.00',
    '2026-03-03,-4.00,506.00,6.00',
  ];
  expect(await read(list)).toEqual(['+10', '-4']);
  expect((await reading(list)).columns[3]).toMatchObject({ meaning: 'balance' });
});
