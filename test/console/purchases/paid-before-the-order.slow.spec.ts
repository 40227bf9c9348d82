import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { confirmColumns, send, signIn, type Page } from '../driver';

test('A bulk purchase that requires prepayment leaves members who have not paid out of the order', async () => {
  let purchase: string;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by } = village;
  const [coordinator, treasurer, cashier, ...members] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    by.cashier,
    ...village.members.map((member) => member.by),
  ]);

  const at = (page: Page): Promise<unknown> => page.goto(`${server.url}${purchase}`);

  await step('is opened with the size of a bag, and half of the money asked for by a day', async () => {
    await coordinator.goto(`${server.url}/village/purchases/new?way=offers`);
    const said = {
      Name: 'Feed in bags',
      Product: 'Feed',
      'Tax on goods': '0',
      'Total quantity': '200',
      'Pack size': '25',
      'Number of members': '2',
      'Last day for requests': '2026-01-20',
      'Last day for orders': '2026-02-10',
    };
    await send(coordinator, 'Create purchase', {
      'Unit, such as': 'kg',
      ...said,
      'Share of the cost': '50%',
      'Last day to pay': '2026-02-15',
    });
    purchase = new URL(coordinator.url()).pathname;
    await coordinator.getByText('Sold in packs of 25 kg.').waitFor();
    await coordinator.getByText(/Members pay 50% of the cost by .*15 Feb/).waitFor();
    await send(coordinator, 'Invite members');
  });

  await step('accepts only whole bags, and has a link that adds one bag', async () => {
    const [page] = members as [Page];
    await at(page);
    await page.getByText('Sold in packs of 25 kg.').waitFor();
    await page.getByText('Members pay 50% of the cost by 15 February, before the order.').waitFor();
    await page.getByRole('link', { name: '25 kg more' }).click();
    await page.getByRole('link', { name: '25 kg more' }).click();
    expect(await page.getByLabel('Quantity (kg)').inputValue()).toBe('50');
    await page.getByLabel('Quantity (kg)').fill('105');
    await page.getByRole('button', { name: /^Request this/ }).click();
    await page.getByText('Take 100 kg or 125 kg.').waitFor();
    for (const [index, member] of members.entries()) {
      await at(member);
      await member.getByLabel('Quantity (kg)').fill(`${(index + 1) * 100}`);
      await member.getByRole('button', { name: /^Request this/ }).click();
    }
  });

  await step('tells each member at home and in its purchase what to pay by when, and where', async () => {
    await awarded();
    const { by } = village;
    const account = { provider: 'Bank of Abyssinia', number: '1000 2000 3000', holder: 'Village' };
    await by.cashier.does('decide', verdict(await by.treasurer.does('proposePaymentAccount', account, proposals)));
    for (const page of members) {
      await at(page);
      await page.getByText('before the goods are ordered').waitFor();
      await page.getByRole('button', { name: /^Order/ }).click();
    }
    const [page] = members as [Page];
    await eventually(
      () => page.goto(`${server.url}/village`).then(() => page.locator('main').innerText()),
      (text) => text.includes('4,750.00 ETB') && text.includes('1000 2000\u00a03000'),
    );
    await page.getByText('4,750.00 ETB').first().waitFor();
    await page.getByText('1000 2000 3000').waitFor();
    expect(await flawsOf(page)).toEqual([]);
    await at(page);
    await page.getByText(/^Due .*15 Feb/).waitFor();
  });

  await step('waits for payments, and leaves out members who have not paid by the last day', async () => {
    await moveClock(server, '2026-02-11T08:00:00Z');
    await cashier.goto(`${server.url}/village/money/bank`);
    await cashier.getByLabel('Paste').fill('11 Feb 2026\t4750\tPRESSER 0\n11 Feb 2026\t9500\tPRESSER 1');
    await cashier.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(cashier);
    await send(cashier, 'Enter 2 payments');
    await treasurer.goto(`${server.url}/village/money/confirm`);
    await send(treasurer, 'Approve selected');
    await at(members[0]!);
    await members[0]!
      .locator('section', { hasText: 'Payment in advance' })
      .getByText('Paid', { exact: true })
      .waitFor();
    await members[0]!.goto(`${server.url}/village/money`);
    await members[0]!.getByText('Payment before the order').waitFor();
    await at(coordinator);
    await coordinator.getByText('Not paid yet (1)').waitFor();
    expect(await coordinator.getByRole('heading', { name: 'Replace the supplier' }).count()).toBe(0);
    expect(await coordinator.getByRole('button', { name: 'Confirm purchase' }).count()).toBe(0);
    await moveClock(server, '2026-02-16T08:00:00Z');
    await coordinator.goto(`${server.url}/village`);
    await coordinator.getByText('Leave out members who have not paid').waitFor();
    await at(coordinator);
    await send(coordinator, 'Leave them out');
    await send(coordinator, 'Confirm purchase');
  });

  await step('refunds the prepayments after it is cancelled', async () => {
    await send(coordinator, 'Call off the purchase', { Why: 'The supplier has none.' });
    await coordinator.getByText('It goes on for now.').waitFor();
    await cashier.goto(coordinator.url());
    await send(cashier, 'Approve');
    const back = () => cashier.getByRole('row').filter({ hasText: 'Presser' }).allInnerTexts();
    await eventually(
      () => cashier.goto(`${server.url}/village/money/pay`).then(back),
      (rows) => rows.length === 2,
    );
    expect(await back()).toEqual([expect.stringContaining('4,750.00'), expect.stringContaining('9,500.00')]);
    for (const Reference of ['Back 1', 'Back 2']) {
      await cashier.getByRole('link', { name: 'Record payment' }).first().click();
      await send(cashier, 'Record payment', { Reference });
    }
    await treasurer.goto(`${server.url}/village/money/confirm`);
    await send(treasurer, 'Approve selected');
    await treasurer.goto(`${server.url}/village/money/pay`);
    await treasurer.getByRole('heading', { name: 'Nothing to pay' }).waitFor();
  });

  /** The price alone, an offer and its award, which other specs do in the pages. */
  async function awarded(): Promise<void> {
    const { by, supplierId } = village;
    const purchaseId = purchase.split('/').at(-1)!;
    const prices = (price: string) => [{ from: '0', unitPrice: birr(price) }];
    const alone = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const declared = { purchaseId, ...alone, schedule: prices('100') };
    await by.verifier.does('decide', verdict(await by.coordinator.does('declareBaseline', declared, proposals)));
    await by.coordinator.does('closeDemand', { purchaseId });
    const offer = { purchaseId, supplierId, tiers: prices('95'), charges: [], expiresAt: '2026-03-01T00:00:00Z' };
    const { offerId } = await by.coordinator.does('recordOffer', { ...offer, evidence }, 'offerId');
    const award = await by.coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals);
    await by.approver.does('decide', verdict(award));
  }
});
