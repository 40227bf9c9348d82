import { proposals, verdict } from '../../support/harness/client';
import { step } from '../../support/harness/story';
import { millPrices, opened, proposed } from '../../support/scenes/mill';
import { birr, evidence } from '../../support/scenes/village';
import { paper, signIn, type Page } from '../driver';
import { begin } from './own-bills';

test('An order round shows members a saving against shop prices only if a document proves those prices', async () => {
  const { server, village, member, read } = await begin();
  const { by, supplierId } = village;
  const [coordinator, approver] = await signIn(server, village, [by.coordinator, by.approver]);
  const textAt = (page: Page, path: string) =>
    page.goto(`${server.url}/village/rounds/${path}`).then(() => page.getByRole('main').innerText());
  const { proposal, agreementId, priceListId } = await proposed(village);
  const warning = 'The shop prices have no proof';
  async function orderFlour(number: number): Promise<string> {
    const roundId = await opened(village, agreementId, number);
    const lines = [{ article: 'F1', quantity: '4' }];
    await member.by.does('setBasket', { roundId, enterpriseId: member.enterpriseId, lines });
    return roundId;
  }

  await step('are warned about where the terms are entered and approved, if they have no proof', async () => {
    expect(await textAt(coordinator, `${priceListId}/propose`)).toContain('This list has shop prices');
    expect(await textAt(approver, agreementId)).toContain(warning);
    await by.approver.does('decide', verdict(proposal));
    expect(await textAt(coordinator, agreementId)).toContain(warning);
  });

  await step('promise nobody a saving without proof', async () => {
    const roundId = await orderFlour(1);
    expect(await read(`/rounds/${roundId}`)).not.toContain('You save');
    expect(await read(`/rounds/${roundId}/basket`)).not.toMatch(/You save|Save 20.00/);
    expect(await textAt(coordinator, roundId)).not.toContain('Members will save');
    await by.coordinator.does('cancelOrderRound', { roundId, reason: 'The proof is missing.' });
  });

  await step('promise a saving once they have proof', async () => {
    const terms = { freight: birr(30), ceiling: birr(100_000), expiresAt: '2026-12-31T00:00:00Z' };
    const pricesAlone = { quotedAt: '2026-01-04T00:00:00Z', evidence };
    const version = { supplierId, code: 'MILL', priceListId, terms, evidence, pricesAlone };
    await by.approver.does('decide', verdict(await by.coordinator.does('proposeSupplyTerms', version, proposals)));
    expect(await textAt(coordinator, agreementId)).not.toContain(warning);
    const roundId = await orderFlour(2);
    expect(await read(`/rounds/${roundId}`)).toContain('You save 80.00');
    expect(await read(`/rounds/${roundId}/basket`)).toMatch(/Save 20.00 .* You save 80.00/);
  });

  await step('show their proof to whoever approves them', async () => {
    await coordinator.goto(`${server.url}/village/rounds/${priceListId}/propose`);
    await coordinator.getByLabel('Shop’s receipt or price list').setInputFiles(paper);
    await coordinator.getByLabel('Supplier’s offer').setInputFiles(paper);
    await coordinator.getByLabel('Date of the shop prices').fill('2026-01-04');
    await coordinator.getByRole('button', { name: 'Send for approval' }).click();
    const text = await textAt(approver, agreementId);
    expect(text).toContain('Compare the shop prices with their proof.');
    expect(text).not.toMatch(/sha256|evidence:/);
    const link = approver.getByRole('link', { name: 'Shop’s receipt or price list' }).first();
    expect((await approver.goto(`${server.url}${await link.getAttribute('href')}`))?.status()).toBe(200);
  });

  await step('need no warning if the list has none', async () => {
    const list = await proposed(village, millPrices.replace('120.00', ''));
    expect(await textAt(coordinator, `${list.priceListId}/propose`)).not.toContain('This list has shop prices');
    expect(await textAt(approver, agreementId)).not.toContain(warning);
  });
});
