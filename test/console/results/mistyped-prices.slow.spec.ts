// A price alone that was mistyped in January is corrected in March.
import { sumBy } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { step } from '../../support/harness/story';
import { buyerPays, cocoaBilled } from '../../support/scenes/cocoa';
import { billed, opened } from '../../support/scenes/mill';
import { birr, evidence } from '../../support/scenes/village';
import { hireRate, local, pressInService, slot } from '../../support/scenes/workshop';
import { choose, send, signIn } from '../driver';
import { approve, correct, openInRow, shows } from '../kinds/mending';
import { begin, type Scene } from './own-bills';
import { chooseInRow } from '../purchases/correcting';

const march = '2026-03-20T08:00:00Z';

/** What January's bills would have cost alone, by `results` and by `savings`. */
async function readAlone({ server, village }: Scene): Promise<number[]> {
  await caughtUp(server);
  const { results, savings } = await village.by.coordinator.ask(`{
    results(periodStartsAt: "2026-01-01T00:00:00Z", periodEndsAt: "2026-02-01T00:00:00Z") { savings { baselineCost { amount } } }
    savings { realised { baselineCost { amount } } } }`);
  const realised = savings.map((entry: { realised: object }) => entry.realised);
  return [results.savings, realised].map((rows: { baselineCost: { amount: string } }[]) =>
    sumBy(rows, (row) => Number(row.baselineCost.amount)),
  );
}

/** Agrees on a list with this shop price of salt, and bills 100 pieces in a round. */
async function buySalt({ village, member }: Scene, number: number, shopPrice: string) {
  const { by, supplierId } = village;
  const text = `Code\tName\tUnit\tPrice\tVAT\tShop price\nS1\tSalt\tpiece\t5.00\t0%\t${shopPrice}`;
  const { priceListId } = await by.coordinator.does('importPriceListFile', { supplierId, text }, 'priceListId');
  const terms = { freight: birr(30), ceiling: birr(100_000), expiresAt: '2026-12-31T00:00:00Z' };
  const pricesAlone = { quotedAt: '2026-01-04T00:00:00Z', evidence };
  const version = { supplierId, code: 'MILL', priceListId, terms, evidence, pricesAlone };
  const proposal = await by.coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  await by.approver.does('decide', verdict(proposal));
  const { agreementId } = proposal;
  const roundId = await opened(village, agreementId, number);
  await member.by.does('setBasket', {
    roundId,
    enterpriseId: member.enterpriseId,
    lines: [{ article: 'S1', quantity: '100' }],
  });
  await billed(village, roundId, `A-${number}`);
  return { agreementId, priceListId, roundId };
}

test('Two people correct a shop price in all rounds that copied it, and in no round with another price', async () => {
  const scene = await begin();
  const { server, village } = scene;
  const { by } = village;
  await buySalt(scene, 1, '6.80');
  await buySalt(scene, 2, '8.60');
  const { agreementId, priceListId, roundId } = await buySalt(scene, 3, '8.60');
  await buySalt(scene, 4, '7.00');
  await buySalt(scene, 5, '8.60');
  await moveClock(server, march);
  const [coordinator, verifier] = await signIn(server, village, [by.coordinator, by.verifier]);
  const agreement = `${server.url}/village/rounds/${agreementId}`;

  await step('the coordinator finds the form from the round', async () => {
    await coordinator.goto(`${server.url}/village/rounds/${roundId}`);
    await choose(coordinator, 'Correct a mistyped shop price');
    await chooseInRow(coordinator, 'Salt', 'Correct the shop price');
    await coordinator.getByLabel('Shop price without tax').fill('6.80');
    await coordinator.getByLabel('Reason').fill('Two digits were swapped.');
    await coordinator.getByRole('button', { name: 'Send for approval' }).click();
    await coordinator.getByLabel('Yes, correct it').check();
    await send(coordinator, 'Send for approval');
    expect(await readAlone(scene)).toEqual([3960, 3960]);
  });

  await step('the approver sees both prices and the rounds', async () => {
    await shows(verifier, agreement, /8.60[^]*6.80[^]*Salt[^]*calculated again:?\s+MILL-2, MILL-3\s/);
    await approve(verifier, agreement);
    expect(await readAlone(scene)).toEqual([3600, 3600]);
    expect(await scene.read(`/rounds/${roundId}`)).toMatch(/Your bill 530.00 ETB You saved 150.00.* Salt 5.00 6.80/);
  });

  await step('a second correction by the API leaves the round alone whose price was always right', async () => {
    const correction = { agreementId, priceListId, article: 'S1', priceAlone: birr('6.90'), reason: 'Misread.' };
    await by.approver.does('decide', verdict(await by.coordinator.does('correctPriceAlone', correction, proposals)));
    expect(await readAlone(scene)).toEqual([3620, 3620]);
  });

  await step('the replay of the log gives the corrected saving', async () => {
    const { replayIndicators } = await by.coordinator.ask(
      '{ replayIndicators { state { field after { money { amount } } } } }',
    );
    const saved = replayIndicators.state.find(({ field }: { field: string }) => field === 'saved');
    expect(Number(saved.after[0].money.amount)).toBe(3620 - 5 * 530);
  });
});

