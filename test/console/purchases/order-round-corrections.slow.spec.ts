import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { choose, paper, send, signIn, type Page } from '../driver';
import { chooseInRow, correct } from './correcting';

let server: SpawnedServer;
let coordinator: Page;
let approver: Page;
let treasurer: Page;
let inspector: Page;
let member: Page;
let village: Awaited<ReturnType<typeof found>>;
let round: string;
let agreement: string;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 2);
  const { by, members } = village;
  const { agreementId } = await agreed(village, millPrices, { paidAhead: true });
  agreement = `${server.url}/mill/rounds/${agreementId}`;
  round = `${server.url}/mill/rounds/${await opened(village, agreementId, 1)}`;
  const people = [by.coordinator, by.approver, by.treasurer, by.inspector, members[0]!.by] as const;
  [coordinator, approver, treasurer, inspector, member] = await signIn(server, village, people);
}, 120_000);
afterAll(() => server?.discard());

const textAt = async (page: Page, url: string) => page.goto(url).then(() => page.getByRole('main').innerText());

// Each test continues where the one before it ended.
test('Officers correct an order round’s baskets, delivery and invoice in the pages', async () => {
  await step('a member declines, and a coordinator enters the basket that it signed later', async () => {
    await member.goto(round);
    await send(member, 'Not ordering this time');
    expect(await textAt(member, round)).toContain('You order nothing');
    await coordinator.goto(`${round}/baskets`);
    await coordinator.getByRole('link', { name: 'Presser 0' }).click();
    await coordinator.getByLabel('White flour', { exact: true }).fill('4');
    await coordinator.getByLabel('Signed paper').setInputFiles(paper);
    await send(coordinator, 'Save basket');
    await treasurer.goto(round);
    await send(treasurer, 'Approve');
    expect(await textAt(member, round)).toContain('Your basket needs 470.00 ETB');
    expect(await textAt(coordinator, `${round}/meeting?paper=1`)).toMatch(/White flour, 100.00[^]*Presser 1/);
  });

  await step('a coordinator reopens the baskets', async () => {
    await coordinator.goto(round);
    await send(coordinator, 'Close ordering now');
    await send(coordinator, 'Save deadline', { Deadline: '2026-02-01T17:00' });
    expect(await textAt(member, round)).toContain('Closes 1 Feb, 17:00');
  });

  await step('an inspector corrects the delivery, and a treasurer voids an invoice', async () => {
    await send(coordinator, 'Close ordering now');
    await send(coordinator, 'Place order for 470.00 ETB');
    await inspector.goto(round);
    await send(inspector, 'Confirm delivery');
    await inspector.goto(`${round}/receipt`);
    expect(await correct(inspector, { 'Received: White flour': '3' })).toContain('1 bag less');
    expect(await textAt(treasurer, round)).toContain('it should be 360.00 ETB');
    await send(treasurer, 'Record invoice', { 'Invoice number': 'A-1', 'Total with tax': '360' });
    await treasurer.goto(`${round}/billing`);
    await chooseInRow(treasurer, 'Invoice A-1', 'Withdraw');
    await send(treasurer, 'Withdraw', { Why: 'Wrong paper' });
    expect(await textAt(treasurer, round)).toContain('Record the supplier’s invoice');
  });

  await step('a treasurer corrects a billed invoice, and sees each member’s difference', async () => {
    const prices = { 'Price: White flour': '90', 'Total with tax': '327' };
    await treasurer.goto(`${round}/invoice`);
    await send(treasurer, 'Record invoice', { 'Invoice number': 'A-1', ...prices });
    await treasurer.getByRole('button', { name: /^Bill / }).click();
    await chooseInRow(treasurer, 'Invoice A-1');
    expect(await treasurer.getByLabel('Price: White flour').inputValue()).toBe('90');
    await correct(treasurer, { 'Price: White flour': '100', 'Total with tax': '360' });
    expect(await treasurer.getByRole('row').filter({ hasText: 'Presser 0' }).innerText()).toMatch(
      /White flour[^]*33\.00\s*$/,
    );
    await chooseInRow(treasurer, 'Invoice A-1');
    await send(treasurer, 'Save and bill the differences');
    expect(await textAt(treasurer, `${round}/billing`)).not.toContain('Bill the differences');
  });

  await step('an approver declares an interest in the supplier, and another officer ends it', async () => {
    await approver.goto(agreement);
    await send(approver, 'Declare your interest', { Why: 'My brother owns it' });
    expect(await textAt(coordinator, agreement)).toContain('My brother owns it');
    await send(coordinator, 'Record that it has ended', { Why: 'He sold it' });
    expect(await textAt(coordinator, agreement)).not.toContain('My brother owns it');
  });

  await step('a treasurer declares an interest on the supplier’s page, and an approver sees it', async () => {
    const { supplierId, by } = village;
    const supplier = `${server.url}/mill/members/${supplierId}`;
    await treasurer.goto(supplier);
    await send(treasurer, 'Declare your interest', { Why: 'My aunt owns it' });
    expect(await textAt(coordinator, agreement)).toContain('My aunt owns it');
    await by.treasurer.does('correctEntry', { id: supplierId, phone: '+251911000777' });
    expect(await textAt(coordinator, `${server.url}/mill/tasks`)).toContain('Personal interest in the supplier');
    await coordinator.goto(supplier);
    await send(coordinator, 'Record that it has ended', { Why: 'She sold it' });
    expect(await textAt(coordinator, supplier)).not.toContain('My aunt owns it');
  });

  await step('a version that its proposer withdraws reads "Withdrawn"', async () => {
    await coordinator.goto(agreement);
    await choose(coordinator, 'Change one article');
    await coordinator.getByRole('link', { name: 'White flour' }).click();
    await coordinator.getByLabel('Price', { exact: true }).first().fill('101');
    await send(coordinator, 'Send for approval');
    await coordinator.goto(agreement);
    await send(coordinator, 'Withdraw');
    expect(await textAt(coordinator, agreement)).toContain('Version 2 · Withdrawn');
  });

  await step('every role gets 200, 403 or 404 at every address, and never a server error', async () => {
    const parts = [
      '',
      '/baskets',
      '/no-answer',
      '/order',
      '/slips',
      '/receipt',
      '/invoice',
      '/invoice/other',
      '/invoice/x',
      '/correct/x',
      '/price?article=F1',
      '/empties/x',
      '/empties',
      '/billing',
      '/members/x',
      '/sheet',
      '/leftovers',
    ];
    const lists = [
      'rounds',
      'rounds/prices',
      'rounds/compare',
      'rounds/import',
      'rounds/round_x',
      'invoices',
      'invoices/details',
      'invoices/x',
    ];
    const urls = [
      ...parts.map((part) => round + part),
      agreement,
      ...lists.map((path) => `${server.url}/mill/${path}`),
    ];
    const faults: string[] = [];
    for (const [name, page] of Object.entries({ approver, inspector, member }))
      for (const url of urls)
        if (![200, 403, 404].includes((await page.goto(url))!.status())) faults.push(`${name} ${url}`);
    expect(faults).toEqual([]);
  });
});

