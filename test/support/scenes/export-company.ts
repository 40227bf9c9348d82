// Eight workshops with a registered company. Its chair and its treasurer are members without a role in the association.
import { proposals, verdict, type Client, type Payload } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { decide, foundCompany, paysShares, registerCompany } from './company';
import { statutes } from './statutes';
import { birr, found, type Village } from './village';

export interface ExportCompany extends Village {
  readonly server: SpawnedServer;
  readonly book: string;
  readonly chair: Client;
  readonly keeper: Client;
}

/** Each share costs 1,000, and officers may spend 5,000 on one thing. Nobody is an inspector or a verifier. */
export async function foundExportCompany(server: SpawnedServer): Promise<ExportCompany> {
  const village = await found(server, 'village', 8, ['coordinator', 'treasurer', 'cashier']);
  const { by, clusterId, members } = village;
  const rules = statutes({ SHARE_PRICE: '1000', OFFICERS_UP_TO: '5000' });
  const plan = { clusterId, title: 'Export plc', registrationDueAt: '2027-01-01T00:00:00Z', rules };
  const { consortiumId: book } = await by.coordinator.does('proposeConsortium', plan, 'consortiumId');
  await foundCompany(village, book);
  await paysShares(village, birr(1_000));
  await registerCompany(village, book);
  const [chair, keeper] = members;
  if (!chair || !keeper) throw new Error('The village has no members.');
  const agenda = [
    { subject: 'ELECT', personId: chair.personId, office: 'CHAIR' },
    { subject: 'ELECT', personId: keeper.personId, office: 'TREASURER' },
  ];
  await decide(server, village, { consortiumId: book, agenda, ...meetingOn('2026-02-02') });
  return { ...village, server, book, chair: chair.by, keeper: keeper.by };
}

export const meetingOn = (day: string) => ({ startsAt: `${day}T08:00:00Z`, endsAt: `${day}T10:00:00Z` });

/** The other officer approves each proposal. If it is about an officer's own firm, another member or the association’s treasurer does. */
async function approve({ members, by }: ExportCompany, { proposals: waiting }: Payload): Promise<void> {
  for (const proposal of waiting) {
    const decision = verdict({ proposals: [proposal] });
    const refusals: (string | undefined)[] = [];
    for (const person of [...members.slice(0, 3).map((member) => member.by), by.treasurer])
      if (!refusals.includes(undefined)) refusals.push(await person.isRefused('decide', decision));
    if (!refusals.includes(undefined)) throw new Error(`Nobody can approve it: ${refusals.join(', ')}.`);
  }
}

/** An officer sends a mutation, and what it brings before a second person is approved. */
export async function doesWithApproval(company: ExportCompany, officer: Client, verb: string, input: object, id = '') {
  const payload = await officer.does(verb, input, `${id} ${proposals}`);
  await approve(company, payload);
  return payload;
}

interface OpenItem {
  readonly id: string;
  readonly party: { readonly id: string } | null;
  readonly inFavourOf: string;
  readonly open: { readonly amount: string; readonly currency: string };
}

export async function listOpenItems({ keeper, book }: ExportCompany): Promise<OpenItem[]> {
  const fields = 'nodes { id party { id } inFavourOf open { amount currency } }';
  return (await keeper.ask(`{ accountItems(first: 99, book: "${book}", open: true) { ${fields} } }`)).accountItems
    .nodes;
}

function partyOf({ party }: OpenItem) {
  if (!party) return { kind: 'BOOK', id: 'association' };
  return { kind: party.id.startsWith('supplier_') ? 'SUPPLIER' : 'MEMBER', id: party.id };
}

/** Everything that is open in the company's book is paid. Neither officer enters a payment of their own firm. */
export async function settleAll(company: ExportCompany, paidAt: string): Promise<void> {
  const { book, chair, keeper, members } = company;
  for (const item of await listOpenItems(company)) {
    const direction = item.inFavourOf === 'PARTY' ? 'OUT' : 'IN';
    const party = partyOf(item);
    const payment = { book, party, direction, amount: item.open, obligationId: item.id, paidAt, reference: item.id };
    const officer = party.id === members[1]?.enterpriseId ? chair : keeper;
    await doesWithApproval(company, officer, 'enterPayments', { payments: [payment] });
  }
}
