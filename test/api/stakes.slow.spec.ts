import { mapAsync } from 'es-toolkit';
import { caughtUp } from '../support/harness/caught-up';
import { moveClock } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { decide, foundCompany, paysShares, registerCompany } from '../support/scenes/company';
import { statutes } from '../support/scenes/statutes';
import { birr, evidence, found, type Village } from '../support/scenes/village';
import { paysInFull, personOf, press } from '../support/scenes/workshop';

type Member = Village['members'][number];
type Stake = Record<'paidIn' | 'value', { amount: string }>;

const query =
  'query ($id: ID!) { enterprise(id: $id) { stakes { action { title } paidIn { amount } value { amount } } } }';

async function begin() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const [ama, bekele, chaltu] = village.members as [Member, Member, Member];
  /** What each member reads: what it paid in, and what that is worth. */
  const stakes = async () => {
    await caughtUp(server);
    return mapAsync(village.members, async ({ by, enterpriseId: id }) => {
      const own: Stake[] = (await by.ask(query, { id })).enterprise.stakes;
      return own.flatMap(({ paidIn, value }) => [Number(paidIn.amount), Number(value.amount)]);
    });
  };
  return { server, village, ...village.by, ama, bekele, chaltu, stakes };
}

/** Ama owes 2,000 for a press, Bekele 1,000 and Chaltu 650. Only Ama has paid. */
async function fundPress() {
  const scene = await begin();
  const { village, coordinator, inspector, ama, bekele, chaltu } = scene;
  const asset = { ...press(village, await personOf(inspector)), shareCapital: { shares: 100, capPercent: 60 } };
  const { assetId: actionId } = await coordinator.does('registerAsset', asset, 'assetId');
  const pledge = ({ by, enterpriseId }: Member, amount: number) =>
    by.does('pledge', { actionId, enterpriseId, amount: birr(amount) });
  await coordinator.does('openFunding', { actionId, target: birr(4_000), closesAt: '2026-01-20T00:00:00Z' });
  await Promise.all([pledge(ama, 2_000), pledge(bekele, 1_000), pledge(chaltu, 650)]);
  await coordinator.does('recordGrant', { actionId, grantor: 'Ministry', amount: birr(350), evidence });
  await coordinator.does('closeFunding', { actionId });
  await paysInFull(village, ama);
  return { ...scene, assetId: actionId as string };
}

test('A member’s stake in a machine begins as the money that it paid, and then follows the machine’s value and its shares', async () => {
  const { server, village, coordinator, treasurer, agent, ama, bekele, chaltu, assetId, stakes } = await fundPress();

  await step('is the paid money before the purchase, and is hidden from competitors', async () => {
    expect(await stakes()).toEqual([[2_000, 2_000], [], []]);
    const unpaid = `{ enterprise(id: "${bekele.enterpriseId}") { stakes(withUnpaid: true) { owed { amount } } } }`;
    expect((await bekele.by.ask(unpaid)).enterprise.stakes).toEqual([{ owed: { amount: '1000.00' } }]);
    for (const viewer of [bekele.by, agent])
      expect(await viewer.ask(query, { id: ama.enterpriseId })).toEqual({ enterprise: { stakes: null } });
  });

  await step('loses value with the machine, whether or not the others pay', async () => {
    const worth = { price: birr(3_650), granted: birr(350), salvage: birr(0), lifeYears: 1 };
    await coordinator.doesApproved('recordAcquisition', { assetId, ...worth });
    await moveClock(server, '2026-02-10T08:00:00Z');
    expect(await stakes()).toEqual([[2_000, 1_854.56], [], []]);
    await paysInFull(village, bekele);
    const [unpaid] = (await chaltu.by.ask('{ myObligations { id } }')).myObligations;
    await treasurer.doesApproved('writeOff', { itemId: unpaid.id, reason: 'It cannot pay.', beforeDue: true });
    expect(await stakes()).toEqual([[2_000, 1_854.56], [1_000, 927.28], []]);
  });

  await step('follows the shares once there are any, also after a transfer', async () => {
    for (const { enterpriseId } of [ama, bekele])
      await coordinator.doesApproved('issueShare', { assetId, enterpriseId, shares: 50 });
    await bekele.by.does('transferShare', {
      assetId,
      enterpriseId: bekele.enterpriseId,
      to: chaltu.enterpriseId,
      shares: 50,
    });
    expect(await stakes()).toEqual([
      [2_000, 1_692.29],
      [1_000, 0],
      [0, 1_692.29],
    ]);
  });

  await step('stays with a member that leaves, until the machine is retired', async () => {
    await coordinator.doesApproved('endMembership', { enterpriseId: ama.enterpriseId, reason: 'Closed.' });
    expect((await stakes())[0]).toEqual([2_000, 1_692.29]);
    await coordinator.doesApproved('retireAsset', { assetId, reason: 'Worn out' });
    expect(await stakes()).toEqual([[2_000, 0], [1_000, 0], []]);
  });
});

test('Members are shown no stake in a machine after its funding is cancelled', async () => {
  const { coordinator, assetId, stakes } = await fundPress();
  await coordinator.doesApproved('cancelFunding', { actionId: assetId, reason: 'The press was sold.' });
  expect(await stakes()).toEqual([[], [], []]);
});

test('A member’s stake in a consortium is shown as what it paid in, beside what its shares are worth now', async () => {
  const { server, village, coordinator, ama, bekele, chaltu, stakes } = await begin();
  const company = { title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z', rulePackId: 'ethiopia_plc' };
  const proposal = { ...company, clusterId: village.clusterId, rules: statutes() };
  const { consortiumId } = await coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  expect(await stakes()).toEqual([[], [], []]);
  await paysShares(village, birr(20_000));
  await registerCompany(village, consortiumId);
  expect(await stakes()).toEqual(Array(3).fill([20_000, 20_000]));

  await bekele.by.does('signStatutes', {
    consortiumId,
    enterpriseId: bekele.enterpriseId,
    shares: 1,
    statutesVersion: 1,
    sellerId: chaltu.enterpriseId,
  });
  await chaltu.by.does('agreeToShareTransfer', {
    consortiumId,
    enterpriseId: chaltu.enterpriseId,
    buyerId: bekele.enterpriseId,
  });
  const agenda = [
    { subject: 'APPROVE_ACCOUNTS', amount: birr(48_000) },
    { subject: 'TRANSFER', enterpriseId: bekele.enterpriseId },
  ];
  await decide(server, village, {
    consortiumId,
    agenda,
    startsAt: '2026-02-02T08:00:00Z',
    endsAt: '2026-02-02T10:00:00Z',
  });
  await ama.by.does('leaveConsortium', { consortiumId, enterpriseId: ama.enterpriseId });
  await moveClock(server, '2026-06-01T00:00:00Z');
  expect(await stakes()).toEqual([
    [4_000, 0],
    [20_000, 32_000],
    [20_000, 0],
  ]);
  // Each share lost 4,000. Buying or selling one is no gain or loss by itself.
  const changes = await mapAsync(village.members, async ({ by, enterpriseId }) => {
    const { enterprise } = await by.ask(
      `{ enterprise(id: "${enterpriseId}") { stakes { changeInValue { amount } } } }`,
    );
    return Number(enterprise.stakes[0].changeInValue.amount);
  });
  expect(changes).toEqual([-4_000, -8_000, 0]);
});
