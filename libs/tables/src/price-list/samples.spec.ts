import { read, untaxed } from './reading.fixture';

const countShapes = async (...list: Parameters<typeof read>) =>
  new Set((await read(...list)).rows.map(({ shape }) => shape)).size;

describe('A row has a sample of its own', () => {
  it('if another answer says what its price is for', async () => {
    const list = ['Name;Unit;Pack;Price', 'Foil;case;6 rolls;12.00', 'Film;roll;6 rolls;3.00'];
    expect(await countShapes(list, untaxed)).toBe(2);
  });

  it('if one of its figures can be read in two ways', async () => {
    const list = ['Name;Unit;Price', 'Cod;1.5 kg;12,00', 'Hake;1.250 kg;11,00'];
    expect(await countShapes(list, { ...untaxed, answers: { DECIMAL_MARK: 'COMMA' } })).toBe(2);
  });
});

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
