import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { personOf, press } from '../../support/scenes/workshop';
import { lookAt } from '../browser/browser';
import { choose, signIn } from '../driver';
import { approve, shows } from '../kinds/mending';

test('Pages show what the association kept or bore, with its running costs beside it', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { coordinator, treasurer } = village.by;
  const member = village.members[0]!;
  const { assetId } = await coordinator.does('registerAsset', press(village, await personOf(member.by)), 'assetId');
  const purchase = { price: birr(3000), donated: birr(500), salvage: birr(0), lifeYears: 10 };
  await coordinator.doesApproved('recordAcquisition', { assetId, ...purchase });
  await moveClock(server, '2026-03-10T08:00:00Z');
  await treasurer.doesApproved('enterExpense', {
    category: 'RENT',
    amount: birr(120),
    paidAt: '2026-03-09T07:30:00Z',
    reason: 'March.',
    reference: 'V-1',
    evidence,
  });
  const [page, approver] = await signIn(server, village, [coordinator, treasurer]);
  const tasks = `${server.url}/village/tasks`;
  const machine = `${server.url}/village/equipment/${assetId}`;
  const results = `${server.url}/village/results/details`;

  async function expectOnEveryPage(lines: RegExp): Promise<void> {
    await caughtUp(server);
    for (const path of ['/results/details', `/equipment/${assetId}/finances`, '/audit/savings'])
      await shows(page, `${server.url}/village${path}`, lines);
  }

  await step('a scrapped machine is its cost, and the gift is no saving', async () => {
    await page.goto(`${machine}/settings`);
    await choose(page, 'Retire it for good');
    expect(await page.content()).toContain('Its remaining value of 2,947.40');
    await coordinator.does('retireAsset', { assetId, reason: 'It broke.' });
    await shows(approver, tasks, /Retire this equipment\?[^]*Remaining value written off\s+2,947\.40/);
    await approve(approver, tasks);
    await shows(
      page,
      `${machine}/finances`,
      /less costs\s+.52\.60[^]*written off\s+.2,947\.40[^]*Gain or loss\s+.3,000\.00/,
    );
    await expectOnEveryPage(/Association’s gain or loss\s+.3,000\.00[^]*Not counted as a saving\s+.500\.00/);
  });

  await step('it keeps what a sale brings beyond the price', async () => {
    await coordinator.does('retireAsset', { assetId, reason: 'A collector came.', salePrice: birr(3800) });
    await shows(approver, `${server.url}/village`, 'Approve the sale price');
    expect(await shows(approver, tasks, /Approve the sale price[^]*3,800\.00/)).not.toContain('Retire this');
    await approve(approver, tasks);
    await shows(page, `${machine}/finances`, /Sold for\s+3,800\.00[^]*Gain or loss\s+800\.00/);
    await shows(approver, `${server.url}/village/money/payments`, 'Depreciation');
    await expectOnEveryPage(/Association’s gain or loss\s+800\.00[^]*Not counted as a saving\s+.500\.00/);
    await shows(page, results, 'running costs of 120.00');
    await lookAt(page, async (shown) => {
      for (const width of [360, 1280]) {
        await shown.setViewportSize({ width, height: 800 });
        expect(await shown.locator('html').evaluate(({ scrollWidth }) => scrollWidth)).toBe(width);
      }
    });
  });

  await step('running costs follow the period, and are absent under a filter and for a member', async () => {
    const ask = async (filter: string, person = treasurer) =>
      (await person.ask(`{ results(${filter}) { runningCosts { amount } } }`)).results.runningCosts;
    expect(await ask('periodStartsAt: "2026-03-01T00:00:00Z"')).toEqual({ amount: '120.00' });
    expect(await ask('periodEndsAt: "2026-03-01T00:00:00Z"')).toEqual({ amount: '0.00' });
    expect(await ask('asOf: "2026-03-10T07:00:00Z"')).toEqual({ amount: '0.00' });
    expect(await ask('kind: SHARED_ASSET')).toBeNull();
    expect(await ask(`enterpriseId: "${member.enterpriseId}"`, member.by)).toBeNull();
  });
});
