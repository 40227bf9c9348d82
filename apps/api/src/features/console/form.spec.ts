import { buildSchema, type GraphQLInputObjectType } from 'graphql';
import { readForm } from './form';

const schema = buildSchema(`
  scalar Decimal
  scalar DateTime
  input Part { value: Decimal! unit: String! }
  input UnitPriceInput { amount: Decimal! currency: String! }
  input OfferChargeInput { kind: String! amount: UnitPriceInput! }
  input Order { charges: [OfferChargeInput!] parts: [Part!]! price: UnitPriceInput members: Int dueAt: DateTime title: String }
  type Query { it: Int }
`);

const read = async (fields: Readonly<Record<string, string>>) => {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  return readForm(schema.getType('Order') as GraphQLInputObjectType, form, {
    decimal: (text, asked, within) =>
      text === '?' ? { code: 'UNCLEAR', message: '', values: [] } : `${text} ${JSON.stringify(asked)} in ${within}`,
    moment: (day, edge) => (day === '?' ? { code: 'NO_DAY', message: '', values: [] } : `${edge} of ${day}`),
    isBlank: (row, type) => type === 'OfferChargeInput' && JSON.stringify(row).includes('"amount":"0 '),
    keep: () => Promise.reject(new Error('No paper is sent here.')),
  });
};

describe('Reading a posted form into a mutation’s input', () => {
  it('parses each figure with the unit or currency of its neighbouring field', async () => {
    const { input, unclear } = await read({
      'parts.0.value': '1,250',
      'parts.0.unit': 'kg',
      'price.amount': '3',
      'price.currency': 'ETB',
      'dueAt.end': '2027-01-18',
      title: '1.250',
    });
    expect(unclear).toEqual([]);
    expect(input).toMatchObject({
      parts: [{ value: '1,250 {"unit":"kg"} in Part', unit: 'kg' }],
      price: { amount: '3 {"currency":"ETB"} in UnitPriceInput' },
      dueAt: 'end of 2027-01-18',
      title: '1.250',
    });
  });

  it('omits empty fields so that defaults apply, but sends an empty list where one is required', async () => {
    const { input } = await read({ title: 'Seed', members: '' });
    expect(input).toEqual({ title: 'Seed', parts: [] });
  });

  it('omits rows that have only preset or zero values', async () => {
    const form = { 'charges.0.kind': 'FREIGHT', 'charges.1.kind': 'OTHER', 'charges.1.amount.amount': '5' };
    const { input } = await read({ ...form, 'charges.0.amount.amount': '0' });
    expect(input).toMatchObject({ charges: [{ kind: 'OTHER' }] });
  });

  it('finds the field of an error when empty rows come before it', async () => {
    const { input, unclear, findField } = await read({
      'parts.0.value': '',
      'parts.1.value': '?',
      'parts.1.unit': 'kg',
      'parts.3.value': '5',
      'parts.3.unit': 'kg',
    });
    expect(input).toMatchObject({ parts: [{ value: '5 {"unit":"kg"} in Part' }] });
    expect([unclear[0]!.path, findField('parts.0.value'), findField('title')]).toEqual([
      'parts.1.value',
      'parts.3.value',
      'title',
    ]);
  });

  it('reports every figure or date that can’t be parsed, with its path', async () => {
    const { unclear } = await read({ 'parts.0.value': '?', 'parts.0.unit': 'kg', members: '?', 'dueAt.start': '?' });
    expect(unclear.map(({ code, path }) => `${code} ${path}`)).toEqual([
      'UNCLEAR parts.0.value',
      'UNCLEAR members',
      'NO_DAY dueAt',
    ]);
  });
});
