import { eventually, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { demanded } from '../../support/scenes/tender';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { paper, send, signIn, type Page } from '../driver';
import { chooseInRow, correct } from './correcting';

let server: SpawnedServer;
beforeAll(async () => {
  server = await SpawnedServer.here();
}, 120_000);
afterAll(() => server?.discard());

const textAt = (page: Page, url: string) => page.goto(url).then(() => page.getByRole('main').innerText());
const shows = async (page: Page, url: string, pattern: RegExp) => expect(await textAt(page, url)).toMatch(pattern);

test('Officers correct a purchase’s wrong shop price, offer, order and required quality', async () => {
  const village = await found(server, 'village', 3);
  const { by, members, supplierId } = village;
  const purchaseId = await demanded(village);
  const url = `${server.url}/village/purchases/${purchaseId}`;
  const people = [by.coordinator, by.verifier, by.treasurer, members[2]!.by] as const;
  const [coordinator, verifier, treasurer, member] = await signIn(server, village, people);
  const offer = (price: number) => ({
    ...{ purchaseId, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence },
    tiers: [{ from: '0', unitPrice: birr(price) }],
  });
  const { offerId } = await by.coordinator.does('recordOffer', { ...offer(60), supplierId }, 'offerId');

  await step('does not ask the verifier about the shop price that a correction replaces', async () => {
    await coordinator.goto(url);
    await chooseInRow(coordinator, 'Buying alone');
    expect(await correct(coordinator, { 'ETB per kg': '70' })).toContain('630 ETB less');
    await verifier.goto(url);
    await send(verifier, 'Approve');
  });

  await step('gives a finding if a rival’s offer was corrected before the award', async () => {
    const rival = await by.coordinator.does('registerSupplier', { name: 'Wollo Seed' }, 'supplierId');
    await by.coordinator.does('recordOffer', { ...offer(56), supplierId: rival['supplierId'] });
    await coordinator.goto(url);
    await chooseInRow(coordinator, 'Wollo Seed');
    await correct(coordinator, { 'ETB per kg': '65' });
    const award = await by.coordinator.does('awardDirectly', { offerId }, proposals);
    await by.approver.does('decide', verdict(award));
    await shows(coordinator, `${server.url}/village/audit/findings`, /was corrected before the award/);
  });

  await step('has a member’s order corrected on its row after the goods were ordered', async () => {
    const commitment = { purchaseId, termsVersion: 1, maximumLandedUnitPrice: birr(60) };
    for (const [place, { by: own, enterpriseId }] of members.entries())
      await own.does('makeCommitment', { ...commitment, enterpriseId, quantity: kg(place === 2 ? 2000 : 200) });
    await by.coordinator.does('confirmPurchase', { purchaseId });
    await shows(member, url, /ask a coordinator to correct it/);
    await coordinator.goto(url);
    await chooseInRow(coordinator, 'Presser 2');
    await coordinator.getByLabel('Photo of what the member signed').setInputFiles(paper);
    expect(await correct(coordinator, { Quantity: '200' })).toContain('1,800 kg less');
    expect(await textAt(treasurer, url)).toMatch(/120,000\.00[^]*12,000\.00/);
    await send(treasurer, 'Approve');
    await shows(coordinator, url, /Ordered\s+600 kg[^]*36,000\.00/);
    await shows(member, url, /200 kg[^]*12,000 ETB/);
  });

  await step('keeps its required quality until a second person approves another', async () => {
    const quality = async () =>
      (await by.coordinator.ask(`{ bulkPurchase(id: "${purchaseId}") { item { specification } } }`)).bulkPurchase.item;
    await coordinator.goto(`${server.url}/village/edit/${purchaseId}`);
    await send(coordinator, 'Save', { quality: 'Second grade' });
    expect(await quality()).toEqual({ specification: null });
    expect(await textAt(treasurer, url)).toContain('Second grade');
    await send(treasurer, 'Approve');
    await eventually(quality, ({ specification }) => specification === 'Second grade');
  });
});

test('An association’s only treasurer corrects a price and a collected quantity in an order round, which lowers the member’s bill', async () => {
  const village = await found(server, 'mill', 2, ['coordinator', 'treasurer', 'approver']);
  const { by, members } = village;
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const url = `${server.url}/mill/rounds/${roundId}`;
  const { by: own, enterpriseId } = members[0]!;
  const lines = [
    { article: 'S1', quantity: '10' },
    { article: 'F1', quantity: '4' },
  ];
  await own.does('setBasket', { roundId, enterpriseId, lines });
  for (const mutation of ['changeRoundDeadline', 'placeRoundOrder']) await by.coordinator.does(mutation, { roundId });
  await by.coordinator.does('recordRoundReceipt', { roundId, lines: [] });
  const freeLines = [{ name: 'Discount', amount: birr(-5), taxRate: '0', borneBy: 'ASSOCIATION' }];
  await by.treasurer.does('recordRoundInvoice', { roundId, number: 'A-1', total: birr(515), freeLines, evidence });
  await by.treasurer.does('billRound', { roundId });
  const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, own]);

  await step('has the price corrected on the article’s row, and the member billed again', async () => {
    await treasurer.goto(url);
    await chooseInRow(treasurer, 'White flour', 'Correct price');
    const differences = await correct(treasurer, { 'ETB per bag': '90' }, 'Save and bill the differences');
    expect(differences).toMatch(/10 ETB less[^]*515 ETB becomes 471 ETB/);
    expect(await textAt(coordinator, url)).toMatch(/White flour[^]*90\.00[^]*Ordered at 100\.00[^]*360\.00/);
    await shows(member, url, /Your bill\s+476\.00/);
  });

  await step('lets the treasurer bill her own correction once the coordinator has confirmed it', async () => {
    await treasurer.goto(`${url}/baskets`);
    await chooseInRow(treasurer, 'Presser 0', 'Correct what the member took');
    await correct(treasurer, { Salt: '8' }, 'Record hand-out');
    expect(await textAt(treasurer, url)).toContain('Waiting for Almaz to confirm');
    await shows(coordinator, `${server.url}/mill/tasks`, /Confirm what members took/);
    expect(await textAt(coordinator, url)).toMatch(/Presser 0\s+Salt\s+8 pieces/);
    await send(coordinator, 'Confirm these quantities');
    await treasurer.goto(url);
    await send(treasurer, 'Bill the differences');
    await shows(member, url, /Your bill\s+466\.00/);
  });
});
