import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, kg, opening, type Village } from '../../support/scenes/village';
import { choose, paper, signIn, type Page } from '../driver';
import { fill } from '../records/record-form';
import { fillInSugar, foundWithTwoOfficers, read, submit } from '../short-ways/sugar';
import { fillInFair } from '../short-ways/fair';

let server: SpawnedServer;
let villageCount = 0;
let village: Village;
let home: string;
let coordinator: Page;
let member: Page;

beforeAll(async () => void (server = await SpawnedServer.here()));
afterAll(() => server.discard());
beforeEach(async () => {
  village = await foundWithTwoOfficers(server, `village${++villageCount}`, true);
  home = `${server.url}/${village.association}`;
  await village.by.coordinator.doesApproved('changeRules', { membersMayStart: true });
  [coordinator, member] = await signIn(server, village, [village.by.coordinator, village.members[3]!.by]);
});

/** The author needs 50 kg, and `member` 30. */
async function suggest(kind: string, text: string, author = village.members[2]!): Promise<string> {
  const question = { enterpriseId: author.enterpriseId, kind, text, quantity: kg(50) };
  const { suggestionId } = await author.by.does('suggestJointAction', question, 'suggestionId');
  const { by, enterpriseId } = village.members[3]!;
  await by.does('answerSuggestion', { suggestionId, enterpriseId, quantity: '30' });
  return suggestionId;
}

async function openThis(): Promise<void> {
  await read(coordinator, home);
  await coordinator.getByRole('link', { name: 'Open this' }).click();
}

const closesAt = '2026-01-20T00:00:00Z';
const readActionId = () => /(purchase|sale|asset|campaign)_\w+/.exec(coordinator.url())![0];

async function buy(suggestionId: string | undefined, unit: string, terms = {}): Promise<string> {
  const { by, supplierId } = village;
  const goods = { item: { name: 'Sugar', unit, unitDecimals: 0 }, tiers: [{ from: '0', unitPrice: birr(8) }] };
  const bounds = { minimumQuantity: { value: '50', unit }, maximumQuantity: { value: '500', unit } };
  const input = { suggestionId, supplierId, evidence, commitmentsCloseAt: closesAt, ...goods, ...bounds, ...terms };
  const opened = await by.coordinator.does('buyAtKnownPrice', input, `purchaseId ${proposals}`);
  await by.treasurer.does('decide', verdict(opened));
  await caughtUp(server);
  return opened['purchaseId'];
}

test('The answers outlast cancelled purchases, and are offered only where they fit', async () => {
  const { by, members } = village;
  await by.coordinator.doesApproved('changeRules', { purchaseFee: '0.05', salesTax: '0.15' });
  const suggestionId = await suggest('PURCHASE', 'Sugar');
  for (const [unit, terms] of [
    ['sack', {}],
    ['kg', { packSize: '25' }],
  ] as const) {
    const purchaseId = await buy(suggestionId, unit, terms);
    expect(await by.coordinator.isRefused('openBulkPurchase', { ...opening(village), suggestionId })).toBe(
      'ALREADY_DECIDED',
    );
    expect(await read(member, home)).toContain('How much do you need?');
    await fill(member, { Quantity: '25' });
    await member.getByRole('button', { name: 'Show price' }).click();
    expect(await member.getByRole('main').innerText()).toContain('Order 25');
    await by.coordinator.doesApproved('cancelBulkPurchase', { purchaseId, reason: 'A wrong figure.' });
    expect(await read(member, home)).toContain('The answers are kept');
    await read(coordinator, home);
    await coordinator.locator(`a[href$="${suggestionId}"]`).click();
    expect(await coordinator.getByRole('main').innerText()).toMatch(/did not go ahead[^]*Open this/);
  }

  // 30 × 8.00, with 5% of fee and 15% of tax, is 289.80.
  const purchaseId = await buy(suggestionId, 'KG', { taxRate: '0.15' });
  expect(await read(member, `${home}/purchases/${purchaseId}?quantity=30`)).toMatch(/at most\D*290\b/i);
  expect(await read(member, home)).toMatch(/Order 30\sKG, at most \D*290\.00/);
  expect(await read(coordinator, `${home}/purchases/${purchaseId}/repeat`)).not.toContain('suggestion');
  const query = '{ openedSuggestions { command quantity { value } maximumTotal { amount } } }';
  expect((await members[3]!.by.ask(query)).openedSuggestions).toEqual([
    { command: 'makeCommitment', quantity: { value: '30' }, maximumTotal: { amount: '290.00' } },
  ]);
  expect((await members[4]!.by.ask(query)).openedSuggestions).toEqual([]);
  await members[3]!.by.does('declineInvitation', {
    purchaseId,
    enterpriseId: members[3]!.enterpriseId,
    reason: 'COST',
  });
  expect(await read(member, home)).not.toContain('Sugar');
});

