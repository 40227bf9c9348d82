// A request to join must give no more than the second officer sees, and than the firm was asked about.
import { proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { approve, findRequest, passOn, toDecision } from '../../support/scenes/joining';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence } from '../../support/scenes/village';
import { openVillage } from './joining-village';

type Scene = Awaited<ReturnType<typeof openVillage>>;

/** Fay is the contact person of Fir, and has never signed in. Somebody asks in her name. */
async function withFay() {
  const scene = await openVillage();
  const { coordinator, treasurer, asks } = scene;
  const members = [{ name: 'Fir', person: 'Fay Lund' }];
  await treasurer.does(
    'decide',
    verdict(await coordinator.does('registerEnterprises', { members, evidence }, proposals)),
  );
  const asker = await asks('Fay Lund', 'Fir');
  const { enterprises, candidates } = (await findRequest(coordinator, asker)).suggestion;
  expect(candidates).toMatchObject([{ signsIn: true }]);
  return { scene, asker, match: { enterpriseId: enterprises[0].id, personId: candidates[0].id } };
}

async function actForAnotherFirm({ village, coordinator, treasurer }: Scene, personId: string): Promise<void> {
  const mandate = { enterpriseId: village.members[0]!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
  await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
}

async function becomeTreasurerOfConsortium({ server, village, coordinator }: Scene, personId: string): Promise<void> {
  const proposal = { clusterId: village.clusterId, title: 'Shoes', registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await coordinator.does(
    'proposeConsortium',
    { ...proposal, rules: statutes() },
    'consortiumId',
  );
  await foundCompany(village, consortiumId);
  await paysShares(village, birr(20_000));
  await registerCompany(village, consortiumId);
  const agenda = [{ subject: 'ELECT', personId, office: 'TREASURER' }];
  await decide(server, village, {
    consortiumId,
    agenda,
    startsAt: '2026-01-16T08:00:00Z',
    endsAt: '2026-01-16T10:00:00Z',
  });
}

it.each([
  ['also acts for a firm whose delegate has signed in', actForAnotherFirm],
  ['holds an office in a consortium', becomeTreasurerOfConsortium],
])('A request signs nobody in as a person who %s', async (_title, gainRights) => {
  const { scene, asker, match } = await withFay();
  await gainRights(scene, match.personId);
  expect(await passOn(scene.coordinator, asker, match)).toBeUndefined();
  expect(await approve(scene.treasurer, asker)).toBeUndefined();
  expect(await asker.send()).toEqual({ status: 'APPROVED', association_name: 'Village' });
});

it('The second officer is told if a coordinator has removed the delegate who could have refused', async () => {
  const { village, asks, coordinator, treasurer } = await openVillage();
  const { enterpriseId, by: owner } = village.members[0]!;
  const { me } = await owner.ask('{ me { enterprises { mandates { id } } } }');
  await coordinator.does('endMandate', { mandateId: me.enterprises[0].mandates[0].id });
  const rival = await asks('Rival', 'Presser 0');
  await passOn(coordinator, rival, { enterpriseId });
  expect((await findRequest(treasurer, rival)).match.removedDelegates).toEqual(['Delegate of Presser 0']);
});

it('If two requests in one person’s name are approved together, the first gets the session', async () => {
  const { scene, asker, match } = await withFay();
  const { server, asks, signIn, coordinator, treasurer } = scene;
  const second = await asks('F. Lund', 'Fir');
  const decisions = [];
  for (const applicant of [asker, second]) {
    await passOn(coordinator, applicant, match);
    decisions.push(...(await toDecision(treasurer, applicant)).decisions);
  }
  expect((await treasurer.say('decide', { decisions })).userErrors).toHaveLength(1);
  expect(await signIn(asker)).toHaveProperty('access_token');
  expect(await second.status()).toBe('REFUSED');
  await expectSoundLog(server, 'village');
});
