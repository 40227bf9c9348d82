import { eventually, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening } from '../../support/scenes/village';
import { choose, paper, send, signIn, type Page } from '../driver';
import { chooseInRow, correct } from './correcting';

test('A purchase keeps its requests and orders while its terms, offer, delivery and invoice are corrected', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, supplierId } = village;
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  await by.coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map(({ enterpriseId }) => enterpriseId),
  });
  const answer = { purchaseId, termsVersion: 1, quantity: kg(200) };
  for (const { by: own, enterpriseId } of members) await own.does('registerDemand', { ...answer, enterpriseId });
  const people = [by.coordinator, by.verifier, by.approver, by.inspector, by.treasurer, members[0]!.by] as const;
  const [coordinator, verifier, approver, inspector, treasurer, member] = await signIn(server, village, people);

  const open = (page: Page) => page.goto(`${server.url}/village/purchases/${purchaseId}`);
  const shows = (page: Page, text: string | RegExp) =>
    eventually(
      () => open(page).then(() => page.getByText(text).count()),
      (count) => count > 0,
    );

  await step('keeps the requests when its deadline moves or its minimum falls', async () => {
    await open(coordinator);
    await send(coordinator, 'Move date', { 'Last day for requests': '2026-01-25' });
    await choose(coordinator, 'Edit terms');
    expect(await coordinator.getByLabel('Last day for requests').inputValue()).toBe('2026-01-25');
    await send(coordinator, 'Save', { 'Total quantity': '400' });
    await coordinator.getByText('The new terms are saved.').waitFor();
    await shows(member, 'You requested 200 kg.');
  });

  await step('asks about a request far above its minimum, and not about the correction', async () => {
    const request = async (quantity: number) => {
      await member.goto(`${server.url}/village/purchases/${purchaseId}?quantity=${quantity}`);
      await member.getByRole('button', { name: /^Request this/ }).click();
    };
    await request(2000);
    await member.getByRole('alert').getByText('all members together need only 400 kg').waitFor();
    await member.getByLabel('Yes, this figure is right').check();
    await member.getByRole('button', { name: /^Request this/ }).click();
    await member.getByText('You requested 2,000 kg.').waitFor();
    await request(200);
    await member.getByText('You requested 200 kg.').waitFor();
  });

  await step('has its approved price alone corrected after an offer, which is marked', async () => {
    await by.coordinator.does('closeDemand', { purchaseId });
    const schedule = [{ from: '0', unitPrice: birr(8.9) }];
    const alone = { basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', schedule, evidence };
    await by.verifier.does(
      'decide',
      verdict(await by.coordinator.does('declareBaseline', { purchaseId, ...alone }, proposals)),
    );
    const tiers = [{ from: '0', unitPrice: birr(85) }];
    const offer = { purchaseId, supplierId, tiers, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence };
    const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
    await by.approver.does('decide', verdict(await by.coordinator.does('awardDirectly', { offerId }, proposals)));
    await open(coordinator);
    await chooseInRow(coordinator, 'Buying alone');
    expect(await coordinator.getByLabel('ETB per kg').first().inputValue()).toBe('8.9');
    expect(await correct(coordinator, { 'ETB per kg': '89' })).toContain('80.1 ETB more');
    await coordinator.getByText('The correction is saved.').waitFor();
    await shows(verifier, 'Corrected after an offer');
    await send(verifier, 'Approve');
    const { findings } = await by.coordinator.ask('{ findings { groups { rule } } }');
    expect(findings.groups).toContainEqual({ rule: 'LATE_BASELINE' });
  });

  await step('has its chosen offer corrected and approved again, while the orders stand', async () => {
    for (const { by: own, enterpriseId } of members)
      await own.does('makeCommitment', { ...answer, enterpriseId, maximumLandedUnitPrice: birr(85) });
    await open(coordinator);
    await send(coordinator, 'Move date', { 'Last day for orders': '2026-02-20' });
    await choose(coordinator, 'Edit terms');
    await send(coordinator, 'Save', { 'Total quantity': '300' });
    await chooseInRow(coordinator, 'Seed Union');
    await correct(coordinator, { 'ETB per kg': '80' });
    await coordinator.getByText('A second person now has to approve it.').waitFor();
    await shows(treasurer, 'Correct the chosen offer');
    await send(treasurer, 'Approve');
    await open(approver);
    await send(approver, 'Approve');
    await open(coordinator);
    await send(coordinator, 'Confirm purchase');
    await send(coordinator, 'Move date', { 'Expected delivery (optional)': '2026-02-25T09:00' });
    await shows(member, /25 Feb|Feb 25/);
  });

  await step('has its delivery and its inspection corrected', async () => {
    await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(60) });
    await open(coordinator);
    await chooseInRow(coordinator, '60 kg delivered');
    expect(await correct(coordinator, { Quantity: '600' })).toContain('540 kg more');
    await open(inspector);
    await send(inspector, 'Save inspection', { Accepted: '500' });
    await open(inspector);
    await chooseInRow(inspector, '500 kg accepted');
    expect(await correct(inspector, { Accepted: '600' })).toContain('100 kg more');
    await shows(coordinator, '600 kg accepted');
  });

  await step('fills in the agreed invoice, and asks once about another total', async () => {
    await open(treasurer);
    expect(await treasurer.getByLabel('Goods (ETB)').inputValue()).toBe('48,000');
    await treasurer.getByLabel('Goods (ETB)').fill('43,800');
    await treasurer.getByLabel('Invoice number').fill('SU-1');
    await treasurer.locator('input[type=file][required]').first().setInputFiles(paper);
    await treasurer.getByRole('button', { name: 'Record invoice' }).click();
    await treasurer.getByRole('alert').getByText('The difference is 4,200.00').waitFor();
    await treasurer.getByLabel('Yes, the invoice says this amount').check();
    await send(treasurer, 'Record invoice');
    await shows(member, '14,600.00');
  });

  await step('bills members again when the invoice is corrected', async () => {
    await open(treasurer);
    await chooseInRow(treasurer, 'Invoice SU-1');
    await treasurer.getByLabel('Goods (ETB)').fill('48,000');
    await treasurer.getByRole('button', { name: 'Show the difference' }).click();
    expect(await treasurer.locator('.facts .total').innerText()).toContain('4,200.00');
    await treasurer.getByRole('button', { name: 'Save correction' }).click();
    await shows(member, '16,000.00');
  });

  await step('calls nobody paid once the invoice is withdrawn', async () => {
    await open(treasurer);
    await chooseInRow(treasurer, 'Invoice SU-1', 'Withdraw');
    await send(treasurer, 'Withdraw', { Why: 'It belongs to another purchase.' });
    await shows(member, 'Nothing to pay');
    await shows(treasurer, 'Ordered (3)');
  });
});
