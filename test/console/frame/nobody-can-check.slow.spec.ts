// all-sell.slow.spec.ts has the same case for the gain of a sale.
import { caughtUp } from '../../support/harness/caught-up';
import { Client, proposals, verdict } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { hireRate, personOf, pressInService, slot } from '../../support/scenes/workshop';

test('A check of a saving that nobody can do is no task, until somebody can', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const { by: delegate, enterpriseId } = village.members[0]!;
  const assetId = await pressInService({ ...village, by: { ...village.by, inspector: coordinator } });

  await step('both officers act for the only member, which uses a press and reports sales at a fair', async () => {
    for (const officer of [treasurer, coordinator]) {
      const mandate = { enterpriseId, personId: await personOf(officer), scopes: ['COMMIT', 'BOOK'], evidence };
      await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
    }
    await treasurer.does('requestBooking', { assetId, enterpriseId, ...slot(7, '09:00', '11:00') });
    await coordinator.does('declareHireBaseline', { assetId, ...hireRate });
    const fair = { clusterId: village.clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
    const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
    await delegate.does('reportCampaignSales', { campaignId, enterpriseId, amount: birr(900) });
    await caughtUp(server);
    const open = await coordinator.ask('{ proposals(statuses: [OPEN]) { waitsFor { id } } }');
    expect(open.proposals).toEqual([{ waitsFor: [] }, { waitsFor: [] }]);
  });

  await step('no page lists them as tasks', async () => {
    for (const person of [coordinator, treasurer, delegate]) {
      const open = await signedIn(server, person);
      for (const path of ['tasks', 'tasks/others', `equipment/${assetId}`])
        expect(await (await open(`/village/${path}`)).text()).not.toMatch(
          /Your entries that need approval|Nobody can approve/,
        );
    }
  });

  const readPrices = async () => {
    await caughtUp(server);
    const open = await signedIn(server, coordinator);
    return (await open(`/village/equipment/${assetId}`)).text();
  };

  await step('the page of the press says how its price can be verified', async () => {
    expect(await readPrices()).toContain('give the verifier role');
  });

  await step('a new verifier gets both checks', async () => {
    const person = { name: 'Vera', login: { subject: 'vera' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const granted = await coordinator.does('grantRole', { personId, role: 'VERIFIER' }, proposals);
    await treasurer.does('decide', verdict(granted, 'FOR', undefined, person.login));
    const verifier = await Client.of(server, 'vera', 'village');
    expect((await verifier.ask('{ proposals { kind } }')).proposals).toEqual([{ kind: 'BASELINE' }, { kind: 'GAIN' }]);
    expect(await readPrices()).not.toContain('give the verifier role');
  });
});