test('Home shows the deal, passes the quantity on, and then shows the order', async () => {
  await suggest('PURCHASE', 'Sugar');
  expect(await read(coordinator, home)).toMatch(/Members’ suggestions[^]*Your tasks/);
  await openThis();
  await fillInSugar(coordinator);
  await submit(coordinator, 'Send for approval');
  const [treasurer] = await signIn(server, village, [village.by.treasurer]);
  await read(treasurer, coordinator.url());
  await submit(treasurer, 'Approve');
  expect(await read(member, home)).toMatch(/Sugar from \w[^]*Shop price\D*10\.00/);
  await member.getByText('What you agree to').click();
  expect(await member.getByRole('main').innerText()).toContain('if all members together order at least 100');
  await member.getByRole('link', { name: 'Change the quantity' }).click();
  await submit(member, 'Order 30');
  expect(await read(member, home)).toMatch(/Sugar\s+You ordered 30\skg/);
});

test('One tap never orders above the ceiling that it showed, and says if the price has risen', async () => {
  const purchaseId = await buy(await suggest('PURCHASE', 'Sugar'), 'kg');
  const readOrder = async () => {
    const query = `{ bulkPurchase(id: "${purchaseId}") { part { commitment { maximumLandedUnitPrice { amount } } } } }`;
    return (await village.members[3]!.by.ask(query)).bulkPurchase.part.commitment;
  };
  expect(await read(member, home)).toMatch(/at most \D*240\.00/);
  await buy(undefined, 'kg', { purchaseId, tiers: [{ from: '0', unitPrice: birr(9) }] });
  await submit(member, 'Order 30');
  expect(await readOrder()).toEqual({ maximumLandedUnitPrice: { amount: '8' } });
  expect(await member.getByRole('main').innerText()).toMatch(/so your order does not count unless the price falls/);
  expect(await read(member, home)).not.toMatch(/Order 30|You ordered/);
});

test('A member renews its request on the purchase’s page, which keeps its highest price', async () => {
  const { by, members } = village;
  const { enterpriseId } = members[3]!;
  const input = { ...opening(village), suggestionId: await suggest('PURCHASE', 'Seed') };
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', input, 'purchaseId');
  await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
  const version = { purchaseId, termsVersion: 1 };
  await members[3]!.by.does('registerDemand', {
    ...version,
    enterpriseId,
    quantity: kg(30),
    maximumUnitPrice: birr(7),
  });
  await by.coordinator.does('changeTerms', { ...version, terms: { ...input.terms, deliveryTolerance: '0.1' } });
  const shown = await read(member, home);
  expect(shown).toContain(input.title);
  expect(shown).not.toContain('Request 30');
});

test('Suggestions add two buttons to Home at most', async () => {
  const countButtons = async (page: Page) => {
    await read(page, home);
    return page.locator('main button, main .btn').count();
  };
  const countAll = async () => [await countButtons(member), await countButtons(coordinator)];
  const limits = (await countAll()).map((count) => count + 2);
  for (const { by, enterpriseId } of village.members.slice(4))
    for (const text of ['a mill', 'a press', 'a van'])
      await by.does('suggestJointAction', { enterpriseId, kind: 'MACHINE', text });
  for (const text of ['Sugar', 'Salt', 'Oil']) {
    await buy(await suggest('PURCHASE', text), 'kg');
    for (const [index, count] of (await countAll()).entries()) expect(count).toBeLessThanOrEqual(limits[index]!);
  }
});

test('A form keeps its suggestion on the other way and after a refusal', async () => {
  await suggest('PURCHASE', 'Sugar');
  await openThis();
  await coordinator.getByRole('link', { name: /offers/ }).click();
  for (const [name, value] of Object.entries({
    'minimumQuantity.value': '0',
    minimumMembers: '2',
    'taxRate.percent': '0',
  }))
    await coordinator.locator(`[name="terms.${name}"]`).fill(value);
  await coordinator.locator('main form button').click();
  expect(await coordinator.locator('#why').count()).toBe(1);
  await coordinator.locator('[name="terms.minimumQuantity.value"]').fill('50');
  await coordinator.locator('main form button').click();
  const enterpriseIds = [village.members[3]!.enterpriseId];
  await village.by.coordinator.does('inviteEnterprises', { purchaseId: readActionId(), enterpriseIds });
  await read(member, home);
  await submit(member, 'Request 30');
  expect(await read(member, home)).toContain('You requested 30');
});

