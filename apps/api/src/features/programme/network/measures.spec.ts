import { range } from 'es-toolkit';
import { instant } from '@jointly/kernel';
import { measureNetwork } from './measures';

function measure(members: readonly string[], actions: readonly (readonly string[])[]) {
  const ties = actions.map((parties, index) => ({
    actionId: `${index}`,
    parties,
    isHire: false,
    recordedAt: instant(0),
  }));
  const network = measureNetwork(members, ties);
  const namesOf = (role: 'isHub' | 'isLinking') =>
    network.nodes.flatMap((node) => (node[role] ? node.enterpriseId : []));
  return { ...network, hubs: namesOf('isHub'), linking: namesOf('isLinking') };
}

/**
 * Who attended which of 14 events, from Davis, Gardner and Gardner, "Deep South" (1941). The degree centrality among the
 * women is from Daina Bouquin's notebook for DATA 620. The two-mode betweenness is from the tests of NetworkX.
 */
const women: [name: string, events: number[], degree: number, betweenness: number][] = [
  ['Evelyn', [1, 2, 3, 4, 5, 6, 8, 9], 1, 0.1],
  ['Laura', [1, 2, 3, 5, 6, 7, 8], 0.882, 0.05],
  ['Theresa', [2, 3, 4, 5, 6, 7, 8, 9], 1, 0.09],
  ['Brenda', [1, 3, 4, 5, 6, 7, 8], 0.882, 0.05],
  ['Charlotte', [3, 4, 5, 7], 0.647, 0.01],
  ['Frances', [3, 5, 6, 8], 0.882, 0.01],
  ['Eleanor', [5, 6, 7, 8], 0.882, 0.01],
  ['Pearl', [6, 8, 9], 0.941, 0.01],
  ['Ruth', [5, 7, 8, 9], 1, 0.02],
  ['Verne', [7, 8, 9, 12], 1, 0.02],
  ['Myra', [8, 9, 10, 12], 0.941, 0.02],
  ['Katherina', [8, 9, 10, 12, 13, 14], 0.941, 0.05],
  ['Sylvia', [7, 8, 9, 10, 12, 13, 14], 1, 0.07],
  ['Nora', [6, 7, 9, 10, 11, 12, 13, 14], 1, 0.11],
  ['Helen', [7, 8, 10, 11, 12], 1, 0.04],
  ['Dorothy', [8, 9], 0.941, 0],
  ['Olivia', [9, 11], 0.706, 0.01],
  ['Flora', [9, 11], 0.706, 0.01],
];

describe('The network of the Southern Women', () => {
  const guestsOf = (event: number) => women.flatMap(([name, events]) => (events.includes(event) ? name : []));
  const names = women.map(([name]) => name);
  const network = measure(names, range(1, 15).map(guestsOf));

  it.each(women)('gives %s her published measures', (name, events, degree, betweenness) => {
    const node = network.nodes[names.indexOf(name)];
    expect(node?.actions).toBe(events.length);
    expect(Number(node?.partners) / 17).toBeCloseTo(degree, 3);
    // We divide by the 465 pairs of other nodes. The source divides by 445, the most that a woman could reach.
    expect((Number(node?.betweenness) * 465) / 445).toBeCloseTo(betweenness, 2);
  });

  it('has 139 of 153 pairs, two groups and three hubs', () => {
    expect(network).toMatchObject({ density: '0.908497', groups: 2, hubs: ['Evelyn', 'Theresa', 'Nora'] });
  });
});

it.each([
  ['nobody acts with another', 'a b', { groups: 0, alone: 8, hubs: [], linking: [], ties: [] }],
  ['all do the same', 'abcdefgh abcdefgh abcdefgh', { groups: 1, alone: 0, hubs: [], linking: [] }],
  ['two groups are apart', 'abc def', { groups: 2, alone: 2, linked: 3, linking: [] }],
  ['one member is in both groups', 'abcd defg', { groups: 2, alone: 1, hubs: ['d'], linking: ['d'] }],
  ['a member of each group meet', 'abcd efgh de', { groups: 2, linking: ['d', 'e'] }],
  ['both groups meet', 'abcd abcd abcd efgh efgh efgh abcdefgh', { groups: 2, linking: [] }],
  ['one member acts with each other', 'ab ac ad ae af ag', { groups: 1, hubs: ['a'] }],
])('Groups, hubs and linking members are found where %s', (_title, actions, expected) => {
  const parties = actions.split(' ').map((letters) => letters.split(''));
  expect(measure('abcdefgh'.split(''), parties)).toMatchObject(expected);
});

it('A very large network has exact counts and its groups, but no betweenness', () => {
  const members = range(600).map(String);
  const rounds = range(60).map((round) => members.filter((_, place) => place % 3 === round % 3));
  const { groups, nodes } = measure(members, rounds);
  expect([groups, nodes[0]]).toMatchObject([3, { actions: 20, partners: 199, betweenness: null }]);
});

/** Groups in a row, each of which shares one member with the next, and acts several times. */
function measureChain(groups: number, times: number, size: number) {
  const listMembers = (group: number) => range(size).map((index) => String(group * (size - 1) + index));
  const actions = range(groups).flatMap((group) => range(times).map(() => listMembers(group)));
  return measure([...new Set(actions.flat())], actions);
}

// The figures are from `betweenness_centrality` of NetworkX 3.6.1. The third chain has 128 edges, whose ends overflow a byte.
it.each([
  [8, 16, 3, ['0.003885', '0.22805', '0.511267']],
  [9, 17, 3, ['0.003119', '0.204931', '0.50297']],
  [4, 8, 4, ['0.0074', '0.39852', '0.526427']],
  [100, 3, 2, ['0.000019', '0.019887', '0.501291']],
])('A chain of %s groups that each act %s times has the right betweenness', (groups, times, size, expected) => {
  const { nodes } = measureChain(groups, times, size);
  const firstMembers = [0, 1, Math.floor(groups / 2)].map((group) => nodes[group * (size - 1)]);
  expect(firstMembers.map((member) => member?.betweenness)).toEqual(expected);
});

it('Two groups are told apart in a network of exactly 128 edges', () => {
  const smallGroup = range(7).map(String);
  const largeGroup = range(7, 17).map(String);
  const actions = [smallGroup, ...range(11).map(() => largeGroup), ['0', ...largeGroup]];
  expect(measure([...smallGroup, ...largeGroup], actions)).toMatchObject({ groups: 2, linking: ['0'] });
});
