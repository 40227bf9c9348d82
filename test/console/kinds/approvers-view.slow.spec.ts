// Whoever approves sees the figures that take effect, even without the right to see each member's part.
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { cocoaSent } from '../../support/scenes/cocoa';
import { birr, found } from '../../support/scenes/village';
import { signIn } from '../driver';
import { read } from '../short-ways/sugar';

async function begin() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return { server, village: await found(server, 'village', 2) };
}

test('A person who is only an approver sees what was sent in a lot', async () => {
  const { server, village } = await begin();
  const { saleId } = await cocoaSent(village);
  const [approver] = await signIn(server, village, [village.by.approver]);
  await read(approver, `${server.url}/village/sales/${saleId}`);
  expect(await approver.locator('#lots').textContent()).toMatch(/W-1.*100/s);
});

test('The officer who approves a split sees its extra and its refund', async () => {
  const { server, village } = await begin();
  await village.by.coordinator.doesApproved('changeRules', { membersMayStart: true });
  const [payer, debtor] = village.members;
  const rows = [{ enterpriseId: payer!.enterpriseId }, { enterpriseId: debtor!.enterpriseId, extra: birr(12) }];
  const split = { title: 'Tape', paid: birr(100), refund: birr(25), happenedAt: '2026-01-02', rows };
  const { recordId } = await payer!.by.does(
    'splitExpense',
    { enterpriseId: payer!.enterpriseId, ...split },
    'recordId',
  );
  const [treasurer] = await signIn(server, village, [village.by.treasurer]);
  const page = await read(treasurer, `${server.url}/village/recorded/${recordId}`);
  expect(page).toMatch(/Extra[^]*12\.00/);
  expect(page).toMatch(/refund[^]*25\.00/i);
});