test('Officers round an order up to a full case, enter weights and bill leftovers in the pages of an order round', async () => {
  const village = await found(server, 'farm', 3);
  const { by, members } = village;
  const prices = [
    'Code\tName\tUnit\tCase\tStep\tPrice\tVAT',
    'C\tCarrots\tkg\t0.5\t0.5\t2.00\t0%',
    'O\tOil\tbottle\t6\t1\t4.00\t0%',
  ];
  const { agreementId, priceListId } = await agreed(village, prices.join('\n'), {
    freight: birr(0),
    slipFrom: birr(5),
  });
  const roundId = await opened(village, agreementId, 1);
  const url = `${server.url}/farm/rounds/${roundId}`;
  const lines = [
    { article: 'C', quantity: '3' },
    { article: 'O', quantity: '2' },
  ];
  for (const { by, enterpriseId } of members.slice(0, 2)) await by.does('setBasket', { roundId, enterpriseId, lines });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  const [orderer, weigher, biller, guest] = await signIn(server, village, [
    by.coordinator,
    by.inspector,
    by.treasurer,
    members[2]!.by,
  ]);

  await step('a coordinator sees what the rest of a case costs, and rounds the oil up', async () => {
    await orderer.goto(`${server.url}/farm/rounds/${priceListId}/propose`);
    expect(await orderer.getByLabel('Extra goods need a signed slip from').inputValue()).toMatch(/^5/);
    expect(await textAt(orderer, url)).toContain('would leave 2 bottles over. The association would pay 8.00 ETB');
    await orderer.getByRole('link', { name: 'Round up Oil' }).click();
    await send(orderer, 'Place order for 36.00 ETB');
  });

  await step('an inspector enters all weights on one sheet, which members don’t get', async () => {
    await weigher.goto(url);
    await send(weigher, 'Confirm delivery', { 'Received: Carrots': '5.88' });
    expect(await textAt(weigher, `${url}/sheet?paper=1`)).toMatch(
      /Carrots\s+5.88 kg\s+Presser 0: 2.94 kg\s+Presser 1: 2.94 kg/,
    );
    expect((await guest.goto(`${url}/sheet`))!.status()).toBe(404);
    await weigher.goto(`${url}/sheet`);
    await lookAt(weigher, async (shown) => {
      await shown.getByLabel('Presser 1: Carrots').press('Enter');
      expect(await shown.locator(':focus').getAttribute('name')).toBe('members.0.lines.1.quantity');
    });
    await weigher.getByRole('button', { name: 'Record hand-out' }).click();
    expect(await weigher.getByRole('main').innerText()).toContain('no quantity is filled in');
    await weigher.getByLabel('Presser 1: Oil').fill('4');
    await weigher.getByLabel('Presser 0: Carrots').fill('3.18');
    await weigher.getByRole('button', { name: 'Record hand-out' }).click();
    expect(await weigher.getByLabel('Presser 1: Oil').getAttribute('aria-invalid')).toBe('true');
    await send(weigher, 'Record hand-out', { 'Presser 1: Oil': '', 'Presser 1: Carrots': '2.7' });
    expect(await weigher.getByRole('main').innerText()).toMatch(/Presser 0: 3.18 kg[^]*Presser 1: 2.7 kg/);
  });

  await step('a member without a basket takes a leftover after the billing, and is billed for it', async () => {
    await by.treasurer.does('recordRoundInvoice', { roundId, number: 'F-1', total: birr(35.76), evidence });
    await by.treasurer.does('billRound', { roundId });
    expect(await textAt(weigher, `${url}/leftovers`)).toMatch(/Oil\s+4.00\s+2 bottles/);
    await weigher.getByLabel('Member', { exact: true }).selectOption({ label: 'Presser 2' });
    await send(weigher, 'Record hand-out', { 'Handed out: Oil': '1' });
    expect(await weigher.getByRole('main').innerText()).toMatch(/Oil\s+4.00\s+1 bottle/);
    await biller.goto(url);
    await send(biller, 'Bill the differences');
    expect(await textAt(guest, url)).toMatch(/Your bill\s+4.00[^]*1 bottle more than your basket/);
  });

  await step('members see how much more fills a case only under OPEN', async () => {
    const basketIn = async (number: number) => {
      const next = await opened(village, agreementId, number);
      await members[0]!.by.does('setBasket', { roundId: next, enterpriseId: members[0]!.enterpriseId, lines });
      return textAt(guest, `${server.url}/farm/rounds/${next}`);
    };
    expect(await basketIn(2)).not.toContain('fills the case');
    await by.treasurer.does(
      'decide',
      verdict(await by.coordinator.does('changeRules', { disclosure: 'OPEN' }, proposals)),
    );
    expect(await basketIn(3)).toContain('4 more fills the case');
  });
});
