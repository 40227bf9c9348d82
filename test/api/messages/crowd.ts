import { verdict } from '../../support/harness/client';
import { evidence, opening, type Village } from '../../support/scenes/village';

/** The most entries that one request reads or decides on. */
const batchSize = 50;

export const phoneOf = (n: number): string => `+2519110${String(n).padStart(5, '0')}`;

/** Imports this many members. A treasurer confirms their mandates and telephone numbers. */
export async function enterMembers({ by: { coordinator, treasurer } }: Village, count: number): Promise<void> {
  const members = Array.from({ length: count }, (_, n) => ({
    name: `Press ${n}`,
    person: `Owner ${n}`,
    phones: [phoneOf(n)],
  }));
  const entered = await coordinator.does(
    'registerEnterprises',
    { members, evidence, sector: 'Oil' },
    'proposals { id }',
  );
  const proposals = entered['proposals'] as object[];
  for (let from = 0; from < proposals.length; from += batchSize)
    await treasurer.does('decide', verdict({ proposals: proposals.slice(from, from + batchSize) }));
}

/** Opens a purchase and invites all members. By default it is urgent, since its demand closes within a day. */
export async function inviteAll(village: Village, terms: object = { demandClosesAt: '2026-01-06T00:00:00Z' }) {
  const { coordinator } = village.by;
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village, terms), 'purchaseId');
  const query = `query ($after: String) {
    enterprises(first: ${batchSize}, after: $after) { nodes { id } pageInfo { endCursor hasNextPage } }
  }`;
  const invitedIds: string[] = [];
  let page = { endCursor: null, hasNextPage: true };
  while (page.hasNextPage) {
    const { enterprises } = await coordinator.ask(query, { after: page.endCursor });
    const enterpriseIds = enterprises.nodes.map(({ id }: { id: string }) => id);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    invitedIds.push(...enterpriseIds);
    page = enterprises.pageInfo;
  }
  return { purchaseId, enterpriseIds: invitedIds };
}
