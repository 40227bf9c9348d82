import { range } from 'es-toolkit';
import { preview, read } from './reading.fixture';

const day = '2025-11-14';
/** Each row has the same day. */
const list = (headings: string, ...rows: string[]) => [`Date;Item;${headings}`, ...rows].join(`\n${day};`);
const goods = ['Rice;Alder;50', 'Tea;Cedar;30', 'Soap;Damson;20'];
const withCarriage = list('Member;Amount', ...goods, 'Carriage;;10');
const byAmount = { 'SHARED_COST:carriage': 'BY_AMOUNT' };

/** Writes each action as "title costs/tax". */
async function readCosts(text: string, answers: Record<string, string> = {}) {
  const { actions, open, wrong } = await preview(text, { ...byAmount, ...answers });
  const round = (figure = '0') => Number(Number(figure).toFixed(2));
  return [...open, ...wrong, ...actions.map(({ title, costs, tax }) => `${title} ${round(costs)}/${round(tax)}`)];
}

describe('A row with a cost and no participant', () => {
  it('is asked about once for each title, in the same form as the kind', async () => {
    const { questions, rows } = await read(`${withCarriage}\n2025-11-15;Carriage;;4`, {}, { isPreview: true });
    expect(questions).toMatchObject([{ code: 'KIND' }, { answer: undefined, values: { title: 'Carriage' } }]);
    expect(rows.filter(({ asked }) => asked?.includes('SHARED_COST:carriage'))).toHaveLength(2);
  });

  it('is refused for a program, or if the person will correct it', async () => {
    const refused = { open: [], wrong: ['5 NO_SHARES'] };
    expect(await read(withCarriage, { KIND: 'PURCHASE' })).toMatchObject(refused);
    expect(await preview(withCarriage, { 'SHARED_COST:carriage': 'CORRECT' })).toMatchObject(refused);
  });

  it('can be left out', async () => {
    expect(await readCosts(withCarriage, { 'SHARED_COST:carriage': 'LEAVE_OUT' })).toEqual([
      'Rice 0/0',
      'Tea 0/0',
      'Soap 0/0',
    ]);
  });

  it('is not asked about if the rows of its members follow', async () => {
    const text = `${list('Member;Quantity;Amount', 'Rice;;;50')}\n;;Alder;3;\n;;Cedar;2;`;
    expect(await preview(text)).toMatchObject({ isReady: true, shares: ['Rice: Alder 30, Cedar 20'] });
  });

  it('can be shared equally in a list with names in one cell', async () => {
    const text = list('Amount;Shared by', 'Rice;6;Alder, Cedar', 'Tea;3;Alder', 'Carriage;2;');
    const { shares } = await preview(text, {
      'SHARED_COST:carriage': 'EQUALLY',
      SHARED_BY: 'NAMED',
      'TICKED:amount': 'ACTION',
    });
    expect(shares).toContain('Carriage: Alder 1, Cedar 1');
  });
});

