import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { signIn } from '../driver';

test('Pages say for how long a bill is overdue, and who approves its payment', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [ownId, otherId] = members.map(({ enterpriseId }) => enterpriseId) as [string, string];
  const [treasurer] = await signIn(server, village, [by.treasurer]);
  const open = async (path: string) => {
    await caughtUp(server);
    await treasurer.goto(`${server.url}/village/${path}`);
    return (await treasurer.locator('main').innerText()).replaceAll(/\s+/g, ' ');
  };

  await step('A bill is overdue for the same days under Money and in the member’s record', async () => {
    const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
    const dues = { title: 'Dues', ...period, dueAt: '2026-01-06T00:00:00Z', rates: [{ amount: birr(200) }] };
    await by.coordinator.doesApproved('proposeDues', dues);
    await caughtUp(server);
    await moveClock(server, '2026-01-08T08:00:00Z');
    await by.coordinator.does('registerSupplier', { name: 'The last event' });
    await moveClock(server, '2026-01-10T08:00:00Z');
    expect(await open('money/receive')).toContain('4 days overdue');
    expect(await open(`members/${otherId}`)).toContain('Unpaid for 4 days');
  });

  await step('A payment of an officer’s own firm waits for a member', async () => {
    const { me } = await by.coordinator.ask('{ me { person { id } } }');
    const mandate = { enterpriseId: ownId, personId: me.person.id, scopes: ['COMMIT'], evidence };
    await by.coordinator.doesApproved('appointDelegate', mandate);
    const payments = [ownId, otherId].map((id) => ({
      party: { kind: 'MEMBER', id },
      direction: 'IN',
      amount: birr(50),
      reference: id,
      paidAt: '2026-01-10T07:00:00Z',
    }));
    await by.treasurer.does('enterPayments', { payments });
    await open('money/payments?show=waiting');
    const rowOf = (name: string) => treasurer.getByRole('row').filter({ hasText: name });
    expect(await rowOf('Presser 0').innerText()).toContain('Waiting for a member’s approval');
    expect(await rowOf('Presser 1').innerText()).toContain('Waiting for approval');
    await rowOf('Presser 0').getByRole('link').first().click();
    expect(await treasurer.locator('main').innerText()).toContain('The contact person of a member has to approve it');
  });
});
