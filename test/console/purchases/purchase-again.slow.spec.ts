import { eventually, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { choose, send, signIn } from '../driver';

test('A purchase bills members for what was handed out, and is then repeated with the same members', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members } = village;
  const purchase = `${server.url}/village/purchases/${await delivered()}`;
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
  ]);

  await step('keeps the typed quantities if together they are more than what arrived', async () => {
    await coordinator.goto(purchase);
    await coordinator.getByRole('link', { name: 'Record hand-out' }).click();
    await coordinator.getByLabel('Presser 0').fill('900');
    await coordinator.getByRole('button', { name: 'Save hand-out' }).click();
    await coordinator.getByRole('alert').waitFor();
    expect(await coordinator.getByLabel('Presser 0').inputValue()).toBe('900');
    expect(await flawsOf(coordinator)).toEqual([]);
  });

  await step('bills members for what they took, once a second person has approved it', async () => {
    await send(coordinator, 'Save hand-out', { 'Presser 0': '190', 'Presser 1': '210' });
    await coordinator.getByText('The quantities of the hand-out are waiting for approval.').waitFor();
    await treasurer.goto(purchase);
    await send(treasurer, 'Approve');
    await send(treasurer, 'Record invoice', { 'Invoice number': 'SU-1', 'Goods (ETB)': '48,000' });
    const invoice = member.getByRole('link', { name: /^Invoice \d+/ });
    await eventually(
      () => member.goto(purchase).then(() => invoice.count()),
      (count) => count > 0,
    );
    expect(await member.locator('.figure').allInnerTexts()).toEqual(['15,200.00 ETB', '190 kg']);
    await member.getByText('You ordered 200 kg. You pay for what you took at the hand-out.').waitFor();
    await invoice.click();
    await member.getByText('15,200.00').first().waitFor();
    await treasurer.goto(purchase);
    expect(await treasurer.getByRole('row').filter({ hasText: 'Presser 1' }).innerText()).toMatch(
      /Invoice \d+[^]*210 kg[^]*16,800\.00/,
    );
  });

  await step('fills in the earlier hand-out, since a new one replaces it', async () => {
    await coordinator.goto(`${purchase}/hand-out`);
    const typed = [0, 1, 2].map((place) => coordinator.getByLabel(`Presser ${place}`).inputValue());
    expect(await Promise.all(typed)).toEqual(['190', '210', '']);
  });

  await step('is opened again with its members, whose requests keep what they did not change', async () => {
    await coordinator.goto(purchase);
    await choose(coordinator, 'Do this again');
    await coordinator.getByRole('link', { name: 'Ask for offers' }).click();
    await send(coordinator, 'Open purchase', { Name: 'Oilseed for autumn', 'Tax on goods': '0' });
    await coordinator.getByRole('heading', { name: 'Oilseed for autumn' }).waitFor();
    const invited = coordinator.getByText('No answer yet (3)');
    await eventually(
      () => coordinator.reload().then(() => invited.count()),
      (count) => count > 0,
    );
    await member.goto(coordinator.url());
    await member.getByLabel('Quantity (kg)').fill('100');
    await member.getByText('More options').click();
    await member.getByLabel('you would take up to').fill('300');
    await member.getByRole('button', { name: 'Save request' }).click();
    await member.getByRole('link', { name: '10 kg more' }).click();
    await member.getByRole('button', { name: 'Request this quantity' }).click();
    await member.getByText('You requested 110 kg.').waitFor();
    expect(await member.getByLabel('you would take up to').inputValue()).toBe('300');

    await coordinator.getByRole('link', { name: 'Enter answers from a meeting' }).click();
    await coordinator.getByLabel('Presser 0').fill('150');
    await coordinator.getByRole('button', { name: 'Review answers' }).click();
    await send(coordinator, 'Save 1 answer');
    const { bulkPurchase } = await village.by.coordinator.ask(
      'query ($id: ID!, $firm: ID) { bulkPurchase(id: $id) { part(enterpriseId: $firm) { demand { flexibleMaximum { value } } } } }',
      { id: new URL(coordinator.url()).pathname.split('/').at(-1), firm: village.members[0]!.enterpriseId },
    );
    expect(bulkPurchase.part.demand.flexibleMaximum).toEqual({ value: '300' });
  });

  /** Three members ordered 200 kg each at 80.00, and all of it arrived. */
  async function delivered(): Promise<string> {
    const { by, members, supplierId } = village;
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await by.coordinator.does('inviteEnterprises', {
      purchaseId,
      enterpriseIds: members.map((member) => member.enterpriseId),
    });
    const answer = { purchaseId, termsVersion: 1, quantity: kg(200) };
    for (const { by: own, enterpriseId } of members) await own.does('registerDemand', { ...answer, enterpriseId });
    await by.coordinator.does('closeDemand', { purchaseId });
    const tiers = [{ from: '0', unitPrice: birr(80) }];
    const alone = { basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', schedule: tiers, evidence };
    await by.verifier.does(
      'decide',
      verdict(await by.coordinator.does('declareBaseline', { purchaseId, ...alone }, proposals)),
    );
    const offer = { purchaseId, supplierId, tiers, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence };
    const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
    await by.approver.does(
      'decide',
      verdict(await by.coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals)),
    );
    for (const { by: own, enterpriseId } of members)
      await own.does('makeCommitment', { ...answer, enterpriseId, maximumLandedUnitPrice: birr(80) });
    await by.coordinator.does('confirmPurchase', { purchaseId });
    const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
    await by.inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
    return purchaseId as string;
  }
});
