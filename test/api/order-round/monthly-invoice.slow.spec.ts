import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, type Village } from '../../support/scenes/village';

const prices = 'Code\tName\tUnit\tPrice\tDeposit\tVAT\nJ1\tJuice\tcrate\t10.00\t3.00\t0%';

/** 22 crates come for the price of 20. */
async function receiveCrates(village: Village, agreementId: string, number: number): Promise<string> {
  const { coordinator, inspector } = village.by;
  const { enterpriseId, by: member } = village.members[0]!;
  const juice = (quantity: string) => [{ article: 'J1', quantity }];
  const roundId = await opened(village, agreementId, number);
  await member.does('setBasket', { roundId, enterpriseId, lines: juice('20') });
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await inspector.does('recordRoundReceipt', { roundId, lines: juice('22'), freeGoods: juice('2') });
  return roundId;
}

test('One invoice for several rounds may have the deposits on free crates, or not', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { agreementId } = await agreed(village, prices, { freight: birr(0) });
  for (const [index, part] of [260, 266].entries()) {
    const roundId = await receiveCrates(village, agreementId, 2 * index + 1);
    const otherRoundId = await receiveCrates(village, agreementId, 2 * index + 2);
    await caughtUp(server);
    const invoice = { roundId, otherRoundIds: [otherRoundId], number: `M-${index}`, total: birr(2 * part), evidence };
    await village.by.treasurer.does('recordRoundInvoice', invoice);
    for (const id of [roundId, otherRoundId]) {
      const { orderRound } = await village.by.treasurer.ask(
        `{ orderRound(id: "${id}") { invoices { total { amount } } } }`,
      );
      expect(orderRound.invoices).toEqual([{ total: { amount: `${part}.00` } }]);
    }
  }
});
