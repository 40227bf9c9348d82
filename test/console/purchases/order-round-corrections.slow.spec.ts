import { agreed, millPrices, opened } from '../../scenes/mill';
import { SpawnedServer } from '../../harness/spawned-server';
import { step } from '../../harness/story';
import { found } from '../../scenes/village';
import { paper, send, signIn, type Page } from '../driver';

let server: SpawnedServer;
let coordinator: Page, approver: Page, treasurer: Page, inspector: Page, member: Page;
let round: string, agreement: string;

beforeAll(async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 2);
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
test('Corrections in the pages of an order round', async () => {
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
    await send(inspector, 'Save correction', { 'Received: White flour': '3' });
    expect(await textAt(treasurer, round)).toContain('it should be 360.00 ETB');
    await send(treasurer, 'Record invoice', { 'Invoice number': 'A-1', 'Total with tax': '360' });
    await treasurer.goto(`${round}/billing`);
    await send(treasurer, 'Void Invoice A-1', { Why: 'Wrong paper' });
    expect(await textAt(treasurer, round)).toContain('Record the supplier’s invoice');
  });

  await step('an approver declares an interest in the supplier, and another officer ends it', async () => {
    await approver.goto(agreement);
    await send(approver, 'Declare your interest', { Why: 'My brother owns it' });
    expect(await textAt(coordinator, agreement)).toContain('My brother owns it');
    await send(coordinator, 'Record that it has ended', { Why: 'He sold it' });
    expect(await textAt(coordinator, agreement)).not.toContain('My brother owns it');
  });

  await step('every role gets 200, 403 or 404 at every address, and never a server error', async () => {
    const parts = ['', '/baskets', '/no-answer', '/order', '/slips', '/receipt', '/invoice', '/billing', '/members/x'];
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
