import { birr, type Village } from './village';

/** Records that the members with these indexes bought something together. */
export async function boughtTogether(
  { by, members }: Village,
  title: string,
  happenedAt: string,
  buyers: readonly number[],
) {
  const rows = buyers.map((index) => ({ enterpriseId: members[index]?.enterpriseId, quantity: '10' }));
  const purchase = { kind: 'PURCHASE', unit: 'kg', amount: birr(6_000), settlement: 'OUTSIDE' };
  await by.coordinator.doesApproved('recordJointAction', { ...purchase, title, happenedAt, rows });
}