describe('A shared cost', () => {
  it('stays a taken row, and counts in the total of the list', async () => {
    const { rows, checks } = await preview(`${withCarriage}\n;Total;;110`, byAmount);
    expect(rows[3]).toMatchObject({ status: 'TAKEN', amount: 10, value: { head: { isSharedCost: true } } });
    expect(checks).toEqual([{ code: 'TOTAL_ROW', passed: 1, failed: 0 }]);
  });

  it.each([
    ['a row for each member', list('Member;Amount', 'Rice;Alder;30', 'Rice;Cedar;30', 'Tea;Cedar;40', 'Carriage;;10')],
    ['a column for each member', list('Amount;Alder;Cedar', 'Rice;60;30;30', 'Tea;40;;40', 'Carriage;10;;')],
    [
      'names in one cell',
      list('Amount;Paid by;For', 'Rice;60;Alder;Alder, Cedar', 'Tea;40;Alder;Cedar', 'Carriage;10;;'),
    ],
    ['a column of freight', list('Member;Amount;Freight', 'Rice;Alder;60;', 'Tea;Cedar;40;', 'Carriage;;;10')],
  ])('is split by amount in a list with %s', async (_, text) => {
    expect(await readCosts(text)).toEqual(['Rice 6/0', 'Tea 4/0']);
  });

  it('is split to the exact cent, whatever the order of the rows', async () => {
    const rows = ['Rice;Alder;5', 'Tea;Cedar;5', 'Soap;Damson;5', 'Carriage;;1'];
    for (const ordered of [rows, [rows[1]!, ...rows.toSpliced(1, 1)], rows.toReversed()])
      expect((await readCosts(list('Member;Amount', ...ordered))).sort()).toEqual([
        'Rice 0.33/0',
        'Soap 0.34/0',
        'Tea 0.33/0',
      ]);
  });

  it('is borne by outsiders too', async () => {
    const text = list('Member;Amount', 'Rice;Alder;30', 'Rice;Visitor;20', 'Tea;Visitor;50', 'Carriage;;10');
    expect(await readCosts(text, { 'MEMBER:visitor': 'OUTSIDER' })).toEqual(['Rice 3/0']);
  });

  it.each([
    ['the rates of the goods', '', 'NO', ['Rice 6/6.6', 'Tea 6/13.2']],
    ['its own rate', '50', 'NO', ['Rice 6/9', 'Tea 6/15']],
    ['no tax if it says so', '0', 'NO', ['Rice 6/6', 'Tea 6/12']],
    ['its tax included like theirs', '20', 'YES', ['Rice 5.22/6.49', 'Tea 4.78/10.96']],
  ])('has %s', async (_, rate, isIncluded, expected) => {
    const text = list('Member;Amount;VAT %', 'Rice;Alder;60;10', 'Tea;Cedar;60;20', `Carriage;;12;${rate}`);
    expect(await readCosts(text, { TAX_IN_AMOUNTS: isIncluded })).toEqual(expected);
  });

  it.each([
    ['Supplier', 'North Mill', 'Farm'],
    ['Invoice', 'A-1', 'A-2'],
    ['Kind', 'Purchase', 'Sale'],
  ])('is only for the actions with its %s', async (heading, own, another) => {
    const text = list(
      `Member;Amount;${heading}`,
      `Rice;Alder;5;${own}`,
      `Tea;Cedar;6;${another}`,
      `Carriage;;2;${own}`,
    );
    expect(await readCosts(text)).toEqual(['Rice 2/0', 'Tea 0/0']);
  });

  it('is refused if its day has no action', async () => {
    const text = `${list('Member;Amount', ...goods)}\n2025-11-15;Carriage;;10`;
    expect(await readCosts(text)).toContain('5 NO_ACTION_FOR_COST');
  });

  it('gets a warning if an action of its day is left out', async () => {
    const { rows } = await read(withCarriage, { KIND: 'PURCHASE', ...byAmount }, { leftOut: ['3'] });
    expect(rows[3]?.remarks).toMatchObject([{ code: 'COST_BESIDE_LEFT_OUT' }]);
  });

  it('does not count as paid by those who paid only for the goods', async () => {
    const text = list('Member;Amount;Paid by', 'Rice;Alder;5;Alder', 'Tea;Alder;6;Cedar', 'Carriage;;2;Cedar');
    const { actions } = await preview(text, byAmount);
    expect(actions.map(({ payers }) => payers?.[0]?.memberId)).toEqual([undefined, 'Cedar']);
  });
});

it('A shared cost is checked against the total in its row', async () => {
  const text = list('Member;Amount;Freight;Total', 'Rice;Alder;60;;60', 'Carriage;;20;20;20');
  expect(await readCosts(text)).toContain('MISMATCH:TOTAL_COLUMN');
});

it('A day has 20 shared costs at most', async () => {
  const withCosts = (count: number) => list('Member;Amount', 'Rice;Alder;50', ...range(count).map(() => 'Carriage;;1'));
  expect(await readCosts(withCosts(20))).toEqual(['Rice 20/0']);
  expect(await readCosts(withCosts(21))).toContain('3 NO_ACTION_FOR_COST');
});

it('The word for the kind of a shared cost is listed with its answer, so that the import gets it too', async () => {
  const text = list('Kind;Member;Amount', 'Rice;Purchase;Alder;60', 'Figs;Sale;Cedar;40', 'Carriage;inward;;20');
  const { questions, actions } = await preview(text, { ...byAmount, 'KIND_OF:inward': 'PURCHASE' });
  expect(questions.map(({ code }) => code)).toContain('KIND_OF:inward');
  expect(actions.map(({ costs }) => costs)).toEqual(['20', undefined]);
});

it('The kind of a group does not turn a repayment into an action', async () => {
  const text = list(
    'Amount;Paid by;For whom;Zq',
    'Rice;9;Alder;Alder, Cedar;a',
    'Repayment;3;Cedar;Alder;a',
    'Tea;4;Alder;Alder, Cedar;b',
  );
  const { open } = await preview(text, { GROUP_BY: 'F', 'GROUP:F:a': 'PURCHASE' });
  expect(open).toEqual([expect.stringMatching(/^REPAYMENT/)]);
});

it('The choice for the first row of an action holds for all its rows', async () => {
  const { actions } = await preview(list('Member;Amount', 'Figs;Alder;60', 'Figs;Cedar;40'), { 'ROW_IS:2': 'SALE' });
  expect(actions).toMatchObject([{ kind: 'SALE', parts: [{ amount: '60' }, { amount: '40' }] }]);
});
