import 'reflect-metadata';
import type { PageArgs } from '../fields/general.args';
import { pageToConnection, pageRequest } from './paging';
import { matchesSearch, matchingPage } from './search';

const register = Array.from({ length: 2_500 }, (_, index) => ({ name: `Presser ${index + 1}`, since: index + 1 }));

it('A search reads at most 1,000 names for one page, and the next page continues from there', async () => {
  let read = 0;
  const list = (asked: PageArgs) => {
    const { first, after = 0 } = pageRequest(asked);
    const entries = register.slice(after, after + first);
    read += entries.length;
    return Promise.resolve(pageToConnection({ entries, hasNextPage: after + first < register.length }));
  };
  const search = (after: string | null) =>
    matchingPage(list, { first: 5, after }, ({ name }) => matchesSearch('PRESSER 2222', name));
  const begun = await search(null);
  expect([begun.nodes, begun.pageInfo.hasNextPage, read]).toEqual([[], true, 1_000]);
  const goneOn = await search((await search(begun.pageInfo.endCursor)).pageInfo.endCursor);
  expect([goneOn.nodes, goneOn.pageInfo.hasNextPage]).toEqual([[register[2_221]], false]);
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