test('One tap promises goods at the buyer’s price, and the target reveals no answers', async () => {
  const { by } = village;
  await by.coordinator.does('registerSupplier', { name: 'Exporter', isBuyer: true });
  const suggestionId = await suggest('SALE', 'Cocoa');
  const refuse = (id: string) =>
    by.coordinator.isRefused('openBulkPurchase', { ...opening(village), suggestionId: id });
  expect([await refuse(suggestionId), await refuse('suggestion_0')]).toEqual(['INVALID_INPUT', 'NOT_FOUND']);
  await openThis();
  expect(await coordinator.getByRole('main').innerText()).toContain('leave out personal details');
  expect(await coordinator.getByLabel('Target').inputValue()).toBe('');
  await fill(coordinator, { Target: '100', 'Buyer pays': '10', 'Traders pay': '8' });
  await fill(coordinator, { 'Last day for promises': '2026-01-10', 'Last day for deliveries': '2026-01-20' });
  await coordinator.getByLabel('Document with the buyer’s').setInputFiles(paper);
  await submit(coordinator, 'Create sale');
  await read(member, home);
  await member.getByRole('link', { name: 'change the figure' }).click();
  expect(await member.getByLabel('Quantity').inputValue()).toBe('30');
  await read(member, home);
  await submit(member, 'Promise 30');
  expect(await read(member, home)).toMatch(/Cocoa\s+You promised 30/);
  await read(member, coordinator.url());
  expect(Number(await member.getByLabel('Lowest price').inputValue())).toBe(10);
});

test('A fair offers an equal share, and a machine asks for the amount', async () => {
  const { by } = village;
  for (const [kind, text] of [
    ['FAIR', 'Spring fair'],
    ['MACHINE', 'Mill'],
  ] as const) {
    await suggest(kind, text);
    await openThis();
    if (kind === 'FAIR') await coordinator.getByRole('link', { name: 'Other campaign' }).click();
    await coordinator.locator('main form button').click();
    const actionId = readActionId();
    expect(await read(member, home)).toContain('preparing the terms');
    const budget = { campaignId: actionId, lines: [{ name: 'Stand', amount: birr(900) }], assetIds: [], evidence };
    if (kind === 'FAIR') await by.coordinator.doesApproved('proposeCampaignBudget', budget);
    await by.coordinator.does('openFunding', { actionId, target: birr(900), closesAt });
  }
  // Home has one such card at a time.
  await read(member, home);
  await fill(member, { Amount: '200' });
  await submit(member, 'Pledge for');
  expect(await read(member, home)).toMatch(/Join, at most \D*450\.00/);
  await submit(member, 'Join, at most');
  expect(await read(member, home)).toMatch(/Mill\s+You pledged \D*200\.00/);

  const [author] = await signIn(server, village, [village.members[2]!.by]);
  await read(author, home);
  await choose(author, 'Not this time');
  await submit(author, 'Not this time');
  expect(await read(author, home)).not.toContain('Pledge for Presser');
});

test('A fair that is opened the short way offers its own price, however many answered', async () => {
  await suggest('FAIR', 'Harvest market');
  await openThis();
  await fillInFair(coordinator);
  await submit(coordinator, 'Send for approval');
  const [approver] = await signIn(server, village, [village.by.treasurer]);
  await read(approver, coordinator.url());
  await submit(approver, 'Approve');
  expect(await read(member, home)).toMatch(/Harvest market, Town hall[^]*Join, at most \D*225\.00/);
  await submit(member, 'Join, at most');
});

test('Progress counts the splits and suggestions of authors without a role', async () => {
  const { by, members, clusterId } = village;
  const buyers = members.slice(3, 5);
  const rows = buyers.map(({ enterpriseId }) => ({ enterpriseId }));
  for (const author of [members[2]!, { ...members[0]!, by: by.coordinator }]) {
    const purchaseId = await buy(await suggest('PURCHASE', 'Sugar', author), 'kg');
    const ownHome = `${home}?for=${members[0]!.enterpriseId}`;
    expect((await read(coordinator, ownHome)).includes('Order 50')).toBe(author.by === by.coordinator);
    const expense = {
      enterpriseId: author.enterpriseId,
      title: 'Boxes',
      paid: birr(20),
      rows,
      happenedAt: '2026-01-02T09:00:00Z',
    };
    const split = await author.by.does('splitExpense', expense, `recordId ${proposals}`);
    await by.treasurer.does('decide', verdict(split));
    const order = { purchaseId, termsVersion: 1, quantity: kg(30), maximumLandedUnitPrice: birr(8) };
    for (const { by: buyer, enterpriseId } of buyers) {
      await buyer.does('makeCommitment', { ...order, enterpriseId });
      await buyer.does('confirmRecordedAction', { recordId: split['recordId'], enterpriseId });
    }
    await by.coordinator.does('confirmPurchase', { purchaseId });
    const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(60) }, 'deliveryId');
    const invoice = {
      number: purchaseId,
      lines: [{ kind: 'GOODS', amount: birr(480) }],
      evidence: { ...evidence, sha256: purchaseId.slice(-32).repeat(2) },
    };
    await by.treasurer.does('inspectDelivery', { deliveryId, accepted: kg(60), rejected: kg(0), invoice });
  }
  expect(await read(coordinator, `${home}/clusters/${clusterId}/cycle`)).toMatch(/started by members\s+2 of 4/);
});
