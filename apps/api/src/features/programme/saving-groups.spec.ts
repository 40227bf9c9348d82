import * as fc from 'fast-check';
import { groupBy } from '@jointly/kernel';
import { chooseShownSums, keepShownActions, listSavers, sumOfLargeGroup } from './saving-groups';

const savingsOf = (...members: string[]) => members.map((member) => ({ member, minor: 10 }));

test('A sum needs three members, of which neither the association nor a cancelled saving is one', () => {
  expect(sumOfLargeGroup(savingsOf('a', 'b', 'c', ''), [])).toBe(40);
  expect(sumOfLargeGroup(savingsOf('a', 'b', 'b', ''), [])).toBeNull();
  expect(sumOfLargeGroup([...savingsOf('a', 'b', 'c'), { member: 'c', minor: -10 }], [])).toBeNull();
  expect(sumOfLargeGroup(savingsOf('a', 'b', 'c'), ['a', 'b'])).toBeNull();
});

test('Only the smallest cluster is withheld to hide a lone member of another', () => {
  const clusters = { large: savingsOf(...'abcd'), small: savingsOf(...'efg'), lone: savingsOf('h') };
  expect([...chooseShownSums(new Map(Object.entries(clusters)), [])]).toEqual([['large', 40]]);
});

test('Neither a shown cluster nor the rest of the total is about one or two members', async () => {
  const memberLists = fc.dictionary(fc.constantFrom<string>('', 'x', 'y', 'z'), fc.subarray([...'abcde']));
  const property = fc.property(memberLists, (membersByCluster) => {
    const clusters = Object.entries(membersByCluster);
    const shown = chooseShownSums(new Map(clusters.map(([id, members]) => [id, savingsOf(...members)])), []);
    const rest = new Set(clusters.flatMap(([id, members]) => (shown.has(id) ? [] : members)));
    for (const id of shown.keys()) {
      expect(membersByCluster[id]?.length).toBeGreaterThan(2);
      expect([1, 2]).not.toContain(rest.size);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('The group’s figures reveal no one or two members, also beside the totals of clusters and actions', async () => {
  const members = ['a', 'b', 'c', 'd', 'e'];
  const anySaving = fc.record({
    actionId: fc.constantFrom('x1', 'x2', 'x3', 'y1', 'y2', 'z1'),
    member: fc.constantFrom('', ...members),
    minor: fc.integer({ min: -3, max: 9 }),
  });
  const anySavings = fc.array(anySaving, { maxLength: 40, size: 'max' });
  const property = fc.property(anySavings, fc.subarray(members, { maxLength: 2 }), (savings, own) => {
    const shown = keepShownActions(savings, ({ actionId }) => actionId.charAt(0), own);
    const shownClusters = chooseShownSums(
      groupBy(savings, ({ actionId }) => actionId.charAt(0)),
      own,
    );
    for (const { actionId: id } of shown) {
      const ofCluster = savings.filter(({ actionId }) => actionId[0] === id[0]);
      const parts = [
        ofCluster.filter(({ actionId }) => actionId === id),
        ofCluster.filter((saving) => shown.includes(saving)),
        ofCluster.filter((saving) => !shown.includes(saving)),
        shown,
        savings.filter((saving) => !shown.includes(saving)),
        savings.filter(
          (saving) => !shown.includes(saving) && !shownClusters.has(saving.actionId[0]!) && !shownClusters.has(id[0]!),
        ),
      ];
      for (const savers of parts.map(listSavers).filter(({ length }) => length > 0)) {
        expect(savers.filter(Boolean).length).toBeGreaterThan(2);
        expect(savers.filter((member) => member && !own.includes(member)).length).toBeGreaterThan(1);
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it('The agency can’t reach a lone member by subtracting one cluster’s sum and another’s joint action', () => {
  const actions = { x1: 'ab', x2: 'cd', y1: 'efg', z1: 'h' };
  const savings = Object.entries(actions).flatMap(([actionId, members]) =>
    members.split('').map((member) => ({ actionId, member, minor: 100 })),
  );
  expect(keepShownActions(savings, ({ actionId }) => actionId.charAt(0), [])).toEqual([]);
});
