import { preview, read } from './reading.fixture';

/** Each row has the same day. */
const list = (headings: string, ...rows: string[]) => [`Date;Item;${headings}`, ...rows].join('\n2025-11-14;');
const show = (text: string, answers = {}) => read(text, answers, { isPreview: true });
const listKinds = ({ actions }: Awaited<ReturnType<typeof read>>) => actions.map(({ kind }) => kind);

describe('The kind of an action', () => {
  const withWays = list('Member;Amount;Way', 'Rice;Alder;5;in', 'Tea;Cedar;6;out', 'Soap;Cedar;7;in');
  const withKinds = list('Member;Amount;Kind', 'Rice;Alder;5;Sale', 'Van;Cedar;6;Extra');

  it('can be chosen for each group of rows', async () => {
    expect((await show(withWays)).open).toEqual(['GROUP_BY', 'KIND']);
    const answers = { GROUP_BY: 'E', 'GROUP:E:in': 'PURCHASE', 'GROUP:E:out': 'SALE' };
    expect(listKinds(await preview(withWays, answers))).toEqual(['PURCHASE', 'SALE', 'PURCHASE']);
  });

  it('needs no groups once it is given for all rows, or in the export of an app', async () => {
    expect((await show(withWays, { KIND: 'SALE' })).open).toEqual([]);
    const rows = ['Rice;6;Alder;Alder, Cedar;Food', 'Tea;4;Cedar;Alder, Cedar;Food', 'Van;8;Cedar;Alder, Cedar;Car'];
    expect((await show(list('Amount;Paid by;For;Category', ...rows))).open).toEqual(['KIND']);
  });

  it('follows the choice for the first row in the rows that continue it', async () => {
    const text = `${list('Member;Amount', 'Rice;Alder;5')}\n;;Cedar;6`;
    expect((await preview(text, { 'ROW_IS:2': 'SALE' })).actions).toMatchObject([{ kind: 'SALE', parts: [{}, {}] }]);
  });

  it.each([
    ['a repayment', list('Amount;Paid by;For;Category', 'Rice;6;Alder;Cedar;Repayment')],
    ['a total', list('Amount;Alder', 'Grand total;6;6')],
    ['a sale', list('Member;Amount;Kind', 'Rice;Alder;5;Sale')],
    ['an open debt', list('Member;Amount;Kind;Paid by', 'Rice;Alder;5;Open debt;Cedar')],
  ])('can be chosen for a row that looks like %s', async (_, text) => {
    expect(listKinds(await preview(text, { 'ROW_IS:2': 'MACHINE' }))).toEqual(['MACHINE']);
  });

  it('is proposed to a person for a known word, and can be changed', async () => {
    expect((await show(withKinds)).questions[0]).toMatchObject({ code: 'KIND_OF:sale', answer: 'SALE' });
    const { actions } = await preview(withKinds, { 'KIND_OF:sale': 'PURCHASE', 'KIND_OF:extra': 'SHARED_COST' });
    expect(actions).toMatchObject([{ kind: 'PURCHASE', costs: '6' }]);
  });

  it('is asked of a program only for an unknown word, with the released options', async () => {
    const options = ['PURCHASE', 'SALE', 'CAMPAIGN', 'MACHINE', 'NONE'];
    expect((await read(withKinds)).questions).toMatchObject([{ code: 'KIND_OF:extra', options }]);
  });

  it.each([
    ['Amount;Buyer', '5;Alder', 'KIND:SALE', undefined],
    ['Amount;Sold to;Paid by', '5;Alder;Cedar', 'KIND:SALE', undefined],
    ['Amount;Supplier;Cedar', '5;Alder;5', 'KIND:PURCHASE', undefined],
    ['Amount;Alder;Fair Foods', '5;3;2', 'KIND:CAMPAIGN', undefined],
    ['Amount;Member;Sold', '5;Alder;no', 'KIND:SALE', undefined],
    ['Amount;Member;Buyer', '5;Alder;North Mill', 'KIND:SALE', 'SALE'],
    ['Hours;Price;Member', '5;2;Alder', 'KIND:MACHINE', 'MACHINE'],
  ])('is proposed by the headings %s only if they are not about members', async (headings, cells, code, answer) => {
    const { questions } = await show(list(headings, `Rice;${cells}`));
    expect(questions).toContainEqual(expect.objectContaining({ code, answer }));
  });
});

