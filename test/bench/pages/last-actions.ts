// Adds the short ways of acting together to the played years, each as large as it can be, and a person from the agency.
import { chunk, mapAsync, range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { Client, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, giveRole, kg, type Village } from '../../support/scenes/village';
import type { RequiredPages } from './visits';

/** The most members that a record and a sale can have. */
const mostRows = 300;
const mostSellers = 500;

const item = (name: string) => ({ name, unit: 'kg', unitDecimals: 0 });

/** Signs in the people of a village that was played earlier. */
async function findVillage(server: SpawnedServer, memberCount: number): Promise<Village> {
  const clientOf = (who: string) => Client.of(server, `${who}@village`, 'village');
  const officers = ['coordinator', 'treasurer', 'approver'];
  const by = Object.fromEntries(await mapAsync(officers, async (who) => [who, await clientOf(who)] as const));
  const members = [];
  for (const index of range(memberCount)) {
    const delegate = await clientOf(`delegate${index}`);
    const { me } = await delegate.ask('{ me { enterprises { id } } }');
    members.push({ by: delegate, enterpriseId: me.enterprises[0].id });
  }
  const { clusters, suppliers } = await by['coordinator']!.ask(
    '{ clusters(first: 1) { nodes { id } } suppliers(first: 1) { nodes { id } } }',
  );
  const ids = { clusterId: clusters.nodes[0].id, supplierId: suppliers.nodes[0].id };
  return { association: 'village', by, members, ...ids } as unknown as Village;
}

async function recordPurchase({ by, members, supplierId }: Village, year: number): Promise<string> {
  const rows = members.slice(0, mostRows).map(({ enterpriseId }) => ({ enterpriseId, quantity: '10' }));
  const invoice = { supplierId, reference: 'S-1', amount: birr(100 * rows.length), evidence, settlement: 'BILLED' };
  const purchase = { kind: 'PURCHASE', title: 'Salt', happenedAt: `${year}-12-20T08:00:00Z`, unit: 'kg', rows };
  const recorded = await by.coordinator.does('recordJointAction', { ...purchase, ...invoice }, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(recorded));
  return recorded['recordId'];
}

/** Nobody has ordered yet, so every member can phone. */
async function buyAtKnownPrice({ by, clusterId, supplierId }: Village, year: number): Promise<string> {
  const offer = { clusterId, item: item('Sugar'), supplierId, tiers: [{ from: '1', unitPrice: birr(10) }], evidence };
  const terms = { minimumQuantity: kg(2), maximumQuantity: kg(9_000), commitmentsCloseAt: `${year}-12-31T08:00:00Z` };
  const stated = await by.coordinator.does('buyAtKnownPrice', { ...offer, ...terms }, `purchaseId ${proposals}`);
  await by.approver.does('decide', verdict(stated));
  return stated['purchaseId'];
}

/** The members have promised goods, so the weighing sheet is next. */
async function sellToKnownBuyer({ by, members, clusterId, supplierId }: Village, year: number): Promise<string> {
  const grade = 'washed';
  const pricesAt = (amount: number) => [{ grade, unitPrice: birr(amount) }];
  const day = (date: number) => `${year}-12-${date}T08:00:00Z`;
  const dates = { comparedAt: day(24), promisesDueAt: day(29), deliveryDueAt: day(31) };
  const knownBuyer = { buyerId: supplierId, prices: pricesAt(3), gatePrices: pricesAt(2), evidence, ...dates };
  const terms = { target: kg(10 * members.length), grades: [grade], priceAlone: 'Two traders' };
  const sale = { clusterId, title: 'Coffee', item: item('Coffee'), terms, knownBuyer };
  const opened = await by.coordinator.does('openJointSale', sale, `saleId ${proposals}`);
  await by.approver.does('decide', verdict(opened));
  const promise = { saleId: opened['saleId'], promised: [{ grade, quantity: kg(10) }] };
  for (const some of chunk(members.slice(0, mostSellers), 20))
    await mapAsync(some, ({ by, enterpriseId }) => by.does('promiseToSell', { ...promise, enterpriseId }));
  return opened['saleId'];
}

/** Returns the pages that following one link of each kind could miss. @param year the last one that was played */
export async function addLastActions(server: SpawnedServer, memberCount: number, year: number): Promise<RequiredPages> {
  const village = await findVillage(server, memberCount);
  const recordId = await recordPurchase(village, year);
  const purchase = `purchases/${await buyAtKnownPrice(village, year)}`;
  const sale = `sales/${await sellToKnownBuyer(village, year)}`;
  await giveRole(server, village, 'agency@village', { role: 'PROGRAMME' });
  await caughtUp(server);
  const actions = [`recorded/${recordId}`, purchase, sale];
  const clusterTabs = ['network', 'cycle', 'report'].map((tab) => `clusters/${village.clusterId}/${tab}`);
  const toAddresses = (...paths: string[]) => paths.map((path) => `/village/${path}`);
  return {
    treasurer: toAddresses(`money/enter/${recordId}`, 'money/received', 'money/paid', 'rounds/pickup'),
    coordinator: toAddresses(...actions, 'recorded/new', 'recorded/import', 'notice'),
    member: toAddresses(...actions, 'rounds/baskets'),
    agent: toAddresses(...clusterTabs),
    agency: toAddresses('clusters/all'),
  };
}
