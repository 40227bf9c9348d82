import { read, remarks, untaxed } from './reading.fixture';

const countShapes = async (...list: Parameters<typeof read>) =>
  new Set((await read(...list)).rows.map(({ shape }) => shape)).size;

describe('In the preview of a price list, a row', () => {
  it('is shown as a separate sample if its price is for another kind of quantity than in the other rows', async () => {
    const list = ['Name;Unit;Pack;Price', 'Foil;case;6 rolls;12.00', 'Film;roll;6 rolls;3.00'];
    expect(await countShapes(list, untaxed)).toBe(2);
  });

  it('is shown as a separate sample if one of its figures can be read in two ways', async () => {
    const list = ['Name;Unit;Price', 'Cod;1.5 kg;12,00', 'Hake;1.250 kg;11,00'];
    expect(await countShapes(list, { ...untaxed, answers: { DECIMAL_MARK: 'COMMA' } })).toBe(2);
  });

  it.each([
    ['Hooks;pz;100PZ;0.70', 'Bolts;pz;50 pz;0.20', 'Staples;cf;5000PZ;9.00'],
    ['Hooks;pz;100PZ;0.70', 'Bolts;pz;50 pz;0.20', 'Board;pz;3MQ;9.00'],
    ['Tape;roll;6 rolls;0.70', 'Film;roll;12 rolls;0.20', 'Nails;tub;500 nails;9.00'],
  ])(
    'is shown as a separate sample if its pack or unit differs in kind from the other rows: %s, %s, %s',
    async (...rows) => {
      expect(await countShapes(['Name;Unit;Pack;Price', ...rows], untaxed)).toBe(2);
    },
  );

  it.each(['6 x 1 kg beans', 'Juice 12x0,75l', 'Yeast 500gr x 20', 'Yeast 500g×20 fresh'])(
    'is shown as a separate sample if its name contains a pack size: %s',
    async (name) => {
      const list = ['Name;Price', 'Tea 250 g;3.00', 'Box 2;1.00', 'Mat 50 x 90 cm;8.00', `${name};14.00`];
      const shapes = (await read(list, untaxed)).rows.map(({ shape }) => shape);
      expect(shapes.map((shape) => shapes.indexOf(shape))).toEqual([0, 0, 0, 3]);
    },
  );
});

it.each(['2l', '12 pcs', 'large'])(
  'The text "%s" in a price list’s weight column is not stored, and the row gets a remark',
  async (weight) => {
    const list = ['Name;Weight;Price', 'Sugar;5kg;9.00', 'Salt;;1.00', `Essence;${weight};4.00`];
    expect(await remarks(list, untaxed)).toEqual(['4 TAKEN UNUSED_NOTE']);
  },
);

it('The question about the decimal mark quotes the whole cell', async () => {
  const { questions } = await read(
    ['Name;Pack;Price', 'Cod;tray of 1.5 kg;12,00', 'Hake;tray of 1.250 kg;11,00'],
    untaxed,
  );
  expect(questions.find(({ code }) => code === 'DECIMAL_MARK')?.values).toEqual({
    text: '1.250',
    cell: 'tray of 1.250 kg',
  });
});
