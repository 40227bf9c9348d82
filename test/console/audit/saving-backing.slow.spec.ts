import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { birr, found, giveRole } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { layoutFaultsOf } from '../browser/faults';
import { signIn } from '../driver';
import { shows } from '../kinds/mending';

test('A group without turnover records a purchase that saves 54,000', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  const member = village.members[0]!.by;
  const home = `${server.url}/village`;
  const day = '2026-01-03T08:00:00Z';
  const figures = { amount: birr(60_000), costs: undefined, priceAlone: birr(190), happenedAt: day, comparedAt: day };
  const invoice = { uri: `https://example.org/${'1'.repeat(60)}.pdf`, sha256: 'b'.repeat(64) };
  await coordinator.doesApproved('recordJointAction', flour(village, { ...figures, evidence: invoice }));
  await caughtUp(server);
  const { jointActions } = await member.ask(
    '{ jointActions(first: 1) { nodes { id savingBacking { inBooks { amount } } } } }',
  );
  const [{ id, savingBacking }] = jointActions.nodes;
  expect(savingBacking).toBeNull();

  await step('auditors see that it has only the officers’ word', async () => {
    const permits = [
      ['full', {}, 'savings'],
      ['limited', { actions: [id] }, `savings/${id}`],
    ] as const;
    for (const [name, limit, trace] of permits) {
      const role = { role: 'AUDITOR', scope: { purpose: 'Grant', ...limit }, end: '2026-06-01T00:00:00Z' };
      const [page] = await signIn(server, village, [await giveRole(server, village, name, role)]);
      for (const path of ['report', trace])
        await shows(page, `${home}/audit/${path}`, /in the books\s+0\.00[^]*members\s+0\.00[^]*word\s+54,000\.00/);
      // The page of the purchase shows its invoice's long address.
      if (name === 'limited') await lookAt(page, async (shown) => expect(await layoutFaultsOf(shown, 360)).toEqual([]));
    }
  });

  await step('members see it on Home after the quarter, apart from estimates', async () => {
    await coordinator.doesApproved(
      'recordJointAction',
      flour(village, { evidence: undefined, comparisonEvidence: undefined }),
    );
    await moveClock(server, '2026-07-02T08:00:00Z');
    const [page] = await signIn(server, village, [member]);
    await shows(page, home, /Your group, Q1 2026 – Q2 2026\s+54,000\.00\sETB saved\s+plus 150\.00 estimated · 3 of 4/);
    await shows(page, home, 'only recorded in this period');
    await lookAt(page, async (shown) => {
      const box = await shown.locator('.stat', { hasText: 'Your group' }).boundingBox();
      expect(box?.height).toBeLessThanOrEqual(210);
    });
  });
});
