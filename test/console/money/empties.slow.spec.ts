import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { opened, proposed } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';

/** The first member buys ten crates of juice, and returns four. */
async function refundCrates(village: Awaited<ReturnType<typeof found>>) {
  const { coordinator, treasurer, approver } = village.by;
  const { enterpriseId, by: delegate } = village.members[0]!;
  const { agreementId } = await proposed(village, undefined, { freight: birr(0) });
  const sizes = { unit: 'crate', unitDecimals: 0, step: '1', caseSize: '1' };
  const prices = { tiers: [{ from: '0', unitPrice: birr(10) }], taxRate: '0', deposit: birr(3) };
  const article = { code: 'JUICE', name: 'Juice', ...sizes, ...prices };
  const change = await coordinator.does('proposePriceChange', { agreementId, article }, proposals);
  await approver.does('decide', verdict(change));
  const roundId = await opened(village, agreementId, 1);
  await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'JUICE', quantity: '10' }] });
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await coordinator.does('recordRoundReceipt', { roundId, lines: [] });
  await coordinator.does('recordRoundEmpties', { roundId, enterpriseId, lines: [{ article: 'JUICE', quantity: '4' }] });
  await treasurer.does('billRound', { roundId, isBeforeInvoice: true });
  return roundId;
}

test('Returned crates follow their basket, and stay in the books until two people give them up', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const roundId = await refundCrates(village);
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  async function read(page: Page, path: string) {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return page.getByRole('main').innerText();
  }

  await step('the approver of a move sees the crates', async () => {
    const [fromEnterpriseId, enterpriseId] = village.members.map((member) => member.enterpriseId);
    await village.by.coordinator.does('moveRoundBasket', { roundId, fromEnterpriseId, enterpriseId, evidence });
    expect(await read(treasurer, `rounds/${roundId}`)).toMatch(/Returned empties that move too[^]*Juice/);
    await send(treasurer, 'Approve');
    expect(await read(treasurer, 'money/receive')).toMatch(/Presser 1[^]*118\.00/);
  });

  await step('the statement has the claim, and the closing asks about it', async () => {
    expect(await read(treasurer, 'money/statement')).toMatch(/suppliers owe for empties\s+12\.00/);
    expect(await read(treasurer, 'money/close-year')).toMatch(/still in the store\?\s*12\.00/);
  });

  await step('two people give it up, and can withdraw that', async () => {
    await read(treasurer, 'money/empties');
    await treasurer.getByLabel('What happened to the deposit').selectOption('LOSS');
    await send(treasurer, 'Record the entry', { Reason: 'The crates broke.' });
    expect(await read(coordinator, 'money/confirm')).toMatch(/−12\.00 in deposits on empties, \+12\.00 as a loss/);
    expect(await coordinator.getByLabel('Select Village').isChecked()).toBe(false);
    const { proposals: waiting } = await village.by.coordinator.ask(`{ ${proposals} }`);
    await village.by.coordinator.does('decide', verdict({ proposals: waiting }));
    expect(await read(treasurer, 'money/statement')).toMatch(/Written off\s+12\.00/);
    expect(await read(treasurer, 'results/details')).toMatch(
      /Association’s gain or loss\s+.12\.00[^]*once it is given up/,
    );
    await read(treasurer, 'money/payments?show=corrections');
    const entry = treasurer.getByRole('row').filter({ hasText: 'The crates broke.' });
    await treasurer.goto(server.url + (await entry.locator('a[href*="/items/"]').first().getAttribute('href')));
    expect(await treasurer.content()).toContain('reverseItem');
  });
}, 120_000);
