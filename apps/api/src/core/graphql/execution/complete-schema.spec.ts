import { buildSchema, graphql } from 'graphql';
import { completeSchema } from './complete-schema';

const plain = buildSchema(`
  input Like { price: Int }
  type Terms { price: Int }
  type Notice { reportedAt: String }
  type Share { person: String units: Int }
  type Line { text: String }
  type Thing { id: ID! terms(draft: Boolean, like: Like): Terms proposed: Terms notice: Notice shares: [Share!]! lines: [Line!] }
  type Me { name: String }
  type Query { things: [Thing!] latest: [Thing!] me: Me }`);
plain.getQueryType()!.getFields()['latest']!.extensions = { pageSize: 2 };
const schema = completeSchema(plain);

const thing = (id: string, changes = {}) => ({
  ...{ id, terms: { price: 1 }, proposed: { price: 1 }, notice: { reportedAt: 'Monday' }, lines: null },
  ...{ shares: [{ person: 'Ama' }, { person: 'Ben' }, { person: null }, { person: null }], ...changes },
});

async function ask(source: string, things: readonly object[], subject = 'ama') {
  const rootValue = { things, latest: things, me: {} };
  return graphql({ schema, source, rootValue, contextValue: { holder: { subject } } });
}

async function idsIn(...asked: Parameters<typeof ask>): Promise<string[]> {
  const { data, errors } = await ask(...asked);
  expect(errors).toBeUndefined();
  return [...JSON.stringify(data).matchAll(/"id":"(\w+)"/g)].map(([, id]) => id!);
}

describe('A GraphQL list field with the arguments first and skip', () => {
  const things = ['a', 'b', 'c'].map((id) => thing(id));

  it.each([
    ['things', 'abc'],
    ['things(first: null, skip: null)', 'abc'],
    ['things(first: 2)', 'ab'],
    ['things(first: 2, skip: 2)', 'c'],
    ['things(skip: 9)', ''],
    ['latest', 'ab'],
    ['latest(first: null)', 'ab'],
    ['latest(skip: 2)', 'c'],
  ])('answers the query %s with the items "%s"', async (field, ids) => {
    expect((await idsIn(`{ ${field} { id lines(first: 1) { text } } }`, things)).join('')).toBe(ids);
  });

  it.each([
    ['things(first: 0)', 'first must be 1 or more.'],
    ['latest(first: 3)', 'first must be 1 to 2.'],
    ['things(skip: -1)', 'skip must be 0 or more.'],
  ])('refuses the out-of-range argument in %s', async (field, message) => {
    expect((await ask(`{ ${field} { id } }`, things)).errors).toMatchObject([{ message }]);
  });
});

describe('The generated id of an object nested in an entity', () => {
  it('is returned without computing the object’s other fields', async () => {
    const price = jest.fn(() => 7);
    const things = [thing('a', { terms: Object.defineProperty({}, 'price', { get: price, enumerable: true }) })];
    await idsIn('{ things { terms { id } } }', things);
    expect(price).not.toHaveBeenCalled();
    expect((await ask('{ things { terms { price } } }', things)).data).toEqual({ things: [{ terms: { price: 7 } }] });
  });

  it('is different for each nested object of each entity, even if the query does not select their keys', async () => {
    const parts =
      'terms { id } draft: terms(draft: true, like: { price: 1 }) { id } proposed { id } notice { id } shares { id }';
    expect(new Set(await idsIn(`{ things { ${parts} } }`, [thing('a'), thing('b')])).size).toBe(16);
  });

  it('stays the same when the object changes, moves in its list or is on another page', async () => {
    const [terms, , ben] = await idsIn('{ things { terms { id } shares { id } } }', [thing('a')]);
    const changed = thing('a', { terms: { price: 2 }, shares: [{ person: 'Ben', units: 5 }] });
    expect(await idsIn('{ things { terms(draft: null) { id } shares { id } } }', [changed])).toEqual([terms, ben]);
    expect(await idsIn('{ things { shares(first: 1, skip: 1) { id } } }', [thing('a')])).toEqual([ben]);
  });

  it('differs between objects that differ only in their report time or in who is signed in', async () => {
    const query = '{ me { id } things { notice { id } } }';
    const later = await idsIn(query, [thing('a', { notice: { reportedAt: 'Friday' } })], 'ben');
    expect(new Set([...(await idsIn(query, [thing('a')])), ...later]).size).toBe(4);
  });
});
