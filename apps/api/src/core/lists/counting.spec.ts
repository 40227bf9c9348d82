import { range, sum } from 'es-toolkit';
import type { PageArgs } from '../fields/general.args';
import type { RequestContext } from '../graphql/context';
import type { Connection } from '../graphql/types/connection';
import { countEntries } from './counting';

const listOf = (length: number) => async (page: PageArgs) => {
  const start = Number(page.after ?? 0);
  const end = Math.min(length, start + page.first);
  const pageInfo = { hasNextPage: end < length, endCursor: String(end) };
  return { edges: range(start, end), pageInfo } as unknown as Connection<unknown>;
};

function startRequest(more: object = {}) {
  const charges: number[] = [];
  const context = { spend: (work: number) => charges.push(work), ...more } as unknown as RequestContext;
  return { count: (length: number, cost = 100) => countEntries(listOf(length), cost, context), charges };
}

describe('Counting a list', () => {
  it.each([
    ['most lists', 5_000, 100, {}],
    ['a list that costs as much as proposals', 1_000, 1_000, {}],
    ['a subscription', 1_000, 100, { live: true }],
  ])('gives up in %s above %i entries', async (_list, most, cost, context) => {
    expect(await startRequest(context).count(most, cost)).toBe(most);
    expect(await startRequest(context).count(most + 1, cost)).toBeNull();
  });

  it('has one limit for all lists of a request', async () => {
    const { count } = startRequest();
    expect(await Promise.all([count(3_000), count(1_000), count(1_001), count(1)])).toEqual([3_000, 1_000, null, null]);
  });

  it('is charged by its entries, except in a subscription', async () => {
    const requests = [startRequest(), startRequest({ live: true })];
    for (const { count } of requests) await count(600);
    expect(requests.map(({ charges }) => sum(charges))).toEqual([1_200, 0]);
  });
});
