import { differences } from '../release';
import { alignLists } from './growing-lists';

const bank = { account: 'BANK', balance: '10', id: 'a' };
const cash = { account: 'CASH', balance: '5' };
const released = { rows: [{ ...bank, id: { '~': 'string' } }, cash] };

const compare = (...rows: object[]) => differences('0.6.0', 'book', released, alignLists(released, { rows }));

describe('A released list that may grow', () => {
  it('can have new entries, new fields and another order', () => {
    expect(compare({ account: 'LOANS' }, { ...cash, isHidden: false }, bank)).toEqual([]);
  });

  it('differs if an entry is gone', () => {
    expect(compare(bank)).toEqual(['book.rows[1] is undefined']);
  });

  it('differs if a value has changed', () => {
    expect(compare({ ...cash, balance: '6' }, bank)).toEqual(['book.rows[1].balance was "5" and is "6"']);
  });

  it('differs if a value has lost its promised type', () => {
    expect(compare({ ...bank, id: null }, cash)).toEqual(['book.rows[0].id is null']);
  });
});
