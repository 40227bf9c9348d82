import { moveClock, proposals, repeatLater, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';

const grade = 'fermented';
const harvestDay = '2026-01-20T00:00:00Z';

/** The first member has 200 kg, and the second 400 kg. */
const harvestOf = (memberIndex: number) => ({ grade, quantity: kg(200 * (memberIndex + 1)) });

async function readSale({ by }: Village, id: string, fields: string) {
  const { jointSale } = await by.coordinator.ask(`query ($id: ID!) { jointSale(id: $id) { ${fields} } }`, { id });
  return jointSale;
}

/** The amounts that each member was credited, the smallest first. */
async function readCredits(village: Village, saleId: string): Promise<string[]> {
  const { parts } = await readSale(village, saleId, 'parts(first: 5) { nodes { credited { amount } } }');
  const amounts: string[] = parts.nodes.map((part: { credited: { amount: string } }) => part.credited.amount);
  return amounts.sort((a, b) => Number(a) - Number(b));
}

async function deliver({ by: { inspector }, members }: Village, saleId: string): Promise<void> {
  for (const [index, { by, enterpriseId }] of members.entries()) {
    const slip = { saleId, enterpriseId, ...harvestOf(index), weighedAt: harvestDay, plots: [`P${index}`], evidence };
    await by.does('decide', verdict(await inspector.does('recordSaleDelivery', slip, proposals)));
  }
}

/** Sends all deliveries in one lot, which the buyer accepts. */
async function sendLot(village: Village, saleId: string): Promise<void> {
  const { inspector, coordinator } = village.by;
  const { parts } = await readSale(village, saleId, 'parts(first: 5) { nodes { deliveries { deliveryId: id } } }');
  const deliveries = parts.nodes.flatMap((part: { deliveries: object[] }) => part.deliveries);
  const { lotId } = await inspector.does('sendSaleLot', { saleId, reference: 'Lot 1', deliveries }, 'lotId');
  await coordinator.does('recordSaleLotResult', { lotId, accepted: kg(600), evidence });
}

async function receivePayment({ by: { cashier, treasurer }, supplierId }: Village, amount: number): Promise<void> {
  const party = { kind: 'SUPPLIER', id: supplierId };
  const payment = { party, direction: 'IN', amount: birr(amount), reference: 'Cocoa', paidAt: harvestDay };
  await treasurer.does('decide', verdict(await cashier.does('enterPayments', { payments: [payment] }, proposals)));
}

test('A joint sale finds a buyer for what members promise, and shares the proceeds by weight', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 2);
  const saleId = await openCocoa(village);

  await step('finds a buyer for what the members promise', async () => {
    for (const [index, { by, enterpriseId }] of village.members.entries())
      await by.does('promiseToSell', { saleId, enterpriseId, promised: [harvestOf(index)] });
    await contractCocoa(village, saleId);
    const sale = await readSale(village, saleId, 'promised { value unit } contract { buyer { id } }');
    expect(sale).toEqual({ promised: kg(600), contract: { buyer: { id: village.supplierId } } });
  });

  await step('credits half of the price when a member confirms its weight', async () => {
    await moveClock(server, harvestDay);
    await deliver(village, saleId);
    expect(await readCredits(village, saleId)).toEqual(['300.00', '600.00']);
  });

  await step('shares what the buyer has paid by weight', async () => {
    const { treasurer, verifier } = village.by;
    await sendLot(village, saleId);
    await receivePayment(village, 1_800);
    await moveClock(server, '2026-03-02T00:00:00Z');
    await verifier.does('decide', verdict(await treasurer.does('shareSaleProceeds', { saleId }, proposals)));
    expect(await readCredits(village, saleId)).toEqual(['600.00', '1200.00']);
  });

  await step('shows what a corrected price would change', async () => {
    const preview = 'contractCorrection(prices: ["4", "4"]) { billed { after { amount } } }';
    const { contractCorrection } = await readSale(village, saleId, preview);
    expect(contractCorrection).toEqual({ billed: { after: { amount: '2400.00' } } });
  });
});
