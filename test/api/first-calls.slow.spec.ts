import { moveClock } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { birr, evidence, found, opening } from '../support/scenes/village';

test('An app that sends dates without times', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { coordinator } = village.by;
  const { enterpriseId } = village.members[0]!;
  const rows = village.members.map((member) => ({ enterpriseId: member.enterpriseId, quantity: '5' }));
  const purchase = { kind: 'PURCHASE', title: 'Cloth', settlement: 'OUTSIDE', unit: 'm', amount: birr(80), evidence };
  const record = (happenedAt: string) =>
    coordinator.say('recordJointAction', { ...purchase, rows, happenedAt, idempotencyKey: happenedAt }, 'recordId');
  // In Addis Ababa, 6 January has just begun.
  await moveClock(server, '2026-01-05T21:01:00Z');

  await step('is told the server’s time if a day is in the future, also once the document is compiled', async () => {
    const message = expect.stringContaining('It is now 2026-01-06 00:01 (Africa/Addis_Ababa) on the server.');
    for (let count = 0; count < 13; count++) {
      const { userErrors } = await record('2026-01-07');
      expect(userErrors).toEqual([{ code: 'OCCURRED_IN_THE_FUTURE', path: 'happenedAt', message }]);
    }
  });

  await step('records today, and gets the same answer to a repeat on the next day', async () => {
    const { recordId, userErrors } = await record('2026-01-06');
    expect(userErrors).toEqual([]);
    await moveClock(server, '2026-01-07T09:00:00Z');
    expect(await record('2026-01-06')).toMatchObject({ recordId, userErrors });
  });

  await step('sets a deadline at the end of today', async () => {
    const input = opening(village, { demandClosesAt: '2026-01-07' });
    const { purchaseId } = await coordinator.does('openBulkPurchase', input, 'purchaseId');
    const { bulkPurchase } = await coordinator.ask(
      `{ bulkPurchase(id: "${purchaseId}") { terms { demandClosesAt } } }`,
    );
    expect(bulkPurchase.terms.demandClosesAt).toBe('2026-01-07T21:00:00.000Z');
  });

  await step('asks about today and this year, with literals and variables', async () => {
    const query = `query ($today: DateTime, $enterpriseId: ID!) {
      results(periodStartsAt: $today, periodEndsAt: $today, asOf: $today) { __typename }
      reliability(enterpriseId: $enterpriseId, asOf: $today) { __typename }
      trialBalance(asOf: $today) { __typename }
      annualStatement(yearEndsAt: "2026-12-31") { __typename }
    }`;
    for (let count = 0; count < 13; count++)
      expect(Object.values(await coordinator.ask(query, { today: '2026-01-07', enterpriseId }))).not.toContain(null);
  });

  await step('is told to send a time for a booking', async () => {
    const input = { actionId: 'asset_press', rows: [{ enterpriseId, start: '2026-01-08' }] };
    expect((await coordinator.say('recordPhoneOrders', input)).userErrors).toEqual([
      { code: 'INVALID_INPUT', path: 'rows.0.start', message: expect.stringContaining('"2026-01-08T09:30:00+03:00"') },
    ]);
  });

  await step('is told the refused row if none of its fields is at fault', async () => {
    const lines = [{ article: 'FLOUR', quantity: '1' }];
    const input = { actionId: 'round_nowhere', rows: [{ enterpriseId, lines }] };
    const { userErrors } = await coordinator.say('recordPhoneOrders', input);
    expect(userErrors).toMatchObject([{ code: 'NOT_FOUND', path: 'rows.0' }]);
  });
});
