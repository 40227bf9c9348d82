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
  readonly by: Readonly<Record<Officer, Client>>;
  readonly clusterId: string;
  readonly supplierId: string;
  readonly members: readonly Member[];
}

interface Member {
  readonly enterpriseId: string;
  readonly by: Client;
  /** Its delegate, and how they sign in. */
  readonly personId: string;
  readonly login: { readonly subject: string };
}

/** An association with its officers, or only some of them, a cluster, a supplier and members, each with a delegate, all made over HTTP. */
export async function found(
  server: SpawnedServer,
  association: string,
  memberCount: number,
  acting: readonly Officer[] = Object.keys(officers) as Officer[],
  { currency = 'ETB', invoiceTolerance = '0.02', timeZone = 'Africa/Addis_Ababa' } = {},
): Promise<Village> {
  const subject = (who: string): string => `${who}@${association}`;
  const operator = await Client.of(server, 'operator', association);
  await operator.does('createAssociation', {
    associationId: association,
    name: 'Village',
    currency,
    timeZone,
    coordinator: { name: 'Almaz', login: { subject: subject('coordinator') } },
    officers: acting
      .filter((who) => who !== 'coordinator')
      .map((who) => ({ role: officers[who], person: { name: who, login: { subject: subject(who) } } })),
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
  const by = Object.fromEntries(
    await Promise.all(acting.map(async (who) => [who, await Client.of(server, subject(who), association)] as const)),
  ) as Record<Officer, Client>;
  const { coordinator } = by;
  const { clusterId } = await coordinator.does(
    'createCluster',
    { name: 'Pressers', sector: 'Edible oil', territory: 'Addis Ababa', stage: 'UNDERPERFORMING' },
    'clusterId',
  );
  const { supplierId } = await coordinator.does('registerSupplier', { name: 'Seed Union' }, 'supplierId');
  const village = { association, by, clusterId, supplierId, members: [] };
  const members = await Promise.all(Array.from({ length: memberCount }, (_, n) => member(server, village, n)));
  return { ...village, members };
}

const member = (server: SpawnedServer, village: Village, n: number): Promise<Member> =>
  joined(server, village, `Presser ${n}`, {
    subject: `delegate${n}@${village.association}`,
    isMember: true,
    scopes: ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'],
  });

/** An enterprise that is no member, with a delegate who books. */
export const guest = (server: SpawnedServer, village: Village): Promise<Member> =>
  joined(server, village, 'Guest', { subject: `guest@${village.association}`, isMember: false, scopes: ['BOOK'] });

/** The coordinator enters an enterprise with its delegate; a treasurer confirms the paper that it signed. */
async function joined(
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

/** A coordinator gives a person who is not entered yet a role, which a treasurer confirms. */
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

/** Another mandate for the delegate of a member, by a paper that the enterprise signed. Resolves to its id. */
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
export const opening = (village: Village, over: object = {}) => ({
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
    ...over,
  },
});

/** A plan for 2026 with all targets that are computed from the log. */
export const plan = {
  vision: 'Every presser has seed in spring.',
  startsAt: '2026-01-01T00:00:00Z',
  endsAt: '2027-01-01T00:00:00Z',
  targets: ['TAKING_PART', 'JOINT_ACTIONS', 'SAVED', 'KEPT', 'TRAINED', 'TRADED'].map((indicator) => ({
    ...{ name: indicator, indicator, level: 'OUTCOME', value: '1000' },
  })),
};

export const kg = (value: number | string) => ({ value: String(value), unit: 'kg' });
export const birr = (amount: number | string) => ({ amount: String(amount), currency: 'ETB' });
