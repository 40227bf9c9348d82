import { remarks, taken, untaxed, type Options } from './reading.fixture';

const readLimits = async (list: string[], options: Options = {}) =>
  (await taken(list, { ...untaxed, ...options })).map(({ limit }) => limit);
const farmList = (heading: string, ...cells: string[]) => [
  `Name;Unit;Price;${heading}`,
  ...cells.map((cell, row) => `Eggs size ${row};tray;3.50;${cell}`),
];

const forAll = { answers: { LIMIT_FOR: 'ALL' } };

describe('The limits in a price list', () => {
  it.each(['Available', 'Stock', 'Qty available', 'Disponible'])('are read below "%s"', async (heading) => {
    const list = farmList(heading, '10', '1', 'yes', '', 'unlimited', '12 trays', 'max. 5', '1,200', '0', 'sold out');
    expect(await readLimits(list, forAll)).toEqual(['10', '1', undefined, undefined, undefined, '12', '5', '1200']);
    expect(await remarks(list, { ...untaxed, ...forAll })).toEqual([
      '10 SKIPPED NOT_AVAILABLE',
      '11 SKIPPED NOT_AVAILABLE',
    ]);
  });

  it.each([
    ['Available;Stock', 'yes;7', '7'],
    ['Stock;Limit', '9;7', '7'],
    ['Limit (trays)', '7', '7'],
    ['Limit', '1', '1'],
    ['Límite', '0', '0'],
    ['Max.', 'sold out', '0'],
    ['Bestand', '7', '7'],
    ['Available', '1', undefined],
    ['Status', '7', undefined],
    ['Max. temperature', '7', undefined],
  ])('below "%s" with "%s" are %s', async (heading, cell, limit) => {
    expect(await readLimits(farmList(heading, cell), forAll)).toEqual([limit]);
  });

  it.each([
    ['Available', '5', '2 trays'],
    ['Stock', '5', '2'],
    ['Max', '0', '2'],
    ['Bestand', '0', '2'],
    ['Limit;Max', '0;1', '2;3'],
    ['Available;Stock', 'yes;0', 'yes;2'],
  ])('are not read below "%s" unless a person sees or asks for that', async (heading, ...cells) => {
    expect(await readLimits(farmList(heading, ...cells))).toEqual([undefined, undefined]);
  });

  it.each(['3 cases', 'max. 5'])('leave a warning about "%s" if they are not read', async (cell) => {
    expect(await remarks(farmList('Available', cell), untaxed)).toEqual(['2 TAKEN AVAILABILITY_UNCLEAR']);
  });

  it('never hold up a list whose decimal mark is unknown', async () => {
    const list = ['Name;Unit;Price;Stock', 'Rice;kg;3;1,200'];
    expect(await remarks(list, { ...untaxed, ...forAll })).toEqual(['2 TAKEN LIMIT_UNCLEAR']);
    expect(await readLimits(list, { answers: { LIMIT_FOR: 'ALL', DECIMAL_MARK: 'DOT' } })).toEqual(['1200']);
  });

  it('may be for each member below "Max", so a preview asks', async () => {
    const list = farmList('Max', '2');
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('LIMIT_FOR');
    expect(await readLimits(list, { answers: { LIMIT_FOR: 'EACH' } })).toEqual([undefined]);
  });

  it.each(['Limit per round', 'On hand', 'Quantité disponible'])(
    'are proposed below "%s" in a preview',
    async (heading) => {
      const preview = { isPreview: true, answers: { TAX_RATE: '0' } };
      expect(await readLimits(farmList(heading, '2'), preview)).toEqual(['2']);
    },
  );

  it('take a lone 1 as a limit if the person says so', async () => {
    expect(
      await readLimits(farmList('Available', '1'), { answers: { LIMIT_FOR: 'ALL', ONE_AVAILABLE: 'LIMIT' } }),
    ).toEqual(['1']);
  });

  it.each(['10+', '-3', '12.03', '3 weeks', '5 kg', 'few'])('are left out with a warning for "%s"', async (cell) => {
    const list = farmList('Limit', cell);
    expect([await readLimits(list, forAll), await remarks(list, { ...untaxed, ...forAll })]).toEqual([
      [undefined],
      ['2 TAKEN LIMIT_UNCLEAR'],
    ]);
  });

  it('are converted from cases and weights, and a preview asks what a bare figure counts', async () => {
    const list = [
      'Name;Unit;Case;Unit price;Stock',
      'Jam;jar;6;2.50;3 cases',
      'Oats;500 g;6;2.50;12 kg',
      'Honey;jar;6;2.50;4',
    ];
    expect(await readLimits(list, { answers: { LIMIT_FOR: 'ALL', LIMIT_IN: 'CASE' } })).toEqual(['18', '24', '24']);
    expect(await remarks(list, { ...untaxed, ...forAll })).toEqual(['4 TAKEN LIMIT_BELOW_CASE']);
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('LIMIT_IN');
  });
});
