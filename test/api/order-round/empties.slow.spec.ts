import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { opened, proposed } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';

test('The treasurer’s firm gets its deposits back with their tax, and another member approves an excess', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const { enterpriseId, by: delegate } = village.members[0]!;
  const { agreementId } = await proposed(village, undefined, { freight: birr(0) });
  const sizes = { unit: 'crate', unitDecimals: 0, step: '1', caseSize: '1' };
  const prices = { tiers: [{ from: '0', unitPrice: birr(10) }], taxRate: '0', deposit: birr(1), depositTaxRate: '0.2' };
  const article = { code: 'JUICE', name: 'Juice', ...sizes, ...prices };
  await treasurer.does(
    'decide',
    verdict(await coordinator.does('proposePriceChange', { agreementId, article }, proposals)),
  );

  async function billTwoCrates(number: number) {
    const roundId = await opened(village, agreementId, number);
    await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'JUICE', quantity: '2' }] });
    await coordinator.does('changeRoundDeadline', { roundId });
    await coordinator.does('placeRoundOrder', { roundId });
    await coordinator.does('recordRoundReceipt', { roundId, lines: [] });
    await treasurer.does('billRound', { roundId, isBeforeInvoice: true });
    return roundId;
  }

  const firstId = await billTwoCrates(1);
  const mandate = { enterpriseId, personId: await personOf(treasurer), scopes: ['COMMIT'], evidence };
  const appointed = await coordinator.does('appointDelegate', mandate, proposals);
  await delegate.does('decide', verdict(appointed, 'FOR', undefined, { subject: 'treasurer@village' }));

  const roundId = await opened(village, agreementId, 2);
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('skipRoundOrder', { roundId });
  const takeBack = (quantity: number, inRound = roundId) =>
    coordinator.does(
      'recordRoundEmpties',
      { roundId: inRound, enterpriseId, byDeposit: { deposit: birr(1), quantity } },
      proposals,
    );
  expect((await takeBack(2))['proposals']).toEqual([]);
  await village.members[1]!.by.does('decide', verdict(await takeBack(1)));
  await treasurer.does('billRound', { roundId });

  await caughtUp(server);
  const { orderRound } = await treasurer.ask(`{ orderRound(id: "${roundId}") { billing { total { amount } } } }`);
  expect(orderRound.billing.total.amount).toBe('-3.60');

  // The member pays two more deposits, and they are claimed in two rounds at once.
  await billTwoCrates(3);
  const entries = await Promise.all([takeBack(2, firstId), takeBack(2)]);
  expect(entries.flatMap((entry) => entry['proposals'])).toHaveLength(1);
}, 120_000);
