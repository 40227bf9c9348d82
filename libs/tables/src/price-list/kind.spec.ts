import { workbook } from '../workbook.fixture';
import { articles, netPerPiece, read, remarks, taken, untaxed, type Options } from './reading.fixture';

const listPrice = (price: string) => ({ tiers: [{ from: '0', price }] });

describe('Reading a price list', () => {
  it('finds the articles below a title, under their sections, with prices in a currency', async () => {
    const list = [
      'Moulin du Nord;;;;;;',
      'Tarif 2027;;;;;;',
      'Réf.;Désignation;Unité;Colisage;Prix HT;TVA;Prix public',
      'Farines;;;;;;',
      'F1;Farine blanche;sac 25 kg;4;1 021,50 €;5,5 %;1 200,00 €',
      ';;;;;;',
      'Crèmerie;;;;;;',
      'C7;Tomme;kg;2,5;9,990;5,5;',
    ];
    const sizes = (unit: string, unitDecimals: number, step: string, caseSize: string) => ({
      unit,
      unitDecimals,
      step,
      caseSize,
    });
    expect(await articles(list)).toEqual([
      {
        code: 'F1',
        name: 'Farine blanche',
        section: 'Farines',
        ...sizes('sac 25 kg', 0, '1', '4'),
        weight: '25',
        taxRate: '0.055',
        ...listPrice('1021.5'),
        priceAlone: '1200',
      },
      {
        code: 'C7',
        name: 'Tomme',
        section: 'Crèmerie',
        ...sizes('kg', 3, '2.5', '2.5'),
        weight: '1',
        taxRate: '0.055',
        ...listPrice('9.99'),
      },
    ]);
  });

  it.each([
    ['Unit\tUnit price', '6 x 1 l\t4.00', { unit: '1 l', caseSize: '6', ...listPrice('4') }],
    ['Unit\tCase price', '6 x 1 l\t24.00', { unit: '1 l', caseSize: '6', ...listPrice('4') }],
    ['Unit\tPrice', '12 x 500 g\t€18.00/case', { unit: '500 g', caseSize: '12', weight: '0.5', ...listPrice('1.5') }],
    ['Unit\tPrice', '25 kg\t0.80 €/kg', { unit: 'kg', unitDecimals: 3, caseSize: '25', ...listPrice('0.8') }],
    ['Unit\tPrice', 'Pack of 20\t4.70', { unit: 'Pack of 20', caseSize: '1', ...listPrice('4.7') }],
    ['Unit\tPack\tPrice', 'bag\t25 kg\t20.00', { unit: 'bag 25 kg', caseSize: '1', weight: '25' }],
    ['Unit\tPack\tPrice', 'bottle\tcase of 12\t2.00', { unit: 'bottle', caseSize: '12' }],
    ['Price excl. VAT\tPrice incl. VAT', '4.00\t4.84', listPrice('4')],
    ['Price\tPrice from 12', '4.00\t3.80', { tiers: [{ price: '4' }, { from: '12', price: '3.8' }] }],
    ['Price\tFrom\tPrice 2', '4.00\t12\t3.80', { tiers: [{ price: '4' }, { from: '12', price: '3.8' }] }],
    ['Case\tSize\tCase price\tRRP', '12\t400 g\t9.60\t1.25', { ...listPrice('0.8'), priceAlone: '1.25' }],
    ['Case\tCase price\tRRP', '12\t9.60\t15.00', { ...listPrice('0.8'), priceAlone: '1.25' }],
    ['Case\tPrice\tRRP', '12\t9.60\t1.25', { ...listPrice('0.8'), priceAlone: '1.25' }],
    ['Case\tUnit price\tCase price', '3\t3.33\t10.00', listPrice('3.333333')],
    ['Pack\tCase price\tUnit price', '1x20 kg\t31.00\t1.55', { unit: 'kg', caseSize: '20', ...listPrice('1.55') }],
    ['Case\tContent\tUnit\tPrice', '6\t450\tg\t1.70', { unit: '450 g', caseSize: '6', ...listPrice('1.7') }],
    ['Pack\tUnit\tPrice', '450\tg\t1.70', { unit: '450 g', caseSize: '1' }],
    ['Pack\tUnit\tPrice', '750 ml\tbottle\t1.70', { unit: 'bottle 750 ml', caseSize: '1' }],
    ['Pack\tCase price', '500g x 12\t18.00', { unit: '500g', caseSize: '12', ...listPrice('1.5') }],
    ['Pack\tCase price', '6/12 oz\t18.00', { unit: '12 oz', caseSize: '6', ...listPrice('3') }],
    ['Unit\tCase\tPrice', 'bag\t0\t5.50', { caseSize: '1' }],
    [
      'Unit\tUnit quantity\tPrice (net)\tDeposit',
      '4x250ml\t10\t3.21\t0.4',
      { unit: '4x250ml', caseSize: '10', deposit: '0.4' },
    ],
    [
      'Supplier order unit\tRatios to supplier order unit\tPrice (net)\tPrice unit',
      'Jar set\t6 Piece, 500 Gram\t9\tJar set',
      { unit: '500 Gram', ...listPrice('1.5') },
    ],
    ['Unit\tPrice per 100 g', 'kg\t1.20', { unit: 'kg', ...listPrice('12') }],
    ['Unit\tPrice per 100 g', '250 g\t1.20', { unit: '250 g', ...listPrice('3') }],
    ['Unit\tPrice\tPer', 'piece\t12.00\t100', listPrice('0.12')],
    ['Verkauf\tPrice', '100 g\t1.20', { unit: '100 g' }],
    [
      'Unit\tPrice',
      'piece, about 1.8 kg\t9.00/kg',
      { name: 'Oil (piece, about 1.8 kg)', unit: 'kg', step: '1.8', ...listPrice('9') },
    ],
    [
      'Unit\tWeight\tCase\tPrice per kg',
      'piece\t1.8\t2\t9.00',
      { unit: 'kg', unitDecimals: 3, step: '1.8', caseSize: '3.6', weight: '1' },
    ],
    ['Price incl. VAT\tVAT', '5.50\t10', { taxRate: '0.1', ...listPrice('5') }],
    ['Case\tCase price inc VAT\tVAT', '2\t11.00\t10', listPrice('5')],
    ['Price\tVAT\tTotal', '2.00\t0.32\t2.32', { taxRate: '0.16' }],
  ])(
    'turns the columns "%s" with the cells "%s" into the matching fields of an article',
    async (headings, cells, article) => {
      expect(await articles([`Code\tName\t${headings}`, `O1\tOil\t${cells}`], untaxed)).toMatchObject([article]);
    },
  );

  it('reads every sheet of a workbook that has prices, and takes its numbers exactly', async () => {
    const cell = (value: string | number) =>
      typeof value === 'number' ? `<c><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`;
    const sheet = (...rows: (string | number)[][]) =>
      rows
        .map(
          (cells, at) =>
            `<row r="${at + 1}">${cells.map((value, column) => cell(value).replace('<c', `<c r="${'ABCDE'[column]}${at + 1}"`)).join('')}</row>`,
        )
        .join('');
    const headings = ['No.', 'Code', 'Name', 'Price (€)', 'VAT'];
    const file = workbook([
      sheet(['Our terms']),
      sheet(headings, [1, 1007, 'Oil', 4.125, 0.06]),
      sheet(headings, [1, 'S1', 'Salt', 2, 21]),
    ]);
    expect((await read(file)).rows).toMatchObject([
      { place: '2', value: { code: '1007', section: 'Sheet 2', taxRate: '0.06', ...listPrice('4.125') } },
      { place: 'Sheet 3!2', value: { code: 'S1', section: 'Sheet 3', taxRate: '0.21' } },
    ]);
  });

  it.each(['#DIV/0!', 'NaN', '-6', '6 or 12'])(
    'refuses the case size "%s", instead of assuming one piece',
    async (pack) => {
      expect((await remarks(['Name;Unit;Case;Price', `Oil;bottle;${pack};4.00`], untaxed)).at(-1)).toMatch(
        /^2 (WRONG|WAITING)/,
      );
    },
  );

  it.each<[string[], string, string, object]>([
    [['Name;Price;VAT', 'Oil;1,200;0'], 'DECIMAL_MARK', 'DOT', listPrice('1200')],
    [['Name;Unit;Price;VAT', 'Oil;6 x 1 l;12;0'], 'PRICE_PER', 'CASE', listPrice('2')],
    [['Name;Price', 'Oil;12'], 'ALL:tax', '5,5 %', { taxRate: '0.055' }],
    [['Name;Price;VAT', 'Oil;12;'], 'TAX_RATE', '5,5 %', { taxRate: '0.055' }],
    [['Name;Price;VAT', 'Oil;12;2'], 'TAX_KEY:2', '19', { taxRate: '0.19' }],
    [['Name;Price;VAT', 'Oil;12;V'], 'TAX_KEY:V', '20', { taxRate: '0.2' }],
    [['All prices include VAT', 'Name;Price;VAT', 'Oil;11;10'], 'WITH_TAX', 'YES', listPrice('10')],
    [['Name;Price;VAT', 'Oil;11;10', 'Alle Preise inkl. MwSt.;;'], 'WITH_TAX', 'YES', listPrice('10')],
    [['Prices in USD', 'Name;Price;VAT', 'Oil;11;10'], 'CURRENCY', 'OWN', listPrice('11')],
    [['Name;Price;Discount;VAT', 'Oil;10;5%;0'], 'DISCOUNT', 'TAKE_OFF', listPrice('9.5')],
    [['Name;Case;Case price;Deposit;VAT', 'Oil;6;12;1.50;0'], 'DEPOSIT_PER', 'CASE', { deposit: '0.25' }],
    [['Name;Unit;Price;VAT', 'Ham;ca. 1.8 kg;9;0'], 'PRICE_OF_PIECE', 'KILOGRAM', { unit: 'kg', step: '1.8' }],
  ])(
    'raises a question about the unclear list %j, and applies the answer to the article',
    async (list, question, answer, article) => {
      expect((await remarks(list, { isPreview: true, answers: netPerPiece }))[0]).toBe(question);
      expect(await taken(list, { isPreview: true, answers: { ...netPerPiece, [question]: answer } })).toMatchObject([
        article,
      ]);
    },
  );

  it('lets the person say that goods sold by the kg or litre can be ordered in steps of 0.1', async () => {
    const list = ['Name;Unit;Case;Unit price;VAT', 'Rice;kg;25;2;0', 'Oil;l;;4;0', 'Tea;500 g;6;3;0'];
    const sizes = async (options: Options) =>
      (await articles(list, options)).map((article) => `${article.step} of ${article.caseSize}`);
    expect(await sizes({ isPreview: true, answers: { STEP: 'TENTH' } })).toEqual(['0.1 of 25', '0.1 of 0.1', '1 of 6']);
    expect(await sizes({})).toEqual(['1 of 25', '1 of 1', '1 of 6']);
  });

  it('names each row that is skipped, doubtful or wrong by its row number in the spreadsheet', async () => {
    const rows = {
      'A,Oil,0,6,,yes': 'SKIPPED NO_PRICE',
      'B,Tea,,6,,yes': 'SKIPPED NO_PRICE',
      'C,Figs,2.00,6,,no': 'SKIPPED NOT_AVAILABLE',
      'D,Nuts,2.00,6,,week 12': 'TAKEN AVAILABILITY_UNCLEAR',
      'D,Nuts,2.00,6,,yes': 'SKIPPED SAME_ARTICLE',
      'D,Nuts,3.00,6,,yes': 'WRONG CODE_REPEATED',
      'E,Jam,2.00,6,1.50,yes': 'TAKEN SHOP_PRICE_LOW',
      'F,Salt,on request,6,,yes': 'WRONG NOT_A_FIGURE',
      'G,Rice,$2.00,6,,yes': 'WRONG NOT_OWN_CURRENCY',
      'H,Soap,2.00,60,,yes': 'WRONG NOT_A_RATE',
      'I,,2.00,6,,yes': 'WRONG NOT_FILLED',
      'J,Ham,2.00/100 ml,6,,yes': 'TAKEN',
      'K,Rye,n/a,6,,yes': 'SKIPPED NO_PRICE',
      'L,Malt,about 2,6,,yes': 'WRONG NOT_A_FIGURE',
      'M,Tar,2.00,0.25,,yes': 'WRONG UNCLEAR_PERCENTAGE',
    };
    const expected = Object.values(rows).flatMap((remark, at) => (remark === 'TAKEN' ? [] : `${at + 2} ${remark}`));
    expect(await remarks(['Code,Name,Price,VAT,Shop price,Available', ...Object.keys(rows)])).toEqual(expected);
  });

  it.each([
    ['Name,Price 2026,Price 2027,VAT', 'COLUMN:price'],
    ['Name,Price (USD),Case,VAT', 'PRICES_IN_OTHER_CURRENCY'],
    ['Name,Price (cents),Case,VAT', 'PRICES_IN_OTHER_CURRENCY'],
    ['Product,Price,Size,Product,Price', 'SIDE_BY_SIDE'],
    ['Name,Village,Town,Street', 'NO_COLUMN'],
  ])('reports a fault or a question instead of articles for the unusable headings "%s"', async (headings, fault) => {
    expect((await remarks([headings, 'Oil,4,5,6,7'.slice(0, headings.split(',').length * 2 + 1)]))[0]).toBe(fault);
  });

  it('flags a row whose note affects the offer, such as "sold out" or "per 100 g"', async () => {
    const list = ['Name,Price,Note', 'Figs,2,sold out', 'Tea,3,per 100 g', 'Oats,1,new harvest', 'Plums,,'];
    expect(await remarks(list, untaxed)).toEqual(['2 TAKEN UNUSED_NOTE', '3 TAKEN UNUSED_NOTE', '5 SKIPPED NO_PRICE']);
  });

  it('derives codes from the names if a column merely numbers the rows, and gives similar long names different codes', async () => {
    const jar = 'Organic hazelnut cream with raw cocoa in a jar of';
    const codes = async (...rows: string[]) =>
      (await articles(['Item no,Name,Price', ...rows], untaxed)).map(({ code }) => code);
    const [onions, small, large] = await codes('1,Onions,2', `2,${jar} 150 g,4`, `3,${jar} 300 g,7`);
    expect(await codes(`1,${jar} 300 g,7`, '2,Garlic,9', '3,Onions,2')).toEqual([large, 'Garlic', onions]);
    expect(small).not.toBe(large);
  });

  it('reads rows with the same name as different articles once a column is chosen as their variety', async () => {
    const list = ['Name,Cultivar,Price', 'Apples,Gala,2', 'Apples,Elstar,2', 'Apples,Gala,2'];
    expect(await remarks(list, untaxed)).toEqual(['3 WRONG CODE_REPEATED', '4 SKIPPED SAME_ARTICLE']);
    const columns = [{ column: 'B', meaning: 'variety' }];
    expect(await taken(list, { ...untaxed, columns })).toMatchObject([
      { name: 'Apples Gala' },
      { name: 'Apples Elstar' },
    ]);
  });

  it('reads headings that are spread over two rows, and section rows that carry a group number', async () => {
    const list = ['Waren-;;je;Preis', 'gruppe;Bezeichnung;;Euro', '4;GEMÜSE;;', '4;Porree;kg;6,45'];
    expect(await articles(list, untaxed)).toMatchObject([
      { name: 'Porree', section: 'GEMÜSE', unit: 'kg', ...listPrice('6.45') },
    ]);
  });

  it('reads the fixed fields of a BNN file in code page 850', async () => {
    const line = (fields: Record<number, string>) => Array.from({ length: 70 }, (_, at) => fields[at] ?? '').join(';');
    const apples = {
      0: '41',
      1: 'A',
      6: '\x8epfel',
      22: '4,500',
      23: 'KG',
      24: '1',
      33: '1',
      37: '1,45',
      40: '9',
      41: '1,30',
    };
    const rows = ['BNN;3;0;Ost;T;Angebot;EUR;20261103', line(apples), line({ ...apples, 0: '42', 1: 'X' }), ';;99'];
    const file = Buffer.from(rows.join('\r\n'), 'latin1');
    expect(await remarks(file)).toEqual(['3 SKIPPED NOT_AVAILABLE']);
    expect(await taken(file)).toMatchObject([
      { name: 'Äpfel', caseSize: '4.5', taxRate: '0.07', tiers: [{ price: '1.45' }, { from: '9', price: '1.3' }] },
    ]);
  });

  it('takes the price from the column that a person chose, and applies a cell that they corrected', async () => {
    const list = ['Code,Name,Unit price,Co-op,VAT', 'A1,Oats,5.00,3.00,7', 'A2,Rye,5.00,two,7'];
    const chosen = { columns: [{ column: 'D', meaning: 'price' }], cells: [{ cell: 'D3', text: '2' }] };
    expect(await articles(list, chosen)).toMatchObject([listPrice('3'), listPrice('2')]);
  });
});
