import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, opening } from '../../support/scenes/village';
import { hireRate, pressInService, slot } from '../../support/scenes/workshop';
import { flawsOf } from '../browser/browser';
import { choose, menuEntries, send, signIn, type Page } from '../driver';

const text = (page: Page) => page.locator('main').innerText();
const withdrawal = (proposalId: string) => ({ decisions: [{ proposalId, verdict: 'WITHDRAW' }] });

test('An entry that awaits a second person’s approval can be corrected, replaced or withdrawn by its proposer', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { by, members } = village;
  const { enterpriseId, by: delegate } = members[0]!;
  const [coordinator, verifier, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.verifier,
    by.treasurer,
    delegate,
  ]);
  const at = (path: string) => `${server.url}/village/${path}`;
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
  const assetId = await pressInService(village, { approval: 'REQUIRED' });
  const waitingFor = async (person: typeof delegate) =>
    (await person.ask('{ proposals { id kind } }', {}, by.coordinator.token)).proposals;

  await step('is corrected in its form, which is filled in', async () => {
    await coordinator.goto(at(`purchases/${purchaseId}`));
    const typo = { 'From quantity (kg)': '0', 'ETB per kg': '8.90', 'Shop or source': 'Merkato' };
    await send(coordinator, 'Save shop price', typo);
    await send(coordinator, 'Enter it again');
    const form = coordinator.locator('form#draft');
    expect(Number(await form.getByLabel('ETB per kg').first().inputValue())).toBe(8.9);
    expect(await form.getByLabel('Shop or source').inputValue()).toBe('Merkato');
    await send(coordinator, 'Save shop price', { 'ETB per kg': '89' });
    await verifier.goto(at('tasks'));
    expect(await text(verifier)).toContain('89.00');
    expect(await text(verifier)).not.toContain('8.90');
  });

  await step('is replaced by a second entry of the same thing', async () => {
    const quote = { basis: 'STANDALONE', source: 'Merkato', quotedAt: '2026-01-04T00:00:00Z', evidence };
    await by.coordinator.does('declareBaseline', {
      purchaseId,
      ...quote,
      schedule: [{ from: '0', unitPrice: birr(98) }],
    });
    await verifier.goto(at('tasks'));
    expect(await text(verifier)).toContain('98.00');
    expect(await text(verifier)).not.toContain('89.00');
  });

  await step('is withdrawn by its proposer alone, and reads as withdrawn', async () => {
    const [{ id }] = await waitingFor(by.verifier);
    expect(await by.verifier.isRefused('decide', withdrawal(id))).toBe('NOT_PERMITTED');
    await coordinator.goto(at('tasks'));
    expect(await flawsOf(coordinator)).toEqual([]);
    await send(coordinator, 'Withdraw');
    await verifier.goto(at('tasks'));
    expect(await text(verifier)).not.toContain('98.00');
    await coordinator.goto(at('tasks/done'));
    expect((await text(coordinator)).match(/Withdrawn/g)).toHaveLength(3);
    expect(await text(coordinator)).not.toContain('Rejected');
    await coordinator.goto(at('audit/history'));
    expect(await text(coordinator)).toContain('withdrew an entry before it took effect');
  });

  await step('can be entered again from the list of decided requests', async () => {
    await coordinator.goto(at('tasks/done'));
    expect(await coordinator.locator(`a[href*="purchases/${purchaseId}?again="]`).count()).toBeGreaterThan(0);
  });

  await step('leads to no form for a new record, if it corrects an approved one', async () => {
    const declared = await by.coordinator.does('declareHireBaseline', { assetId, ...hireRate }, proposals);
    await by.verifier.does('decide', verdict(declared));
    const { sharedAsset } = await by.verifier.ask(`{ sharedAsset(id: "${assetId}") { hireBaselines { id } } }`);
    const correction = { ...hireRate, rate: birr(310), corrects: sharedAsset.hireBaselines[0].id };
    await by.coordinator.does('declareHireBaseline', { assetId, ...correction });
    await coordinator.goto(at('tasks'));
    expect(await menuEntries(coordinator)).toEqual(['Withdraw']);
    await send(coordinator, 'Withdraw');
  });

  await step('is withdrawn by a member, if it is its request', async () => {
    await delegate.does('requestBooking', { assetId, enterpriseId, ...slot(7, '09:00', '11:00') });
    await member.goto(at(`equipment/${assetId}`));
    await send(member, 'Withdraw');
    const own = await delegate.ask('{ proposals(mine: true) { kind isWithdrawn } }');
    expect(own.proposals).toEqual([{ kind: 'BOOKING', isWithdrawn: true }]);
  });

  await step('reads as withdrawn in the books, if it is a payment', async () => {
    const party = { kind: 'MEMBER', id: enterpriseId };
    const payment = { party, direction: 'IN', amount: birr(70), reference: 'Dues', paidAt: '2026-01-05T00:00:00Z' };
    await by.treasurer.does('enterPayments', { payments: [{ ...payment, evidence }] });
    await treasurer.goto(at('tasks'));
    await send(treasurer, 'Withdraw');
    await treasurer.goto(at('money/payments?show=rejected'));
    expect(await treasurer.getByRole('row').filter({ hasText: 'Withdrawn' }).count()).toBe(1);
  });

  await step('can only be rejected, once it can’t be approved any more', async () => {
    await by.coordinator.does('declareHireBaseline', { assetId, ...hireRate });
    const retirement = await by.coordinator.does('retireAsset', { assetId, reason: 'It broke.' }, proposals);
    await by.treasurer.does('decide', verdict(retirement));
    await verifier.goto(at('tasks'));
    expect(await text(verifier)).toContain('This can’t be approved as it is.');
    expect(await verifier.getByRole('button', { name: 'Approve' }).count()).toBe(0);
    await send(verifier, 'Reject request', { Why: 'The press is gone.' });
    expect(await waitingFor(by.verifier)).toEqual([]);
  });
});

test('One request of a list is rejected from its row’s menu, and those that need a login get cards', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const [page] = await signIn(server, village, [village.by.treasurer]);
  for (const { personId } of village.members)
    await village.by.coordinator.does('grantRole', { personId, role: 'VERIFIER' });
  await page.goto(`${server.url}/village/tasks`);
  await choose(page, 'Reject request', page.getByRole('row').filter({ hasText: 'Presser 1' }));
  await send(page, 'Reject request', { Why: 'Not elected.' });
  await expect(send(page, 'Approve selected')).rejects.toThrow('signs in with a login');
  const questions = await page.locator('.approval h2').allInnerTexts();
  expect(
    questions
      .join()
      .match(/Presser \d/g)
      ?.toSorted(),
  ).toEqual(['Presser 0', 'Presser 2']);
  await expect(send(page, 'Approve')).rejects.toThrow('signs in with a login');
  expect(await page.getByLabel('Their login').count()).toBe(1);
});
