import { caughtUp } from '../../../support/harness/caught-up';
import { proposals, verdict } from '../../../support/harness/client';
import type { SpawnedServer } from '../../../support/harness/spawned-server';
import { birr, type Village } from '../../../support/scenes/village';

const partyOf = ({ members }: Village, member: number) => ({ kind: 'MEMBER', id: members[member]!.enterpriseId });

export const paymentOf = (village: Village, member: number, amount: number, paidAt: string) => ({
  party: partyOf(village, member),
  direction: 'IN',
  amount: birr(amount),
  paidAt,
  reference: `Transfer of member ${member}`,
});

/** Bills the dues of 2026. Then one member pays more than it owes, one pays a part, and two pay nothing. */
export async function billDues(server: SpawnedServer, village: Village): Promise<void> {
  const { treasurer, cashier } = village.by;
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', ...period, dueAt: '2026-05-20T00:00:00Z', rates: [{ amount: birr(120) }] };
  await cashier.does('decide', verdict(await treasurer.does('proposeDues', dues, proposals)));
  await caughtUp(server);
  const paidAt = '2026-04-20T08:00:00Z';
  const payments = [paymentOf(village, 0, 600, paidAt), paymentOf(village, 1, 200, paidAt)];
  await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments }, proposals)));
}
