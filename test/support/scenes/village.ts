// The "village" is the association in which most tests of the server begin. It is set up through the API.
import { Client, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';

export const evidence = { uri: 'file:paper.pdf', sha256: 'a'.repeat(64) };

const officers = {
  coordinator: 'COORDINATOR',
  approver: 'AWARD_COMMITTEE',
  treasurer: 'TREASURER',
  cashier: 'TREASURER',
  verifier: 'VERIFIER',
  inspector: 'INSPECTOR',
  agent: 'CDA',
} as const;

export type Officer = keyof typeof officers;

export interface Village {
  readonly association: string;
  /** A signed-in client for each officer, as in `by.treasurer.does(…)`. */
  readonly by: Readonly<Record<Officer, Client>>;
  readonly clusterId: string;
  readonly supplierId: string;
  readonly members: readonly Member[];
}

interface Member {
  readonly enterpriseId: string;
  /** The signed-in client of the member's delegate. */
  readonly by: Client;
  /** The id of the delegate. */
  readonly personId: string;
  readonly login: { readonly subject: string };
}

/**
 * Founds an association with officers, a cluster, a supplier and members. Each member has a delegate.
 * By default, all officers are appointed.
 */
export async function found(
  server: SpawnedServer,
  association: string,
  memberCount: number,
  actingOfficers: readonly Officer[] = Object.keys(officers) as Officer[],
  { currency = 'ETB', invoiceTolerance = '0.02', timeZone = 'Africa/Addis_Ababa' } = {},
): Promise<Village> {
  const subject = (officer: string): string => `${officer}@${association}`;
  const operator = await Client.of(server, 'operator', association);
  await operator.does('createAssociation', {
    associationId: association,
    name: 'Village',
    currency,
    timeZone,
    coordinator: { name: 'Almaz', login: { subject: subject('coordinator') } },
    officers: actingOfficers
      .filter((officer) => officer !== 'coordinator')
      .map((officer) => ({ role: officers[officer], person: { name: officer, login: { subject: subject(officer) } } })),
    rules: {
      directAwardLimit: { amount: '1000000', currency },
      awardApprovals: 1,
      invoiceTolerance,
      paymentDueDays: 30,
      graceDays: 30,
      disclosure: 'BANDED',
      paymentReference: { amount: '1000', currency },
      reliabilityHalfLifeDays: 365,
      reliabilityMinimumObservations: 1,
      minimumMembershipShare: '0.5',
    },
  });
  const clients = await Promise.all(
    actingOfficers.map(async (officer) => [officer, await Client.of(server, subject(officer), association)] as const),
  );
  const by = Object.fromEntries(clients) as Record<Officer, Client>;
  const { coordinator } = by;
  const { clusterId } = await coordinator.does(
    'createCluster',
    { name: 'Pressers', sector: 'Edible oil', territory: 'Addis Ababa', stage: 'UNDERPERFORMING' },
    'clusterId',
  );
  const { supplierId } = await coordinator.does('registerSupplier', { name: 'Seed Union' }, 'supplierId');
  const village = { association, by, clusterId, supplierId, members: [] };
  const members = await Promise.all(
    Array.from({ length: memberCount }, (_, index) => addMember(server, village, index)),
  );
  return { ...village, members };
}

const addMember = (server: SpawnedServer, village: Village, index: number): Promise<Member> =>
  addEnterprise(server, village, `Presser ${index}`, {
    subject: `delegate${index}@${village.association}`,
    isMember: true,
    scopes: ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'],
  });

/** Adds an enterprise that is not a member. Its delegate may only book. */
export const guest = (server: SpawnedServer, village: Village): Promise<Member> =>
  addEnterprise(server, village, 'Guest', {
    subject: `guest@${village.association}`,
    isMember: false,
    scopes: ['BOOK'],
  });

/** The coordinator enters an enterprise with its delegate; a treasurer confirms the paper that it signed. */
async function addEnterprise(
  server: SpawnedServer,
  { association, by, clusterId }: Village,
  name: string,
  { subject, isMember, scopes }: { subject: string; isMember: boolean; scopes: readonly string[] },
): Promise<Member> {
  const { coordinator, treasurer } = by;
  const firm = { name, registrationNumber: `ET-${name}`, kind: 'FIRM', size: 'MICRO', clusterId, sector: 'Oil' };
  const delegate = { person: { name: `Delegate of ${name}`, login: { subject } }, scopes, evidence };
  const entered = await coordinator.does(
    'registerEnterprise',
    { ...firm, isMember, delegate },
    'enterpriseId proposals { id person { id } }',
  );
  const { enterpriseId } = entered;
  const personId = entered['proposals'][0].person.id;
  const login = { subject };
  await treasurer.does('decide', verdict(entered, 'FOR', undefined, login));
  return { enterpriseId, personId, login, by: await Client.of(server, subject, association) };
}

/** The coordinator gives a role to a new person, and a treasurer confirms it. Returns that person's client. */
export async function giveRole(
  server: SpawnedServer,
  { association, by: { coordinator, treasurer } }: Village,
  subject: string,
  role: object,
  details: object = {},
): Promise<Client> {
  const login = { subject };
  const person = { name: subject, login, ...details };
  const granted = await coordinator.does('grantRole', { person, ...role }, proposals);
  await treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
  return Client.of(server, subject, association);
}

/** Gives a member's delegate another mandate, from a paper that the enterprise signed. Returns the mandate's id. */
export async function appoint(
  { by: { coordinator, treasurer } }: Village,
  { personId, login }: Member,
  mandate: { readonly enterpriseId: string; readonly scopes: readonly string[] },
): Promise<string> {
  const appointment = { ...mandate, personId, evidence };
  const appointed = await coordinator.does('appointDelegate', appointment, 'mandateId proposals { id }');
  await treasurer.does('decide', verdict(appointed, 'FOR', undefined, login));
  return appointed['mandateId'];
}

/** The input that opens a purchase of oilseed. */
export const opening = (village: Village, termOverrides: object = {}) => ({
  clusterId: village.clusterId,
  title: 'Oilseed for spring',
  item: { name: 'Niger seed', unit: 'kg', unitDecimals: 0 },
  terms: {
    minimumQuantity: { value: '500', unit: 'kg' },
    minimumMembers: 2,
    demandClosesAt: '2026-01-20T00:00:00Z',
    commitmentsCloseAt: '2026-02-10T00:00:00Z',
    deliveryTolerance: '0.05',
    shortageRule: 'PRO_RATA',
    allocation: {
      GOODS: 'UNIFORM_PRICE',
      FREIGHT: 'PROPORTIONAL',
      DUTY: 'PROPORTIONAL',
      INSURANCE: 'PROPORTIONAL',
      FEE: 'EQUAL',
      OTHER: 'EQUAL',
    },
    buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
    ...termOverrides,
  },
});

/** A plan for 2026 with all targets that are computed from the log. */
export const plan = {
  vision: 'Every presser has seed in spring.',
  startsAt: '2026-01-01T00:00:00Z',
  endsAt: '2027-01-01T00:00:00Z',
  targets: ['TAKING_PART', 'JOINT_ACTIONS', 'SAVED', 'KEPT', 'TRAINED', 'TRADED'].map((indicator) => ({
    name: indicator,
    indicator,
    level: 'OUTCOME',
    value: '1000',
  })),
};

export const kg = (value: number | string) => ({ value: String(value), unit: 'kg' });
export const birr = (amount: number | string) => ({ amount: String(amount), currency: 'ETB' });
