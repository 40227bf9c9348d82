import 'reflect-metadata';
import type { PageArgs } from '../fields/general.args';
import { pageToConnection, pageRequest } from './paging';
import { matchesSearch, matchingPage } from './search';

const register = Array.from({ length: 2_500 }, (_, index) => ({ name: `Presser ${index + 1}`, since: index + 1 }));

it('A page is short only at the end of the list, however far its matches are', async () => {
  let read = 0;
  const list = (asked: PageArgs) => {
    const { first, after = 0 } = pageRequest(asked);
    const entries = register.slice(after, after + first);
    read += entries.length;
    return Promise.resolve(pageToConnection({ entries, hasNextPage: after + first < register.length }));
  };
  const search = (after: string | null) =>
    matchingPage(list, { first: 6, after }, ({ name }) => matchesSearch('PRESSER 222', name));
  const begun = await search(null);
  const numbers = [222, 2_220, 2_221, 2_222, 2_223, 2_224];
  expect([begun.nodes.map(({ since }) => since), begun.pageInfo.hasNextPage, read]).toEqual([numbers, true, 2_300]);
  const goneOn = await search(begun.pageInfo.endCursor);
  expect([goneOn.nodes, goneOn.pageInfo.hasNextPage]).toEqual([register.slice(2_224, 2_229), false]);
});

it.each([
  ['firat', 'Fırat Çelik'],
  ['ndiaye', 'N’Diaye et Fils'],
  ['al hassan', 'Al-Hassan'],
  ['lodz', 'Łódź'],
  ['sorensen', 'Sørensen'],
  ['strasse', 'Bäckerei Straße'],
  ['dorde', 'Đorđe'],
  ['aero', 'Ærø'],
  ['ISIL', 'Işıl Örgü'],
  ['ሀይሉ', 'ኃይሉ'],
  ['ጸሐይ', 'ፀሀይ ዘይት'],
  ['አለም', 'ዓለም'],
])('A search for %s finds %s', (search, name) => {
  expect(matchesSearch(search, name)).toBe(true);
  expect(matchesSearch(search, 'Presser')).toBe(false);
});
