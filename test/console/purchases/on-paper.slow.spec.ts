import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, opening } from '../../support/scenes/village';
import { flawsOf, withScript } from '../browser/browser';
import { paper, send, signIn } from '../driver';
import { chooseInRow, correct } from './correcting';

interface Participant {
  readonly enterprise: { readonly name: string };
  readonly response: string;
  readonly demand: { readonly quantity: { readonly value: string } } | null;
  readonly commitment: Participant['demand'];
}

const jpegHead = 'ffd8ffc0001108012c019003011100021100031100ffda0002ffd9';
const onePixelBitmap = '424d1e000000000000001a0000000c0000000100010001001800ffffff00';

test('Members without a phone answer a purchase on paper, and a coordinator types their answers in', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const { by, members } = village;
  const purchaseId: string = (await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId')).purchaseId;
  const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
  await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[3]!.by,
  ]);

  const row = (name: string) => coordinator.locator('tbody tr').filter({ hasText: name });

  /** Types the answers, and returns how the page names them before they are saved. */
  const typeIn = async (answers: Record<string, string>): Promise<string[]> => {
    await coordinator.goto(`${server.url}/village/purchases/${purchaseId}/answers`);
    for (const [name, answer] of Object.entries(answers))
      if (answer === 'as asked') await row(name).getByLabel('as requested').check();
      else await row(name).getByLabel(name).fill(answer);
    await coordinator.getByRole('button', { name: 'Review answers' }).click();
    await coordinator.getByRole('heading', { name: /to save$/ }).waitFor();
    return coordinator.locator('.facts > div').allInnerTexts();
  };

  const save = async (): Promise<void> => {
    await coordinator.getByLabel('Photos of the signed list').setInputFiles(paper);
    await coordinator.getByRole('button', { name: /^Save \d/ }).click();
    await coordinator.getByRole('link', { name: 'Enter answers from a meeting' }).waitFor();
  };

  const participants = async () => {
    const query = `query Q($id: ID!) { bulkPurchase(id: $id) { participants(first: 9) { nodes {
      enterprise { name } response demand { quantity { value } } commitment { quantity { value } }
    } } } }`;
    const { bulkPurchase } = await village.by.coordinator.ask(query, { id: purchaseId });
    return (bulkPurchase.participants.nodes as Participant[]).map(
      ({ enterprise, response, demand, commitment }) =>
        `${enterprise.name}: ${response} ${(commitment ?? demand)?.quantity.value ?? '-'}`,
    );
  };

  await step('say how much they need, and a wrongly typed row is corrected', async () => {
    expect(await typeIn({ 'Presser 0': '3000', 'Presser 1': '200', 'Presser 3': '200' })).toHaveLength(3);
    await coordinator.getByLabel('Photos of the signed list').setInputFiles(paper);
    await coordinator.getByRole('button', { name: /^Save \d/ }).click();
    await coordinator.getByRole('alert').getByText('Presser 0: you entered 3,000 kg').waitFor();
    await coordinator.getByLabel('Yes, this figure is right').check();
    await save();
    const corrected = await typeIn({ 'Presser 0': '300', 'Presser 2': '0' });
    expect(corrected.map((text) => text.replace(/\s+/g, ' '))).toEqual(['Presser 0 300 kg', 'Presser 2 Not ordering']);
    await save();
    const expected = [
      'Presser 0: JOINED 300',
      'Presser 1: JOINED 200',
      'Presser 2: DECLINED -',
      'Presser 3: JOINED 200',
    ];
    expect((await eventually(participants, (now) => now.includes(expected[2]!))).sort()).toEqual(expected);
  });

  await step('have a request corrected from its own row', async () => {
    await chooseInRow(coordinator, 'Presser 1');
    expect(await coordinator.getByLabel('Quantity').inputValue()).toBe('200');
    await coordinator.getByLabel('Photo of what the member signed').setInputFiles(paper);
    await correct(coordinator, { Quantity: '250' });
    expect(await participants()).toContain('Presser 1: JOINED 250');
  });

  await step('sign a list of several pages, whose photos are kept as one paper', async () => {
    await coordinator.goto(`${server.url}/village/purchases/${purchaseId}/answers`);
    const phone = await withScript(coordinator);
    await phone.getByLabel('Presser 1').fill('200');
    await phone.getByRole('button', { name: 'Review answers' }).click();
    // The script makes a JPEG of every photo. Without a browser they have to be JPEGs already.
    const buffer = phone === coordinator ? Buffer.from(jpegHead, 'hex') : Buffer.from(onePixelBitmap, 'hex');
    const pages = [1, 2, 3].map((page) => ({ name: `page-${page}`, mimeType: 'image/bmp', buffer }));
    await phone.getByLabel('Photos of the signed list').setInputFiles(pages);
    await phone.getByRole('button', { name: 'Save 1 answer' }).click();
    await phone.getByText('1 answer is saved.').waitFor();
    const kept = readdirSync(server.directory, { recursive: true, encoding: 'utf8' })
      .filter((file) => /evidence.*[\da-f]{64}$/.test(file))
      .map((file) => readFileSync(join(server.directory, file), 'latin1'));
    expect(kept.filter((text) => /^%PDF[^]*\/Count 3>>/.test(text))).toHaveLength(1);
  });

  await step('order the demanded quantity, another one or nothing, and only signed rows are recorded', async () => {
    const { by, supplierId } = village;
    await by.coordinator.does('closeDemand', { purchaseId });
    const schedule = [{ from: '0', unitPrice: birr(90) }];
    const list = { basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const declared = await by.coordinator.does('declareBaseline', { purchaseId, ...list, schedule }, proposals);
    await by.verifier.does('decide', verdict(declared));
    const offer = { purchaseId, supplierId, tiers: schedule, charges: [], expiresAt: '2026-02-01T00:00:00Z', evidence };
    const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
    const award = await by.coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals);
    await by.approver.does('decide', verdict(award));

    await coordinator.goto(`${server.url}/village/purchases/${purchaseId}`);
    await chooseInRow(coordinator, 'Presser 0');
    await send(coordinator, 'Review answers');
    expect(await coordinator.locator('.facts > div').innerText()).toMatch(/Presser 0\s+300 kg/);

    const answers = { 'Presser 0': 'as asked', 'Presser 1': '0', 'Presser 2': '1000' };
    expect((await typeIn(answers)).map((text) => text.replace(/\s+/g, ' '))).toEqual([
      'Presser 0 300 kg, at most 90.00 ETB per kg',
      'Presser 1 Not ordering',
      'Presser 2 1,000 kg, at most 90.00 ETB per kg',
    ]);
    expect(await flawsOf(coordinator)).toEqual([]);
    await save();
    await typeIn({ 'Presser 2': '100' });
    await row('Presser 2')
      .getByText(/1000 kg.*\(waiting for approval\)/)
      .waitFor({ state: 'attached' });
    await save();

    await treasurer.goto(`${server.url}/village/purchases/${purchaseId}`);
    await treasurer.getByRole('button', { name: 'Approve selected' }).waitFor();
    expect(await treasurer.locator('tbody').getByRole('checkbox').count()).toBe(2);
    await treasurer.getByRole('button', { name: 'Approve selected' }).click();
    const expected = [
      'Presser 0: JOINED 300',
      'Presser 1: DECLINED -',
      'Presser 2: JOINED 100',
      'Presser 3: JOINED 200',
    ];
    expect((await eventually(participants, (now) => now.includes(expected[2]!))).sort()).toEqual(expected);
  });

  await step('keep their order if the typed withdrawal is rejected, and the coordinator sees why', async () => {
    await typeIn({ 'Presser 0': '0' });
    await save();
    await treasurer.goto(`${server.url}/village/purchases/${purchaseId}`);
    await treasurer.locator('summary', { hasText: 'Reject…' }).click();
    await treasurer.getByLabel('Why').fill('The paper says 500 kg.');
    await treasurer.getByRole('button', { name: 'Reject request' }).click();
    await treasurer.getByText('The paper says 500 kg.').waitFor();
    await coordinator.goto(`${server.url}/village/purchases/${purchaseId}`);
    const refused = coordinator.locator('section', { hasText: 'Rejected entries' });
    expect(await refused.innerText()).toMatch(/Presser 0, takes its order back\s+.*, The paper says 500 kg\./);
    expect(await participants()).toContain('Presser 0: JOINED 300');
  });

  await step('take an order back, and can say no on their own phone too', async () => {
    await typeIn({ 'Presser 0': '0' });
    await save();
    expect(await participants()).toContain('Presser 0: JOINED 300');
    await treasurer.goto(`${server.url}/village/purchases/${purchaseId}`);
    await treasurer.getByText('The member takes its order back').waitFor();
    await treasurer.getByRole('button', { name: 'Approve', exact: true }).click();
    await member.goto(`${server.url}/village/purchases/${purchaseId}`);
    await member.getByText('Not this time').first().click();
    await member.getByRole('button', { name: 'Not this time' }).click();
    await member.getByText('You are not ordering this time.').waitFor();
    const declined = ['Presser 0: DECLINED 300', 'Presser 3: DECLINED -'];
    const now = await eventually(participants, (listed) => declined.every((entry) => listed.includes(entry)));
    expect(now).toEqual(expect.arrayContaining(declined));
  });
});
