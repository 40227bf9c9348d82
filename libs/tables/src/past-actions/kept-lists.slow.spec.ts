import { preview, read } from './reading.fixture';

const list = (headings: string, ...rows: string[]) => [`Date;What;${headings}`, ...rows].join('\n2025-10-14;');

describe('A list from a logbook, a household or an app', () => {
  it.each([
    [list('Member;Start km;End km;Rate', 'Van;Alder;0;60;0.30'), 'Van: Alder 18'],
    [list('Member;From;To;Hourly rate', 'Press;Alder;08:00;09:20;60'), 'Press: Alder 80'],
    [list('Member;From;To;Hourly rate', 'Press;Alder;11:00 AM;1:00 PM;6'), 'Press: Alder 12'],
    [list('Member;From;To;Hours;Rate', 'Press;Alder;22:00;1:20;3.33;3', ';;8:00;9:00;;'), 'Press: Alder 9.99'],
    [list('Member;kg;Price;Grant;Amount', 'Oats;Alder;10;2;4;16', 'Oats;Cedar;5;2;2;8'), 'Oats: Alder 16, Cedar 8'],
    [list('Member;kg;Paid', 'Oats;Alder;20;40', 'Oats;Cedar;15;30'), 'Oats: Alder 40, Cedar 30'],
    [list('Amount;Payer;For', 'Van;9;Alder;Alder 6,50, Cedar 2,50'), 'Van: Alder 6.5, Cedar 2.5 paid by Alder'],
    [list('Member;Duration (min);Price per minute', 'Press;Alder;18:30;1'), 'Press: Alder 18.5'],
    [list('Amount;Payer;For', 'Van;9;Alder;Alder 6, Cedar 3'), 'Van: Alder 6, Cedar 3 paid by Alder'],
    [list('Amount;Freight;Alder;Cedar', 'Van;9;3;5;-5'), 'Van: Alder 7, Cedar 5 paid by Alder'],
    [list('Member;Amount', 'Thé;Alder;1', 'The\u0301;Cedar;2', 'Ｔhé.;Damson;3'), 'Thé: Alder 1, Cedar 2, Damson 3'],
    [list('Member;Duration;Price per hour', 'Press;Alder;1:20;60'), 'Press: Alder 80'],
    [list('Member;Quantity;Price per hour', 'Press;Alder;20 min;50000'), 'Press: Alder 16666.67'],
    [list('Member;Weight (g);Price per kg', 'Tea;Alder;250;20'), 'Tea: Alder 5'],
    [list('Member;kg;Price per 100 kg', 'Oats;Alder;3;80'), 'Oats: Alder 2.4'],
    [list('Member;kg;Price;Amount', 'Oats;Alder;300;0.83;250'), 'Oats: Alder 250'],
    [list('Member;Amount;Paid by', 'Oats;Alder;3;cash'), 'Oats: Alder 3'],
    [list('Member;Amount;Payment type', 'Oats;Alder;3;Transfer'), 'Oats: Alder 3'],
    [list('Member;Amount;Paid by', 'Oats;Alder;3;Cedar', 'Oats;Cedar;1;'), 'Oats: Alder 3, Cedar 1 paid by Cedar'],
    [list('Amount;Alder;Cedar', 'Van;40;75%;25%'), 'Van: Alder 30, Cedar 10'],
    [list('Amount;Alder;Cedar', 'Van;4;3;1', 'Van;2;;2', ';;0.00;0.00'), 'Van: Alder 3, Cedar 1 | Van (2): Cedar 2'],
    [list('Cost;Alder;Cedar', 'Van;50;+20;-20', 'Saldo;;20;-20'), 'Van: Alder 30, Cedar 20 paid by Alder'],
    [list('Amount;Alder;;Cedar;', 'Van;9;5;-6;4;-3'), 'Van: Alder 6, Cedar 3 paid by Alder 5, Cedar 4'],
    [list('Price;Payer;Involved', 'Van;8;Damson;Alder and Cedar,'), 'Van: Alder 4, Cedar 4 paid by Damson'],
    [
      list('Qty;Price;Payer;For', 'Tape;2;3;Alder;Cedar', 'Drill;0;90;Alder;Cedar', 'Saw;0;;Alder;Cedar'),
      'Tape: Cedar 6 paid by Alder',
    ],
    [
      list('Start;End;Price;Payer;For', 'Van;10;70;0.5;Alder;Cedar', 'Van;70;70;0.5;Alder;Cedar'),
      'Van: Cedar 30 paid by Alder',
    ],
    [list('Qty;Price;Alder;Cedar', 'Tape;2;3;x;x', 'Drill;0;90;x;x'), 'Tape: Alder 3, Cedar 3'],
    ['Date;What;Member;Amount\n14.10.2025.08:30;Van;Alder;8', 'Van: Alder 8'],
    [list('Amount;Payer;Members', 'Van;8;Alder;María López Cedar'), 'Van: Cedar 4, María López 4 paid by Alder'],
    [
      list(
        'Amount;Currency;Converted amount;Payer;For;Split amounts',
        'Van;4;EUR;4;Alder;Cedar;4',
        'Toll;9;USD;6;Alder;Alder/Cedar;6/3',
      ),
      'Van: Cedar 4 paid by Alder | Toll: Alder 4, Cedar 2 paid by Alder',
    ],
    [
      `${list('Amount;Payer;Owers;categoryid;deleted', 'Van;8;Alder;Cedar;1;0', 'Back;8;Cedar;Alder;-11;0', 'Old;8;Alder;Cedar;1;1', 'Back;7;Cedar;Alder;(11);0', 'Old;7;Alder;Cedar;1;1.0')}\n\nlabel;icon;key\nFood;a;1`,
      'Van: Cedar 8 paid by Alder',
    ],
  ])('needs no answer for %j', async (text, expected) => {
    expect(await preview(text)).toMatchObject({ shares: expected.split(' | '), isReady: true });
  });

  const paidSoFar = list('Member;Quantity;Price;Paid', 'Oats;Alder;20;2;40', 'Oats;Cedar;15;2;10', 'Oats;Damson;10;2;');
  const paidWithoutPrice = list('Member;Quantity;Paid', 'Oats;Alder;20;40', 'Oats;Cedar;15;10');
  const hoursBesideTimes = list('Member;From;To;Hours;Hourly rate', 'Van;Alder;9:00;10:30;1.30;10');
  const blankQuantity = list('Qty;Price;Payer;For', 'Tape;2;3;Alder;Cedar', 'Drill;-;90;Alder;Cedar');
  const oneName = list('Name;Amount', 'Van;Alder;8', 'Tape;Cedar;2');
  const sharedByBoth = 'Van: Alder 4, Cedar 4 paid by Alder | Tape: Alder 1, Cedar 1 paid by Cedar';
  it.each([
    ['COST_FROM', 'price', paidSoFar, 'Oats: Alder 40, Cedar 30, Damson 20'],
    ['COST_FROM', 'total', list('Member;Total;Paid', 'Oats;Alder;30;10'), 'Oats: Alder 30'],
    ['COST_FROM', 'amount', list('Price;Amount;Alder kg', 'Oats;2;5;3'), 'Oats: Alder 5'],
    ['MISMATCH:SHARES', 'IGNORE', list('Amount;Alder €;Cedar €', 'Oats;5;3;1'), 'Oats: Alder 3, Cedar 1'],
    ['MISMATCH:METER', 'IGNORE', list('Member;Start km;End km;Quantity;Rate', 'Van;Alder;10;30;25;2'), 'Van: Alder 50'],
    ['COST_FROM', 'price', list('Price;Amount;Grant;Alder kg', 'Oats;2;300;5;15'), 'Oats: Alder 30'],
    ['MISMATCH:METER', 'IGNORE', hoursBesideTimes, 'Van: Alder 13'],
    ['MISMATCH:PRICE', 'IGNORE', paidWithoutPrice, 'Oats: Alder 40, Cedar 10'],
    [
      'MISMATCH:TOTAL_COLUMN',
      'IGNORE',
      list('Amount;Paid by Alder;Impacted to Alder;Impacted to Cedar', 'Van;6;5;-3;-3'),
      'Van: Alder 3, Cedar 3 paid by Alder',
    ],
    ['BLANK_QUANTITY', 'COST', blankQuantity, 'Tape: Cedar 6 paid by Alder | Drill: Cedar 90 paid by Alder'],
    ['BLANK_QUANTITY', 'LEAVE_OUT', blankQuantity, 'Tape: Cedar 6 paid by Alder'],
    ['ALL:price', '0,50', list('Member;Litres', 'Milk;Alder;20'), 'Milk: Alder 10'],
    ['UNIT_SIZE:bags kg oats', '25', list('Member;Bags;Price per kg', 'Oats;Alder;3;0.80'), 'Oats: Alder 60'],
    ['TIME_IN', 'min', list('Member;Quantity;Price per hour', 'Press;Alder;90;12'), 'Press: Alder 18'],
    ['TIME_PRICE', 'h', list('Member;Quantity;Rate', 'Press;Alder;90 min;12'), 'Press: Alder 18'],
    ['UNUSED_UNITS:E', 'unit', list('Member;Qty;Measure;Price/kg', 'Tea;Alder;250;g;20'), 'Tea: Alder 5'],
    [
      'UNUSED_NAMES:E',
      'sharedBy',
      list('Member;Amount;With', 'Van;Alder;8;Alder, Cedar'),
      'Van: Alder 4, Cedar 4 paid by Alder',
    ],
    ['SHARED_BY', 'NAMED', oneName, sharedByBoth],
    ['SHARED_BY', 'PAYER', oneName, 'Van: Alder 8 | Tape: Cedar 2'],
    ['SINGLE_FIGURES', 'PAID', list('Alder €;Cedar €', 'Van;8;', 'Tape;;2'), sharedByBoth],
    [
      'EVERYONE',
      'NAMED',
      list('Payer;Amount;For', 'Van;Alder;8;All but Damson', 'Tape;Cedar;2;Alder + Cedar'),
      sharedByBoth,
    ],
    ['MEMBER:oak', 'OUTSIDER', list('Payer;Amount;For', 'Van;Oak;8;Alder, Oak'), 'Van: Alder 4'],
    [
      'WEIGHT_OF:cedar',
      '1',
      list('Payer;Payer weight;Amount;Owers', 'Van;Alder;3;8;Alder,Cedar'),
      'Van: Alder 6, Cedar 2 paid by Alder',
    ],
    [
      'PAYER_SIGN',
      'MINUS',
      list('Cost;Alder;Cedar;Damson', 'Van;9;-5;3;2'),
      'Van: Alder 4, Cedar 3, Damson 2 paid by Alder',
    ],
    [
      'OWN_SHARE',
      'EQUAL',
      list('Cost;Alder;Cedar;Damson;Total Bakery', 'Van;12;4;2;-3;-3'),
      'Van: Alder 3, Cedar 3, Damson 3, Total Bakery 3 paid by Alder 7, Cedar 5',
    ],
    ['READINGS', 'CLOCK', list('Member;Start;End;Rate', 'Press;Alder;8.30;10.00;12'), 'Press: Alder 18'],
    [
      'MISMATCH:METER',
      'IGNORE',
      list('Member;Start km;End km;Rate', 'Van;Alder;0;9;1', 'Van;Cedar;5;10;1'),
      'Van: Alder 9, Cedar 5',
    ],
    [
      'UNUSED_NAMES:F',
      'lessQuantity',
      list('Member;From;To;Break;Rate', 'Press;Alder;8:00;12:00;1:00;2'),
      'Press: Alder 6',
    ],
    ['UNUSED_FIGURES:E', 'moreQuantity', list('Member;Hours;Minutes;Rate', 'Press;Alder;1;30;12'), 'Press: Alder 18'],
    ['UNUSED_FIGURES:F', 'discount', list('Member;kg;Price;Off', 'Oats;Alder;20;2;10%'), 'Oats: Alder 36'],
    ['UNUSED_FIGURES:E', 'price', list('Member;Quantity;Cents', 'Van;Alder;60;30'), 'Van: Alder 18'],
    ['UNUSED_NAMES:C', 'unit', list('Pack;Price per kg;Alder', 'Oats;25 kg bag;1.20;2'), 'Oats: Alder 60'],
    [
      'ALL:price',
      '2',
      list('Member;Qty;Price', 'Oats;Alder;5 kg;', 'Rye;Alder;2 t;'),
      'Oats: Alder 10 | Rye: Alder 4000',
    ],
    [
      'PAYER_SHARES',
      'YES',
      list('Amount;Payer;Shared with', 'Van;8;Alder;Cedar'),
      'Van: Alder 4, Cedar 4 paid by Alder',
    ],
    [
      'TICKED:amount',
      'MEMBER',
      list('Unit price;Payer;For', 'Bus;3;Alder;Alder + Cedar'),
      'Bus: Alder 3, Cedar 3 paid by Alder',
    ],
    [
      'SHARED_BY',
      'PAYER',
      list('Amount;Alder paid;Cedar paid', 'Van;6;4;2'),
      'Van: Alder 4, Cedar 2 paid by Alder 4, Cedar 2',
    ],
    [
      'MEMBER_COLUMN:F oak',
      'IGNORE',
      list('Cost;Alder;Cedar;Oak', 'Van;9;6;-3;-3'),
      'Van: Alder 3, Cedar 3 paid by Alder',
    ],
    ['MEMBER_COLUMN:E al', 'Alder', list('Vendor;Amount;Al', 'Oats;Cedar;6;6'), 'Oats: Alder 6'],
    ['REPAYMENT:transfer', 'NO', list('Member;Amount;Category', 'Taxi;Alder;6;Transfer'), 'Taxi: Alder 6'],
    [
      'REPAYMENT:betalning',
      'YES',
      list('Slag;Cost;Alder;Cedar', 'Van;Bil;4;1;-1', 'Tack;Betalning;1;-1;1'),
      'Van: Alder 3, Cedar 1 paid by Alder',
    ],
    [
      'MISSING_PEOPLE',
      'YES',
      list('Cost;Alder;Cedar', 'Van;4;1;-1', 'Tape;5;1;-1', 'Oil;75;50;-25'),
      'Van: Alder 3, Cedar 1 paid by Alder | Tape: Alder 4, Cedar 1 paid by Alder | Oil: Alder 25, Cedar 25 paid by Alder',
    ],
    [
      'REPAYMENT:debts',
      'YES',
      list('Cost;Alder;Cedar;Damson', 'Van;9;6;-3;-3', 'Old debts;5;5;-4;-1'),
      'Van: Alder 3, Cedar 3, Damson 3 paid by Alder',
    ],
    ['MINUS', 'COSTS', list('Member;Amount', 'Van;Alder;-8'), 'Van: Alder 8'],
    ['REPAYMENT:settling', 'YES', list('Alder €;Cedar €', 'Van;3;1', 'Settling up;1;'), 'Van: Alder 3, Cedar 1'],
    [
      'REPAYMENT:cedar do alder',
      'YES',
      list('Cost;Alder;Cedar', 'Van;4;1;-1', 'Cedar do Alder;1;-1;1'),
      'Van: Alder 3, Cedar 1 paid by Alder',
    ],
    [
      'INVOICE_COST',
      'GOOD',
      list('Supplier;Invoice;Member;Total', 'Oats;Farm;7;Alder;9', 'Oil;Farm;7;Cedar;9'),
      'Oats: Alder 9 | Oil: Cedar 9',
    ],
    ['ACTION_TWICE', 'ADD', list('Alder €', 'Van;3', 'Van;3'), 'Van: Alder 3 | Van (2): Alder 3'],
  ])('asks %s, and follows the answer %s', async (question, answer, text, expected) => {
    expect((await preview(text)).open).toEqual([question]);
    expect(await preview(text, { [question]: answer })).toMatchObject({ shares: expected.split(' | '), isReady: true });
  });

  it.each([
    ['MISMATCH', hoursBesideTimes],
    ['MISMATCH', paidWithoutPrice],
    ['BLANK_QUANTITY', blankQuantity],
    ['SHARED_BY', oneName],
    ['SHARED_BY', list('payer_name;Amount', 'Van;Alder;8')],
    ['SINGLE_FIGURES', list('Alder €;Cedar €', 'Van;8;', 'Tape;;2')],
    ['PRICE_DIFFERS', list('Member;kg;Price;Off;Amount', 'Oats;Alder;20;2;10%;36')],
    ['PRICE_DIFFERS', paidSoFar],
    ['TIME_IN', list('Member;Quantity;Price per hour', 'Press;Alder;90;12')],
    ['UNUSED_NAMES:E', list('Member;Amount;With', 'Van;Alder;8;Cedar')],
    ['REPAYMENT:payment', list('Member;Amount;Category', 'Van;Alder;8;Payment')],
  ])('gives a program the remark %s in place of a question', async (code, text) => {
    const { open, notes, rows } = await read(text, { KIND: 'PURCHASE', 'KIND:MACHINE': 'MACHINE' });
    expect(open).toEqual([]);
    expect(rows.filter(({ status }) => status !== 'TAKEN')).toEqual([]);
    expect([...notes, ...rows.flatMap(({ remarks }) => remarks)]).toContainEqual(expect.objectContaining({ code }));
  });

  it.each(['Not for', 'Approved by'])('does not take the names below %s for the participants', async (heading) => {
    expect((await preview(list(`Amount;Payer;${heading}`, 'Van;8;Alder;Cedar'))).open).toContain('UNUSED_NAMES:E');
  });

  it('asks what each of a member’s two columns contains', async () => {
    const text = list('Amount;Alder;Alder;Cedar;Cedar', 'Van;8;3;6;1;2');
    expect((await preview(text)).open).toEqual(['CELLS:FIRST']);
    const { figures } = await preview(text, { 'CELLS:FIRST': 'QUANTITIES', 'CELLS:SECOND': 'AMOUNTS' });
    expect(figures).toEqual(['+: Alder 3/6/, Cedar 1/2/']);
  });

  it('stops a program if "Paid" is only a part of the total', async () => {
    const text = list('Member;Total;Paid', 'Oats;Alder;30;10');
    expect(await read(text, { KIND: 'PURCHASE' })).toMatchObject({ open: ['COST_FROM'], actions: [] });
  });

  it.each([
    ['2 READINGS_UNFIT', list('Member;Start km;End km;Rate', 'Van;Alder;90;60;0.30')],
    ['4 SIGNS_UNFIT', list('Cost;Alder;Cedar', 'Van;4;3;-1', 'Tape;5;4;-1', 'Oil;40;2;-2')],
    ['2 SIGNS_UNFIT', list('Cost;Payer;Alder;Cedar;Damson', 'Van;9;Damson;3;-3;0')],
    ['2 SIGNS_UNFIT', list('Cost;Payer;Alder;Cedar;Damson', 'Van;9;Alder;2;1;-3')],
    ['2 BELOW_ZERO', list('Amount;Alder;Cedar', 'Crates;60;-30;-30', 'Oil;20;10;10')],
    ['2 BELOW_ZERO', list('Amount;Alder;Cedar', 'Crates;60;50;-10', 'Oil;20;10;10')],
    ['2 NOT_100_PERCENT', list('Amount;Alder;Cedar', 'Van;40;50%;25%')],
    ['2 NO_BOOK_AMOUNT', list('Amount;Currency;Converted amount;Payer;For', 'Van;4;USD;90;Alder;Cedar')],
    [
      '2 SEVERAL_NAMES',
      list('Member;Amount', 'Van;Alder, Cedar;8', ...[1, 2, 3, 4].map((cost) => `Tape;Alder;${cost}`)),
    ],
  ])('refuses row %s', async (fault, text) => {
    expect((await preview(text)).wrong).toEqual([fault]);
  });

  it('takes a typed date and payer, but a later order keeps its own date', async () => {
    const text = 'Product;Member;Amount\nOats;Alder;3\nOrder of 21 October 2025\nOats;Alder;4';
    const { shares, actions } = await preview(text, {
      'ALL:date': '14 Oct 2025',
      'ALL:payer': 'Cedar',
      DATE_IN_TEXT: 'YES',
    });
    expect(shares).toEqual(['Oats: Alder 3 paid by Cedar', 'Oats: Alder 4 paid by Cedar']);
    expect(actions.map(({ day }) => day)).toEqual(['2025-10-14', '2025-10-21']);
  });

  it('takes a typed date for the rows that have none', async () => {
    const text = 'Date;What;Member;Amount\n;Oats;Alder;3\n2025-10-21;Rye;Alder;4\n;Salt;Alder;1';
    expect(await preview(text, { DATE_ABOVE: 'NO' })).toMatchObject({
      open: ['ALL:date'],
      wrong: ['2 NO_DAY', '4 NO_DAY'],
    });
    expect((await read(text, { KIND: 'PURCHASE', DATE_ABOVE: 'NO' })).open).toEqual([]);
    const { actions } = await preview(text, { DATE_ABOVE: 'NO', 'ALL:date': '14 Oct 2025' });
    expect(actions.map(({ day }) => day)).toEqual(['2025-10-14', '2025-10-21', '2025-10-14']);
  });

  it('asks about an unknown name if several rows are shared by all that the list names', async () => {
    const text = list('Payer;Amount;For', 'Van;Alder;8;All', 'Tape;Cedar;2;All', 'Oil;Oak;3;All');
    expect((await preview(text, { EVERYONE: 'NAMED' })).open).toEqual(['MEMBER:oak']);
  });

  it('asks whether a payment with only a payer is a repayment', async () => {
    const text = list('Payer;Amount', 'Van;Alder;8', 'Tape;Cedar;2', 'Payment;Cedar;3');
    expect((await preview(text, { SHARED_BY: 'NAMED' })).open).toEqual(['REPAYMENT:payment']);
    const { shares } = await preview(text, { SHARED_BY: 'NAMED', 'REPAYMENT:payment': 'YES' });
    expect(shares).toEqual(sharedByBoth.split(' | '));
  });

  it('is turned on request if it has a column for each product', async () => {
    const text = 'Autumn\nMember;Oats;Oil\nPrice;2;6\nAlder;3;1\nCedar;1;\nTotal kg;4;1';
    expect((await preview(text)).open).toEqual(['TURNED']);
    expect((await read(text)).notes).toContainEqual({ code: 'ACTIONS_IN_COLUMNS', values: {} });
    const { shares } = await preview(text, { TURNED: 'YES', 'ALL:date': '2025-10-14' });
    expect(shares).toEqual(['Oats: Alder 6, Cedar 2', 'Oil: Alder 6']);
  });
});
