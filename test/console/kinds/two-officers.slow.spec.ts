import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { local, personOf, press } from '../../support/scenes/workshop';
import { send, signIn } from '../driver';
import { mend, rowOf } from './mend';
import { approve, openInRow, shows, submit } from './mending';

/** Enters a member whose delegate is this officer. */
async function addFirmOf({ by, clusterId }: Village, officer: Client, name: string): Promise<string> {
  const firm = { name, registrationNumber: name, kind: 'FIRM', size: 'MICRO', sector: 'Oil', isMember: true };
  const { enterpriseId } = await by.coordinator.does('registerEnterprise', { ...firm, clusterId }, 'enterpriseId');
  const mandate = { enterpriseId, personId: await personOf(officer), scopes: ['PLEDGE', 'VOTE'], evidence };
  const appointed = await by.coordinator.does('appointDelegate', mandate, proposals);
  if (appointed['proposals'].length > 0) await by.treasurer.does('decide', verdict(appointed));
  return enterpriseId;
}

test('Two officers whose firms are members can correct each other’s consortium shares and a machine’s funding target', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const { by, clusterId } = village;
  const { enterpriseId, by: delegate } = village.members[0]!;
  const firms = [
    [by.coordinator, await addFirmOf(village, by.coordinator, 'Almaz Oil')],
    [by.treasurer, await addFirmOf(village, by.treasurer, 'Tola Mill')],
  ] as const;
  const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, delegate]);
  const home = `${server.url}/village`;

  await step('each corrects the shares of the other’s firm, and another member’s delegate approves', async () => {
    const proposal = { clusterId, title: 'REOP plc', rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
    const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
    for (const [officer, firm] of firms)
      await officer.does('signStatutes', { consortiumId, enterpriseId: firm, shares: 1, statutesVersion: 1 });
    await by.coordinator.does('foundConsortium', { consortiumId });
    const address = `${home}/consortia/${consortiumId}`;
    for (const [page, firm] of [
      [coordinator, 'Tola Mill'],
      [treasurer, 'Almaz Oil'],
    ] as const) {
      await page.goto(`${address}/shareholders`);
      const row = rowOf(page, 'Shareholders', new RegExp(`^\\s*${firm}`));
      expect(await mend(page, row, 'Correct shares', { Shares: '3' })).toEqual([]);
      await member.goto(`${home}/tasks`);
      expect(await member.getByRole('main').innerText()).toContain(firm);
      await approve(member, `${home}/tasks`);
    }
    await shows(coordinator, address, /3\s*of 6/);
  });

  const { assetId } = await by.coordinator.does(
    'registerAsset',
    press(village, await personOf(by.coordinator)),
    'assetId',
  );
  const funded = { actionId: assetId };
  const address = `${home}/equipment/${assetId}`;

  await step('the page says why pledges can’t be collected on the day after a corrected target', async () => {
    await by.coordinator.does('openFunding', { ...funded, target: birr(9000), closesAt: local(20, '00:00') });
    await by.coordinator.does('recordGrant', { ...funded, grantor: 'Minsitry', amount: birr(300), evidence });
    await delegate.does('pledge', { ...funded, enterpriseId, amount: birr(600) });
    await by.coordinator.doesApproved('correctFundingTarget', { ...funded, target: birr(900) });
    await shows(coordinator, address, 'members have one day to withdraw');
    await moveClock(server, new Date(local(7, '12:00')).toISOString());
    expect(await shows(coordinator, address, 'Collect the pledges')).not.toContain('one day to withdraw');
    await send(coordinator, 'Request payment');
  });

  await step('a grantor’s name is corrected, and the contributions stay', async () => {
    await openInRow(coordinator, 'Minsitry', 'Correct');
    expect(await submit(coordinator, { Grantor: 'Ministry' })).toBe('');
    await shows(treasurer, address, /Grantor\s+Ministry/);
    await approve(treasurer, address);
    const shown = await shows(coordinator, address, /Ministry\s+Grant\s+300\.00\s+300\.00/);
    expect(shown).toMatch(/Presser 0\s+Payment due\s+600\.00\s+600\.00/);
  });

  await step('the purchase is shown with the invoice’s total', async () => {
    await send(coordinator, 'Record purchase', { 'Expected life': '10' });
    if ((await by.treasurer.ask(`{ ${proposals} }`)).proposals.length > 0) await approve(treasurer, address);
    expect(await shows(coordinator, `${address}/funding`, 'Part paid by grants')).toMatch(/Bought 7 Jan\s+900\.00 ETB/);
  });
});
