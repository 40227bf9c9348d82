import { remarks, taken, untaxed, type Options } from './reading.fixture';

const readLimits = async (list: string[], options: Options = {}) =>
  (await taken(list, { ...untaxed, ...options })).map(({ limit }) => limit);
const farmList = (heading: string, ...cells: string[]) => [
  `Name;Unit;Price;${heading}`,
  ...cells.map((cell, row) => `Eggs size ${row};tray;3.50;${cell}`),
];

describe('The limits in a price list', () => {
  it.each(['Available', 'Stock', 'Qty available', 'Limit', 'Max.', 'Disponible', 'Límite', 'Bestand'])(
    'are read below "%s"',
    async (heading) => {
      const list = farmList(heading, '10', '1', 'yes', '', 'unlimited', '12 trays', 'max. 5', '1,200', '0', 'sold out');
      expect(await readLimits(list)).toEqual(['10', '1', undefined, undefined, undefined, '12', '5', '1200']);
      expect(await remarks(list, untaxed)).toEqual(['10 SKIPPED NOT_AVAILABLE', '11 SKIPPED NOT_AVAILABLE']);
    },
  );

  it.each([
    ['Available;Stock', 'yes;7', '7'],
    ['Stock;Limit', '9;7', '7'],
    ['Limit (trays)', '7', '7'],
    ['Limit', '1', '1'],
    ['Available', '1', undefined],
    ['Status', '7', undefined],
    ['Max. temperature', '7', undefined],
  ])('below "%s" with "%s" are %s', async (heading, cell, limit) => {
    expect(await readLimits(farmList(heading, cell))).toEqual([limit]);
  });

  it('take a lone 1 as a limit if the person says so', async () => {
    expect(await readLimits(farmList('Available', '1'), { answers: { ONE_AVAILABLE: 'LIMIT' } })).toEqual(['1']);
  });

  it.each(['10+', '-3', '12.03', '3 weeks', '5 kg', 'few'])('are left out with a warning for "%s"', async (cell) => {
    const list = farmList('Limit', cell);
    expect([await readLimits(list), await remarks(list, untaxed)]).toEqual([[undefined], ['2 TAKEN LIMIT_UNCLEAR']]);
  });

  it('are converted from cases and weights, and a preview asks what a bare figure counts', async () => {
    const list = [
      'Name;Unit;Case;Unit price;Stock',
      'Jam;jar;6;2.50;3 cases',
      'Oats;500 g;6;2.50;12 kg',
      'Honey;jar;6;2.50;4',
    ];
    expect(await readLimits(list, { answers: { LIMIT_IN: 'CASE' } })).toEqual(['18', '24', '24']);
    expect(await remarks(list, untaxed)).toEqual(['4 TAKEN LIMIT_BELOW_CASE']);
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('LIMIT_IN');
  });
});
