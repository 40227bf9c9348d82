import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { Cafes, euros } from '../../support/scenes/cafes';
import { evidence } from '../../support/scenes/village';
import { signIn } from '../driver';
import { read, submit } from '../short-ways/sugar';

async function setUp() {
  const cafes = await Cafes.found(await SpawnedServer.here());
  afterTest(() => cafes.server.discard());
  const { by, members } = cafes.village;
  const [member, other] = await signIn(cafes.server, cafes.village, [members[5]!.by, members[4]!.by]);
  return { cafes, by, member, other, home: `${cafes.server.url}/village` };
}

describe('The reminder to collect goods', () => {
  it('ends for a member that has them, and for all once an officer has handed them out as planned', async () => {
    const { cafes, by, member, other, home } = await setUp();
    const purchaseId = await cafes.buy('Sugar', '01-12', '01-13');
    expect(await read(member, home)).toContain('Collect your order: Sugar');
    await submit(member, 'I have it');
    expect(await read(member, home)).not.toContain('Collect your order');
    expect(await read(other, home)).toContain('Collect your order: Sugar');

    const handOut = await by.coordinator.does('recordHandOut', { purchaseId, members: [] }, 'proposals { id }');
    expect(handOut['proposals']).toEqual([]);
    expect(await read(other, home)).not.toContain('Collect your order');
  });

  it('ends after 30 days, like the notice about past actions', async () => {
    const { cafes, member, home } = await setUp();
    await cafes.recordPastPurchase();
    await cafes.buy('Sugar', '01-12', '01-13');
    expect(await read(member, home)).toMatch(/Collect your order[^]*past action/);
    await cafes.moveTo('02-13');
    const [later] = await signIn(cafes.server, cafes.village, [cafes.village.members[5]!.by]);
    expect(await read(later, home)).not.toMatch(/Collect your order|past action/);
  });
});

test('A member says "Not this time" to a fair, and can be reminded again', async () => {
  const { cafes, member, other, home } = await setUp();
  const fair = `${home}/campaigns/${await cafes.openFair('Spring fair', '01-15', '01-25')}`;
  await read(member, fair);
  await submit(member, 'Not this time');
  expect(await read(member, home)).not.toContain('Spring fair');
  expect(await read(other, home)).toContain('Spring fair');
  expect(await read(member, fair)).toContain('Join, at most');
  await submit(member, 'Remind me again');
  expect(await read(member, home)).toContain('Spring fair');
});

test('The link to a purchase opens the quantity with which the member answered its suggestion', async () => {
  const { cafes, member, home } = await setUp();
  const purchaseId = await cafes.offer('Oat milk', '01-12', { suggestionId: await cafes.suggest('Oat milk') });
  await read(member, `${home}/purchases/${purchaseId}`);
  expect(await member.getByLabel('Quantity (kg)').inputValue()).toBe('50');
});

test.each([
  [880, 0],
  [810, 0],
  [800, 1],
])('A fair of the officers’ own cafés that spends %i of 900 needs %i further approvals', async (spent, count) => {
  const { cafes, by } = await setUp();
  const campaignId = await cafes.openFair('Spring fair', '01-15', '01-25');
  await cafes.join(campaignId, [0, 1, 5]);
  await cafes.moveTo('01-26');
  const costs = [{ line: 'Stand', amount: euros(spent), supplierId: cafes.village.supplierId, evidence }];
  const { proposals } = await by.treasurer.does('endCampaign', { campaignId, costs }, 'proposals { id }');
  expect(proposals).toHaveLength(count);
});

test('Two officers who open one suggestion at the same moment get one fair', async () => {
  const { cafes, by } = await setUp();
  const suggestionId = await cafes.suggest('Spring fair', 'FAIR');
  const days = { closesAt: '2026-01-15T08:00:00Z', heldAt: '2026-01-25T08:00:00Z' };
  const lines = [{ name: 'Stand', amount: euros(900) }];
  const fair = { suggestionId, title: 'Fair', place: 'Hall', minimumMembers: 3, lines, evidence, ...days };
  const openings = [fair, { ...fair, title: 'Market' }].map((input) => by.coordinator.does('openFair', input));
  const results = await Promise.allSettled(openings);
  expect(results.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  await caughtUp(cafes.server);
  expect((await by.treasurer.ask('{ campaigns(first: 5) { nodes { id } } }')).campaigns.nodes).toHaveLength(1);
});