describe('A row that one member paid', () => {
  it.each([
    ['Alder;All', false],
    ['Alder;All but Cedar', false],
    ['Alder;ALDER', false],
    ['All;Cedar', false],
    ['Alder;Cedar', true],
  ])('is taken for a possible repayment only if it is for one other: %s', async (names, isDoubted) => {
    const { rows } = await preview(list('Amount;Paid by;For', `Van;90;${names}`), { EVERYONE: 'NAMED' });
    expect(rows[0]?.remarks.some(({ code }) => code === 'FOR_ONE_MEMBER')).toBe(isDoubted);
  });
});

describe('A value that is typed for all rows', () => {
  it('is asked for if titles are missing, and fills only those', async () => {
    const text = list('Amount;Paid by;For', 'Rice;6;Alder;Alder', ';4;Cedar;Cedar', '-;2;Cedar;Cedar', ';;;');
    expect((await preview(text)).open).toEqual(['ALL:title']);
    expect(await read(text, { KIND: 'SALE' })).toMatchObject({ open: [], wrong: ['3 NO_TITLE', '4 NO_TITLE'] });
    const { actions } = await preview(text, { 'ALL:title': 'Goods' });
    expect(actions.map(({ title }) => title)).toEqual(['Rice', 'Goods', 'Goods (2)']);
  });

  it('leaves the rows alone that continue an action', async () => {
    const text = `${list('Member;Quantity;Unit;Price;Paid by', 'Oil;Alder;1;l;3;Alder')}\n;;Cedar;2;;;\nNovember;;;;;;`;
    const typed = { 'ALL:title': 'Goods', 'ALL:unit': 'kg', 'ALL:price': '9', 'ALL:payer': 'Damson' };
    expect((await preview(text, typed)).actions).toEqual((await preview(text)).actions);
  });

  it('fills an empty unit, price and payer', async () => {
    const text = list('Member;Quantity;Unit;Price;Paid by', 'Oil;Alder;1;l;3,20;Alder', 'Rice;Cedar;2;;;');
    const { actions, shares } = await preview(text, { 'ALL:unit': 'kg', 'ALL:price': '2.50', 'ALL:payer': 'Damson' });
    expect(shares).toEqual(['Oil: Alder 3.2 paid by Alder', 'Rice: Cedar 5 paid by Damson']);
    expect(actions.map(({ unit }) => unit)).toEqual(['l', 'kg']);
  });

  it.each([
    list('Member;Quantity;Price;Amount', 'Oil;Alder;1;3;3', 'Rice;Alder;2;;8'),
    list('Price;Alder kg;Alder €', 'Oil;3;1;3', 'Rice;;2;8'),
  ])('does not contradict a stated amount', async (text) => {
    const { shares } = await preview(text, { 'ALL:price': '9' });
    expect(shares).toEqual(['Oil: Alder 3', 'Rice: Alder 8']);
  });
});

describe('A value that is typed for all rows', () => {
  const exported = [
    'Who paid,Amount,Currency,For whom,Split amounts,Purpose,Date & time',
    'Alder,9,EUR,Alder;Cedar,6;3,Stall,2025-11-13 10:12:00',
    'Cedar,4,EUR,Alder;Cedar,2;2,,2025-11-15 09:00:00',
  ].join('\n');
  const logbook = 'Day;Purpose;Member;Hours;Price per hour\n2025-11-13;Mowing;Alder;2;5';
  const typed = {
    'ALL:date': '2025-01-31',
    'ALL:title': 'Odds',
    'ALL:unit': 'kg',
    'ALL:price': '2',
    'ALL:payer': 'Alder',
  };

  it.each(Object.entries(typed))('takes the meaning of no column away: %s', async (code, value) => {
    for (const text of [exported, logbook])
      expect((await preview(text, { [code]: value })).columns).toEqual((await preview(text)).columns);
  });

  it('names only the rows of an app that have no purpose', async () => {
    const { actions } = await preview(exported, { 'ALL:title': 'Odds' });
    expect(actions.map(({ title }) => title)).toEqual(['Stall', 'Odds']);
  });
});
