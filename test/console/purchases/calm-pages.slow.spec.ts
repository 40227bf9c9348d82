import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { send, signIn, type Page } from '../driver';
import { clutterOf, greatestHeight, heightWithEightRows } from '../driver/clutter';

let server: SpawnedServer;
let village: Village;
let coordinator: Page;
let treasurer: Page;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 8);
  [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
}, 120_000);

afterAll(() => server?.discard());

/** Expects that the page is calm and short for both officers, and that it tells both what comes next. */
async function expectNext(path: string, next: RegExp): Promise<void> {
  await caughtUp(server);
  for (const page of [coordinator, treasurer]) {
    await page.goto(server.url + path);
    expect(await page.getByRole('main').innerText()).toMatch(next);
    expect(clutterOf(path, await page.content())).toEqual([]);
    await lookAt(page, async (shown) => {
      await shown.setViewportSize({ width: 1280, height: 800 });
      expect(await shown.evaluate(heightWithEightRows)).toBeLessThanOrEqual(greatestHeight);
    });
  }
}

test('The page of a purchase with eight members is calm, and names the next step in every stage', async () => {
  const { by, members, supplierId } = village;
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  const path = `/mill/purchases/${purchaseId}`;
  const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
  await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  const answer = { purchaseId, termsVersion: 1, quantity: kg(100) };
  for (const { by: member, enterpriseId } of members) await member.does('registerDemand', { ...answer, enterpriseId });
  await expectNext(path, /Add the shop price/);

  const schedule = [{ from: '0', unitPrice: birr(100) }];
  const baseline = { purchaseId, basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', schedule };
  const declared = await by.coordinator.does('declareBaseline', { ...baseline, evidence }, proposals);
  await by.verifier.does('decide', verdict(declared));
  await expectNext(path, /Members can send their requests/);
  await by.coordinator.does('closeDemand', { purchaseId });
  await expectNext(path, /Add an offer/);

  const tiers = [{ from: '0', unitPrice: birr(80) }];
  const offer = { purchaseId, supplierId, tiers, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence };
  const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
  await expectNext(path, /Choose an offer/);
  const award = await by.coordinator.does('awardDirectly', { offerId }, proposals);
  await expectNext(path, /Waiting for|Accept this offer/i);
  await by.approver.does('decide', verdict(award));
  await expectNext(path, /once enough members have ordered/);

  for (const { by: member, enterpriseId } of members)
    await member.does('makeCommitment', { ...answer, enterpriseId, maximumLandedUnitPrice: birr(80) });
  await by.coordinator.does('confirmPurchase', { purchaseId });
  await expectNext(path, /Record a delivery/);
  const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(800) }, 'deliveryId');
  await expectNext(path, /Inspect the delivery/);
  await by.inspector.does('inspectDelivery', { deliveryId, accepted: kg(800), rejected: kg(0) });
  await expectNext(path, /Record the supplier’s invoice/);
  const lines = [{ kind: 'GOODS', amount: birr(64_000) }];
  await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'A-1', lines, evidence });
  await expectNext(path, /payments/);
}, 240_000);

test('The page of a round with eight members is calm, and names the next step while approvals are awaited too', async () => {
  const { by, members } = village;
  const codes = [...'ABCDEFGH'];
  const prices = [
    'Code\tName\tUnit\tCase\tPrice\tVAT',
    ...codes.map((code) => `${code}\tOil ${code}\tbottle\t6\t4.00\t0%`),
  ];
  const { agreementId } = await agreed(village, prices.join('\n'), { freight: birr(0) });
  const roundId = await opened(village, agreementId, 1);
  const path = `/mill/rounds/${roundId}`;
  const basket = { roundId, lines: codes.map((article) => ({ article, quantity: '2' })) };
  await by.coordinator.does('setRoundPlaces', { roundId, places: [{ name: 'Hall' }, { name: 'School' }] });
  for (const { by: member, enterpriseId } of members.slice(1))
    await member.does('setBasket', { ...basket, enterpriseId });
  await expectNext(path, /Members are filling their baskets/);

  await by.coordinator.does('recordPhoneOrder', { ...basket, enterpriseId: members[0]?.enterpriseId });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await expectNext(path, /Place the order\s+Baskets from paper or by phone still wait for approval/);
  await send(treasurer, 'Approve');
  await expectNext(path, /place the order/i);
  await by.coordinator.does('placeRoundOrder', { roundId, roundUp: codes });
  await expectNext(path, /Check in the delivery|Waiting for the delivery/);

  await by.inspector.does('recordRoundReceipt', { roundId, lines: [] });
  await expectNext(path, /record the supplier’s invoice/i);
  // An invoice above the order needs approval.
  const invoice = { roundId, number: 'B-1', freight: birr(200), total: birr(776), evidence };
  const recorded = await by.treasurer.does('recordRoundInvoice', invoice, proposals);
  await expectNext(path, /Members can be billed once a second person has approved/);
  await by.coordinator.does('decide', verdict(recorded));
  await expectNext(path, /bill the members/i);
}, 240_000);
