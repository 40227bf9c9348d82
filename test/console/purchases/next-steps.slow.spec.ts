import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { demanded } from '../../support/scenes/tender';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';
import { menuEntries, paper, send, signIn, type Page } from '../driver';
import { chooseInRow, correct, rowNamed } from './correcting';

let server: SpawnedServer;
beforeAll(async () => {
  server = await SpawnedServer.here();
}, 120_000);
afterAll(() => server?.discard());

const textOf = (page: Page) => page.getByRole('main').innerText();
const textAt = (page: Page, url: string) => page.goto(url).then(() => textOf(page));
const follow = (page: Page, url: string, name: string) =>
  page.goto(url).then(() => page.getByRole('link', { name }).click());

/** Resolves to the id of a round in which one member has ordered ten pieces of salt. */
async function ordered(village: Village): Promise<string> {
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  for (const { by, enterpriseId } of village.members.slice(0, 1))
    await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '10' }] });
  for (const mutation of ['changeRoundDeadline', 'placeRoundOrder'])
    await village.by.coordinator.does(mutation, { roundId });
  return roundId;
}

test('A treasurer who recorded a round’s delivery can bill members only after the supplier’s invoice is entered and approved', async () => {
  const village = await found(server, 'mill', 2, ['coordinator', 'treasurer', 'approver']);
  const { by } = village;
  const roundId = await ordered(village);
  await by.treasurer.does('recordRoundReceipt', { roundId, lines: [] });
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const url = `${server.url}/mill/rounds/${roundId}`;
  const billing = `${url}/billing`;

  await step('is not offered to bill before the invoice', async () => {
    expect(await textAt(treasurer, url)).not.toMatch(/Bill at the agreed prices|Record and bill/);
    expect(await textAt(treasurer, billing)).not.toMatch(/bill them now|Bill 80/);
    expect(await textAt(coordinator, billing)).toContain('Record the supplier’s invoice: waiting for ');
    await follow(treasurer, billing, 'Record the supplier’s invoice');
    expect(await treasurer.getByLabel('Price: Salt').count()).toBe(1);
  });

  await step('corrects a price in the filled-in invoice', async () => {
    await treasurer.goto(url);
    await chooseInRow(treasurer, 'Salt', 'Correct price');
    expect(Number(await treasurer.getByLabel('Price: Salt').inputValue())).toBe(5);
    await send(treasurer, 'Record invoice', { 'Price: Salt': '4', 'Invoice number': 'A-1', 'Total with tax': '70' });
  });

  await step('bills once the coordinator has approved the invoice', async () => {
    await follow(coordinator, billing, 'See what waits for approval');
    await send(coordinator, 'Approve 70.00 ETB');
    await treasurer.goto(billing);
    await send(treasurer, 'Bill 70.00 ETB');
  });
});

test('A treasurer who did not record a round’s delivery can bill members at the agreed prices before the invoice arrives', async () => {
  const village = await found(server, 'press', 2, ['coordinator', 'treasurer', 'approver']);
  const roundId = await ordered(village);
  await village.by.coordinator.does('recordRoundReceipt', { roundId, lines: [] });
  const [treasurer] = await signIn(server, village, [village.by.treasurer]);
  await follow(treasurer, `${server.url}/press/rounds/${roundId}`, 'No invoice yet? Bill at the agreed prices');
  await send(treasurer, 'Bill 80.00 ETB');
});

test('A coordinator reopens a purchase’s closed requests to correct a member’s quantity', async () => {
  const village = await found(server, 'village', 3);
  const { by, members, supplierId } = village;
  const purchaseId = await demanded(village);
  const url = `${server.url}/village/purchases/${purchaseId}`;
  const tiers = [{ from: '0', unitPrice: birr(60) }];
  const offer = { purchaseId, supplierId, tiers, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence };
  const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
  const [coordinator] = await signIn(server, village, [by.coordinator]);
  const request = async (wrong: string, right: string): Promise<void> => {
    await coordinator.goto(url);
    await chooseInRow(coordinator, 'Presser 2');
    await send(coordinator, 'Open requests again');
    expect(await coordinator.getByLabel('Quantity').first().inputValue()).toBe(wrong);
    await coordinator.getByLabel('Photo of what the member signed').setInputFiles(paper);
    expect(await correct(coordinator, { Quantity: right }, 'Save and close requests')).toContain('50 kg less');
  };
  const asked = '{ phase demanded { quantity { value } } }';
  const load = async () => (await by.coordinator.ask(`{ bulkPurchase(id: "${purchaseId}") ${asked} }`)).bulkPurchase;

  await step('opens them again, and closes them with the right quantity', async () => {
    await request('300', '250');
    expect(await load()).toEqual({ phase: 'TENDERING', demanded: { quantity: { value: '550' } } });
  });

  await step('does so after their last day too, and keeps the member’s other wishes', async () => {
    await coordinator.goto(url);
    await chooseInRow(coordinator, 'Presser 2');
    await send(coordinator, 'Open requests again');
    const wishes = { quantity: kg(250), flexibleMaximum: kg(400), maximumUnitPrice: birr(65), termsVersion: 1 };
    await members[2]?.by.does('registerDemand', { purchaseId, enterpriseId: members[2].enterpriseId, ...wishes });
    await moveClock(server, '2026-01-22T08:00:00.000Z');
    await request('250', '200');
    const query = `{ bulkPurchase(id: "${purchaseId}") { participants(first: 9) { nodes { demand { flexibleMaximum { value } } } } } }`;
    expect(JSON.stringify(await by.coordinator.ask(query))).toContain('400');
  });

  await step('reads what to do instead once an offer is chosen', async () => {
    await by.coordinator.does('awardDirectly', { offerId });
    await coordinator.goto(url);
    await coordinator.locator('#members > summary').click();
    expect(await textOf(coordinator)).toContain('the member gives the right quantity with its order');
    expect(await menuEntries(rowNamed(coordinator, 'Presser 2'))).toEqual(['Wrong member?']);
  });
});
