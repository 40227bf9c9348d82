import { articles, read, remarks, taken, untaxed } from './reading.fixture';

describe('Reading a price list with misleading rows and columns', () => {
  it.each([
    ['its number', ['No,Name,Price', '1,Oats,2', '2,Rye,', '3,Tea,4']],
    ['its category', ['Name,Category,Price', 'Oats,Grain,2', 'Rye,Grain,', 'Tea,,4']],
    ['a section below it', ['Name,Price', 'Oats,2', 'Rye,', 'Drinks,', 'Tea,4']],
  ])('reports a row without a price as a skipped article, and not as a section, if it has %s', async (_, list) => {
    expect(await remarks(list, untaxed)).toEqual(['3 SKIPPED NO_PRICE']);
    expect((await taken(list, untaxed))[1]!.section).not.toBe('Rye');
  });

  it('skips a row that has "Total" in the column of the codes', async () => {
    expect(await remarks(['Code,Name,Case,Price', 'A1,Oats,6,2', 'Total,,6,2'], untaxed)).toEqual(['3 SKIPPED TOTAL']);
  });

  it('adds the brand to a name that appears under several brands, in whatever order the brands come', async () => {
    const nila = ['Nila,', 'Rice,9'];
    const aditi = ['Aditi,', 'Rice,9'];
    const found = await articles(['Name,Price', ...nila, ...aditi], untaxed);
    expect(found.map(({ name }) => name)).toEqual(['Rice (Nila)', 'Rice (Aditi)']);
    expect(await articles(['Name,Price', ...aditi, ...nila], untaxed)).toEqual(found.toReversed());
  });

  it('flags only the row that says "sold out", although every row has values in unused columns', async () => {
    const rows = ['A', 'B', 'C', 'D'].map(
      (letter) => `${letter}7,Tea ${letter},902,2,reduced-rate,5,${letter === 'B' ? 'sold out' : ''}`,
    );
    const list = ['Item,Name,Tariff code,Price,Tax,Stock,Status', ...rows];
    expect(await remarks(list, { answers: { 'TAX_KEY:reduced-rate': '12' } })).toEqual(['3 TAKEN UNUSED_NOTE']);
  });
});

describe('A refused row of a price list names its cause', () => {
  it.each([
    ['a word that differs', ['Name;Cultivar;Price', 'Pear;Bosc;2', 'Pear;Anjou;2'], { subject: 'column', column: 'B' }],
    ['a figure that differs', ['Name;Gauge;Price', 'Wire;12;2', 'Wire;14;3'], { subject: 'column', column: 'B' }],
    ['only a repeated name', ['Name;Cultivar;Price', 'Pear;Bosc;2', 'Pear;Bosc;3'], { subject: 'name' }],
    ['a repeated code', ['Code;Name;Cultivar;Price', 'P7;Pear;Bosc;2', 'P7;Pear;Anjou;3'], { subject: 'code' }],
    ['a part of a whole unit', ['Name;Unit;Case size;Price', 'Trim;lfm;2.4;3'], { subject: 'unit', unit: 'lfm' }],
  ])('if it has %s', async (_, list, values) => {
    const { rows } = await read(list, { ...untaxed, answers: { PACK_IN_WORDS: 'COUNT', 'PRICE_PER:UNIT': 'UNIT' } });
    expect(rows.at(-1)).toMatchObject({ status: 'WRONG', remarks: [{ values }] });
  });
});
