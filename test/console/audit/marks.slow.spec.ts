import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { agreed, millPrices } from '../../support/scenes/mill';
import { birr, found } from '../../support/scenes/village';
import { download } from '../browser/browser';
import { signIn } from '../driver';

it('Audit warnings and findings state the facts behind them on the pages, in the report and in the download', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { coordinator, treasurer } = village.by;
  await agreed(village);
  await moveClock(server, '2026-04-01T08:00:00.000Z');
  await agreed(village, millPrices.replace('100.00', '160.00').replace('120.00', '190.00'));
  const evidence = { uri: 'file:ink.pdf', sha256: 'b'.repeat(64) };
  const ink = { category: 'OFFICE', amount: birr(150), reason: 'Ink', evidence };
  for (const paidAt of ['2026-01-16T08:00:00Z', '2026-03-30T08:00:00Z'])
    await coordinator.doesApproved('enterExpense', { ...ink, paidAt });
  for (const paymentDueDays of [90, 30]) await coordinator.doesApproved('changeRules', { paymentDueDays });
  await caughtUp(server);
  const [page] = await signIn(server, village, [treasurer]);
  const textAt = async (path: string) => {
    await page.goto(`${server.url}/village/audit/${path}`);
    return (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');
  };

  const shown = [await textAt('report'), await textAt('review'), (await download(page, 'CSV')).text];
  for (const text of shown) {
    expect(text).toMatch(/White flour: the price rose from 100\.00\sETB to 160\.00\sETB, by 60%\./);
    expect(text).toMatch(/Also in entry \d+ of 16 January 2026: 150\.00\sETB, “Ink”\./);
    expect(text).toContain('It is dated 75 days before its entry.');
  }
  expect(await textAt('findings')).toContain('was loosened from “30” to “90”');
});
