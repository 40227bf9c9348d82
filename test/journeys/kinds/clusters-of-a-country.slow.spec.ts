import { proposals, verdict, type Client } from '../../harness/client';
import { SpawnedServer } from '../../harness/spawned-server';
import { statutes } from '../../scenes/statutes';
import { evidence, found, giveRole, type Village } from '../../scenes/village';

const up = (count: number) => Array.from({ length: count }, (_, n) => n);

/** Cases of the UNIDO paper on cluster development, entered as they happened. */
describe('Clusters of a country', () => {
  let server: SpawnedServer;
  let village: Village;
  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 0);
  });
  afterAll(() => server.discard());

  const forms = async (name: string): Promise<string> => {
    const cluster = { name, sector: name, territory: 'Medina', stage: 'PRE_CLUSTER' };
    return (await village.by.coordinator.does('createCluster', cluster, 'clusterId'))['clusterId'];
  };

  /** Gives an agent a role that is limited like this. */
  const appoints = (subject: string, limits: object, details?: object): Promise<Client> =>
    giveRole(server, village, subject, { role: 'CDA', ...limits }, details);

  it('has ten agents for thirty consortia, and a bank with a duty (Senegal)', async () => {
    const { coordinator } = village.by;
    const clusterId = await forms('Shoemakers');
    const founding = { clusterId, registrationDueAt: '2027-01-01T00:00:00Z', rulePackId: 'ethiopia_plc' };
    const ids: string[] = [];
    for (const n of up(30)) {
      const proposed = { ...founding, title: `Consortium ${n}`, rules: statutes() };
      ids.push((await coordinator.does('proposeConsortium', proposed, 'consortiumId'))['consortiumId']);
    }
    for (const n of up(10)) await appoints(`senegal${n}`, { actionIds: ids.slice(3 * n, 3 * n + 3) });
    const { association } = await coordinator.ask('{ association { roles { actions { title } } } }');
    const supervised = association.roles.flatMap((one: { actions: { title: string }[] }) => one.actions);
    expect(new Set(supervised.map(({ title }: { title: string }) => title)).size).toBe(30);

    const bank = { name: 'Crédit Mutuel', institution: 'FINANCE' };
    const { supplierId } = await coordinator.does('registerSupplier', bank, 'supplierId');
    const loan = { clusterId, supplierId, task: 'Lend 600 million francs', dueAt: '2026-12-31T00:00:00Z', evidence };
    const { dutyId } = await coordinator.does('agreeOnDuty', loan, 'dutyId');
    await coordinator.does('settleDuty', { clusterId, dutyId, outcome: 'KEPT' });
    const query = 'query ($id: ID!) { cluster(id: $id) { duties { supplier { name } task outcome } } }';
    const { cluster } = await coordinator.ask(query, { id: clusterId });
    expect(cluster.duties).toEqual([{ supplier: { name: bank.name }, task: loan.task, outcome: 'KEPT' }]);
  });

  it('has fifteen studies, by which clusters reach another stage (Montenegro)', async () => {
    const { coordinator, treasurer } = village.by;
    for (const n of up(15)) {
      const clusterId = await forms(`Montenegro ${n}`);
      await coordinator.does('recordClusterStudy', { clusterId, weaknesses: ['No buyers'], evidence });
      const stage = { clusterId, stage: 'UNDERPERFORMING', evidence };
      await treasurer.does('decide', verdict(await coordinator.does('changeClusterStage', stage, proposals)));
      expect(await coordinator.isRefused('changeClusterStage', { clusterId, stage: 'PERFORMING' })).toBe(
        'EVIDENCE_NEEDED',
      );
    }
  });

  it('has fifteen brokers for ten clusters, who each write the plan of their own (South Africa)', async () => {
    const clusters: string[] = [];
    for (const n of up(10)) clusters.push(await forms(`Farmers ${n}`));
    for (const n of up(15)) {
      const own = clusters[n % 10]!;
      const sex = n < 9 ? 'FEMALE' : 'MALE';
      const broker = await appoints(`broker${n}`, { clusterIds: [own] }, { sex });
      const plan = { vision: 'We sell to supermarkets.', endsAt: '2027-01-01T00:00:00Z' };
      await broker.does('adoptClusterPlan', { clusterId: own, ...plan });
      const other = clusters[(n + 1) % 10]!;
      expect(await broker.isRefused('adoptClusterPlan', { clusterId: other, ...plan })).toBe('NOT_PERMITTED');
    }
  });
});
