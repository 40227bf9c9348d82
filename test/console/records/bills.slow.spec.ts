import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found } from '../../support/scenes/village';
import { signIn, type Page } from '../driver';
import { fill, press } from './record-form';

test('The bills of a past purchase are paid with two forms, and are kept out of the opening list', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const billed = flour(village, {
    settlement: 'BILLED',
    reference: 'M-1',
    rows: recordRows(village, 1, 1, 1, 1, 1, 1),
  });
  const entered = await by.coordinator.does('recordJointAction', billed, `recordId ${proposals}`);
  const { recordId } = entered;
  await by.treasurer.does('decide', verdict(entered));
  await by.coordinator.doesApproved('recordJointAction', { ...billed, corrects: recordId, amount: birr(570) });
  const [treasurer, coordinator, member] = await signIn(server, village, [
    by.treasurer,
    by.coordinator,
    members[0]!.by,
  ]);
  async function read(page: Page, path: string): Promise<string> {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return page.getByRole('main').innerText();
  }

  await step('names the bills, and shows a member only its own', async () => {
    expect(await read(treasurer, 'money/pay')).toContain('Flour, Invoice M-1');
    expect(await read(treasurer, `print/statement/${members[0]!.enterpriseId}`)).toContain('Flour');
    expect(await read(member, 'money')).toContain('Flour');
    await read(member, `recorded/${recordId}`);
    expect(await member.getByRole('table', { name: 'Open bills' }).getByRole('link').count()).toBe(1);
    expect(await member.getByRole('table', { name: 'Open bills' }).innerText()).toContain('You owe');
  });

  await step('enters seven payments with their days, and keeps a refused row as it was typed', async () => {
    await read(treasurer, `recorded/${recordId}`);
    await treasurer.getByRole('link', { name: 'Record payments' }).click();
    for (const field of await treasurer.getByLabel('Paid on').all()) await field.fill('2025-11-20');
    await fill(treasurer, { 'Paid on, Seed Union': '2026-11-21' });
    await treasurer.getByLabel('Money received into').selectOption('CASH');
    await press(treasurer, 'Send for approval');
    expect(await treasurer.getByRole('alert').innerText()).toContain('Seed Union');
    expect(await treasurer.getByLabel('Paid on').inputValue()).toBe('2026-11-21');
    await fill(treasurer, { 'Paid on': '2025-11-21' });
    await press(treasurer, 'Send for approval');
  });

  await step('approves them at once', async () => {
    await read(coordinator, `recorded/${recordId}`);
    await coordinator.getByRole('link', { name: 'Approve payments' }).click();
    await press(coordinator, 'Approve selected');
    expect(await read(coordinator, `recorded/${recordId}`)).not.toContain('Open bills');
    const query = '{ accountItems(first: 9, kinds: [PAYMENT_IN, PAYMENT_OUT]) { nodes { paidAt through } } }';
    expect((await by.treasurer.ask(query)).accountItems.nodes).toEqual([
      ...members.map(() => ({ paidAt: '2025-11-19T21:00:00.000Z', through: 'CASH' })),
      { paidAt: '2025-11-20T21:00:00.000Z', through: 'BANK' },
    ]);
  });

  await step('warns the approver of an opening list, and then bills only after its day', async () => {
    const list = { datedAt: '2025-11-13T21:00:00Z', lines: [{ kind: 'BANK', amount: birr(900) }] };
    const opening = await by.treasurer.does('proposeOpeningList', list, `batchId ${proposals}`);
    expect(await read(coordinator, `money/batches/${opening['batchId']}`)).toMatch(/count twice\.\s*Flour/);
    await by.coordinator.does('decide', verdict(opening));
    const next = { ...billed, reference: 'M-2' };
    expect(await by.coordinator.isRefused('recordJointAction', next)).toBe('BILLED_BEFORE_OPENING');
    await by.coordinator.does('recordJointAction', { ...next, happenedAt: '2025-11-15T09:00:00Z' });
    await by.coordinator.does('recordJointAction', { ...billed, corrects: recordId });
  });
});
