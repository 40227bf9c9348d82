import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { opened } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';
import { correct } from './correcting';

const textAt = async (page: Page, url: string) => page.goto(url).then(() => page.getByRole('main').innerText());

test('A treasurer bills an order round’s deposits, freight, discounts and late goods from the suppliers’ invoices', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'dairy', 2);
  const { by, members, supplierId } = village;
  const listed = (code: string, price: number, more: object = {}) => ({
    ...{ code, name: code, unit: 'piece', unitDecimals: 0, step: '1', caseSize: '1', taxRate: '0' },
    ...{ tiers: [{ from: '0', unitPrice: birr(price) }], ...more },
  });
  const articles = [listed('Milk', 2, { taxRate: '0.1', deposit: birr(0.25) }), listed('Rice', 2), listed('Yeast', 2)];
  const { priceListId } = await by.coordinator.does('importPriceList', { supplierId, articles }, 'priceListId');
  await by.coordinator.does('registerSupplier', { name: 'Driver' });
  const [receiver, biller, ama, ben] = await signIn(server, village, [
    by.inspector,
    by.treasurer,
    members[0]!.by,
    members[1]!.by,
  ]);
  let number = 0;

  /** Plays a round until its receipt. Each basket is an article and a quantity. */
  async function delivered(baskets: [string, number][], { freight = 0, missing = [] as object[] } = {}) {
    const terms = { freight: birr(freight), ceiling: birr(5000), expiresAt: '2026-12-31T00:00:00Z' };
    const version = { supplierId, code: 'DAIRY', priceListId, terms, evidence };
    const proposal = await by.coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
    await by.approver.does('decide', verdict(proposal));
    const roundId = await opened(village, proposal.agreementId, ++number);
    for (const [at, [article, quantity]] of baskets.entries()) {
      const { by: member, enterpriseId } = members[at]!;
      await member.does('setBasket', { roundId, enterpriseId, lines: [{ article, quantity: `${quantity}` }] });
    }
    await by.coordinator.does('changeRoundDeadline', { roundId });
    await by.coordinator.does('placeRoundOrder', { roundId });
    await by.inspector.does('recordRoundReceipt', { roundId, lines: missing });
    await caughtUp(server);
    return `${server.url}/dairy/rounds/${roundId}`;
  }
  const record = (total: string, more: Record<string, string> = {}) =>
    send(biller, 'Record invoice', { 'Invoice number': `N-${number}-${total}`, 'Total with tax': total, ...more });
  async function billed(url: string, button: string) {
    await biller.goto(`${url}/billing`);
    await send(biller, button);
    return [await textAt(ama, url), await textAt(ben, url)].map((text) => /Your bill\s+([\d.]+)/.exec(text)?.[1]);
  }

  await step('bills deposits after a warning about the seller’s details, and pays them back for empties', async () => {
    const url = await delivered([
      ['Milk', 12],
      ['Milk', 6],
    ]);
    await biller.goto(url);
    await record('44.10');
    expect(await textAt(biller, url)).toMatch(/will lack the seller’s address[^]*will not say where to pay/);
    expect(await billed(url, 'Bill 44.10 ETB')).toEqual(['29.40', '14.70']);
    expect(await textAt(ama, url)).toMatch(/Deposits and other lines\s+3.00/);
    await receiver.goto(`${url}/empties`);
    for (const quantity of ['5', '3']) {
      await receiver.getByLabel('Member', { exact: true }).selectOption({ label: 'Presser 0' });
      await receiver.getByLabel('Quantity').fill(quantity);
      await receiver.getByRole('button', { name: 'Record empties' }).click();
    }
    expect(await receiver.getByRole('alert').innerText()).toContain('has an entry for this article already');
    await receiver.getByLabel('This replaces').check();
    await send(receiver, 'Record empties', { Quantity: '8' });
    expect(await billed(url, 'Bill the differences')).toEqual(['27.40', '14.70']);
    await ama.goto(`${server.url}/dairy/money`);
    await ama.getByText('Account history').first().click();
    expect(await ama.getByRole('main').innerText()).toContain('DAIRY-1, Credit note 000003');
    expect(await textAt(biller, `${server.url}/dairy/rounds/${priceListId}`)).toContain('plus 0.25 deposit');
  });

  await step('leads from a bill to its invoice, which a treasurer replaces', async () => {
    await ben.goto(`${server.url}/dairy/money`);
    await ben.getByRole('link', { name: 'DAIRY-1, Invoice 000002' }).first().click();
    expect(await ben.getByRole('main').innerText()).toMatch(/Deposit: Milk[^]*14.70[^]*Reference\s+\d{4} \d{4}/);
    await biller.goto(ben.url().replace(/\?.*/, ''));
    await send(biller, 'Replace invoice');
    expect(await biller.getByRole('main').innerText()).toMatch(/Invoice 000005[^]*Credit note 000004/);
  });

  await step('takes the freight from a driver’s invoice', async () => {
    const url = await delivered(
      [
        ['Rice', 40],
        ['Rice', 20],
      ],
      { freight: 30 },
    );
    await biller.goto(`${url}/invoice/other`);
    await biller.getByLabel('Supplier', { exact: true }).selectOption({ label: 'Driver' });
    await record('30');
    await record('120');
    expect(await billed(url, 'Bill 150.00 ETB')).toEqual(['100.00', '50.00']);
  });

  await step('shares a discount at the foot of the invoice', async () => {
    const url = await delivered([
      ['Rice', 300],
      ['Rice', 200],
    ]);
    await biller.goto(`${url}/invoice`);
    await biller.getByLabel('Description').first().fill('Less 3 %');
    await biller.getByLabel('Amount (ETB)').first().fill('-30');
    await record('970');
    expect(await billed(url, 'Bill 970.00 ETB')).toEqual(['582.00', '388.00']);
  });

  await step('bills late goods with their own invoice', async () => {
    const url = await delivered(
      [
        ['Rice', 30],
        ['Yeast', 20],
      ],
      { missing: [{ article: 'Yeast', quantity: '0' }] },
    );
    await biller.goto(url);
    await record('60');
    await billed(url, 'Bill 60.00 ETB');
    await receiver.goto(`${url}/receipt`);
    await correct(receiver, { 'Received: Yeast': '20' });
    await biller.goto(url);
    await record('40');
    expect(await billed(url, 'Bill the differences')).toEqual(['60.00', '40.00']);
  });

  await step('bills two rounds before their one invoice', async () => {
    const first = await delivered([['Rice', 15]]);
    expect(await billed(first, 'Bill 30.00 ETB')).toContain('30.00');
    const second = await delivered([['Rice', 21]]);
    await billed(second, 'Bill 42.00 ETB');
    await biller.goto(second);
    await biller.getByLabel('DAIRY-5 (30.00 ETB)').check();
    await record('72');
    expect(await textAt(biller, `${first}/billing`)).toMatch(/Invoice N-6-72[^]*30.00/);
    expect(await textAt(biller, `${second}/billing`)).toMatch(/Invoice N-6-72[^]*42.00/);
    await expectSoundLog(server, village.association);
  });
});
