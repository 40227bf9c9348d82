import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, evidence, found } from '../../support/scenes/village';
import { describeInBrowser, lookAt } from '../browser/browser';
import { signIn } from '../driver';
import { greatestHeight, heightWithEightRows } from '../driver/clutter';

describeInBrowser('The page of a billed record with eight members', () => {
  it('stays short for both officers, from its entry to its withdrawal', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await found(server, 'village', 8, ['coordinator', 'treasurer']);
    const { coordinator, treasurer } = village.by;
    const pages = await signIn(server, village, [coordinator, treasurer]);
    const rows = recordRows(village, 10, 20, 30, 40, 100, 100, 100, 200);
    const paidBy = (total: number) => [{ enterpriseId: rows[1]!.enterpriseId, amount: birr(total) }];
    const input = flour(village, { rows, paidBy: paidBy(561), settlement: 'BILLED', reference: 'M-1', tax: birr(51) });
    const entry = await coordinator.does('recordJointAction', input, `recordId ${proposals}`);
    const { recordId } = entry;
    const tooLong: string[] = [];
    async function measure(phase: string): Promise<void> {
      await caughtUp(server);
      for (const page of pages) {
        await page.goto(`${server.url}/village/recorded/${recordId}`);
        await lookAt(page, async (shown) => {
          await shown.setViewportSize({ width: 1_280, height: 800 });
          const height = await shown.evaluate(heightWithEightRows);
          if (height > greatestHeight) tooLong.push(`${phase}: ${height} px`);
        });
      }
    }

    await measure('entry');
    await treasurer.does('decide', verdict(entry));
    const { by, enterpriseId } = village.members[0]!;
    await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'It was dearer.' });
    await measure('objection');
    const correction = await coordinator.does(
      'recordJointAction',
      { ...input, corrects: recordId, amount: birr(500), paidBy: paidBy(581), evidence },
      proposals,
    );
    await measure('correction');
    await treasurer.does('decide', verdict(correction));
    await coordinator.does('withdrawRecordedAction', { recordId, reason: 'Entered twice.' });
    await measure('withdrawal');
    expect(tooLong).toEqual([]);
  });
});
