import { verdict } from '../../support/harness/client';
import { evidence, opening, type Village } from '../../support/scenes/village';

/** The most entries that one request reads or decides on. */
const most = 50;

export const phoneOf = (n: number): string => `+2519110${String(n).padStart(5, '0')}`;

/** Members from the association's own list, whose mandates and telephone numbers a treasurer confirms. */
export async function enterMembers({ by: { coordinator, treasurer } }: Village, people: number): Promise<void> {
  const members = Array.from({ length: people }, (_, n) => ({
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
  for (let from = 0; from < proposals.length; from += most)
    await treasurer.does('decide', verdict({ proposals: proposals.slice(from, from + most) }));
}

/** A purchase that all members are invited to. By default it is urgent, since its demand closes within a day. */
export async function inviteAll(village: Village, terms: object = { demandClosesAt: '2026-01-06T00:00:00Z' }) {
  const { coordinator } = village.by;
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village, terms), 'purchaseId');
  const query = `query ($after: String) {
    enterprises(first: ${most}, after: $after) { nodes { id } pageInfo { endCursor hasNextPage } }
  }`;
  const all: string[] = [];
  for (let page = { endCursor: null, hasNextPage: true }; page.hasNextPage;) {
    const { enterprises } = await coordinator.ask(query, { after: page.endCursor });
    const enterpriseIds = enterprises.nodes.map(({ id }: { id: string }) => id);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    all.push(...enterpriseIds);
    page = enterprises.pageInfo;
  }
  return { purchaseId, enterpriseIds: all };
}