/** Declares a hire price, under which the member then uses the press for an hour. */
async function usePress({ server, village: { by }, member }: Scene, assetId: string, day: number, rate: number) {
  const declaration = { assetId, ...hireRate, rate: birr(rate) };
  await by.verifier.does('decide', verdict(await by.coordinator.does('declareHireBaseline', declaration, proposals)));
  const booking = { assetId, enterpriseId: member.enterpriseId, ...slot(day, '09:00', '10:00') };
  const { bookingId } = await member.by.does('requestBooking', booking, 'bookingId');
  await moveClock(server, local(day, '09:00'));
  await by.inspector.does('recordHandOver', { bookingId, condition: 'GOOD' });
  await moveClock(server, local(day, '10:00'));
  await by.inspector.does('recordReturn', { bookingId, condition: 'GOOD' });
}

test('Two people correct an earlier hire price of a retired machine twice, and the later price stays', async () => {
  const scene = await begin();
  const { server, village } = scene;
  const assetId = await pressInService(village);
  await usePress(scene, assetId, 7, 96);
  await usePress(scene, assetId, 8, 80);
  await moveClock(server, march);
  await village.by.coordinator.doesApproved('retireAsset', { assetId, reason: 'Worn out.' });
  const [coordinator, verifier] = await signIn(server, village, [village.by.coordinator, village.by.verifier]);
  const address = `${server.url}/village/equipment/${assetId}`;
  for (const [wrong, right] of [
    [96, 68],
    [68, 69],
  ] as const) {
    await shows(coordinator, address, 'Retired');
    await openInRow(coordinator, 'Hired elsewhere until', 'Correct');
    await correct(coordinator, { 'Hire price without tax': String(right) });
    await shows(verifier, address, new RegExp(`${wrong}.00[^]*${right}.00[^]*calculated again:?\\s+1\\s`));
    await approve(verifier, address);
    expect(await readAlone(scene)).toEqual([right + 80, right + 80]);
  }
});

test('Corrected traders’ prices count once another person has seen them and shared the proceeds again', async () => {
  const scene = await begin();
  const { server, village } = scene;
  const { by } = village;
  const saleId = await cocoaBilled(village);
  await buyerPays(server, village, 300);
  await by.treasurer.does('shareSaleProceeds', { saleId });
  await moveClock(server, march);
  const notedAt = '2026-01-05T00:00:00Z';
  const prices = ['fermented', 'ordinary'].map((grade) => ({ grade, unitPrice: birr('2.5') }));
  await by.verifier.does('noteGatePrices', { saleId, prices, notedAt, wrongNotedAt: notedAt, evidence });
  expect(await readAlone(scene)).toEqual([200, 200]);
  const [treasurer] = await signIn(server, village, [by.treasurer]);
  await shows(treasurer, `${server.url}/village/sales/${saleId}`, /were 2.00.* now 2.50.* from 200.00.* to 250.00/);
  await send(treasurer, 'Share proceeds');
  expect(await readAlone(scene)).toEqual([250, 250]);
});
