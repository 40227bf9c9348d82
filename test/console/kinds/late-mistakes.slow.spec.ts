import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, kg } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';
import { mend, rowOf } from './mend';

test('Officers can correct a sale’s terms, a consortium’s statutes and shares, and dues after others have relied on them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, clusterId } = village;
  const people = [by.coordinator, by.treasurer, ...members.slice(0, 1).map((member) => member.by)];
  const [coordinator, treasurer, first] = (await signIn(server, village, people)) as [Page, Page, Page];
  let path = '';
  const at = async (page: Page) => (await page.goto(`${server.url}/village/${path}`), page);
  const text = async (page: Page) => (await at(page)).getByRole('main').innerText();
  const mends = async (page: Page, title: string, fields: Record<string, string>) => {
    await at(page);
    expect(await mend(page, page.getByRole('main'), title, fields)).toEqual([]);
  };

  await step('corrects the target, the unit and a grade of a sale', async () => {
    const terms = { target: kg(1200), grades: ['Standrad', 'Spare'], priceAlone: 'Two traders', advance: '0.06' };
    const item = { name: 'Beans', unit: 'kg', unitDecimals: 0 };
    const { saleId } = await by.coordinator.does('openJointSale', { clusterId, title: 'Cocoa', item, terms }, 'saleId');
    path = `sales/${saleId}`;
    expect(
      await mend(await at(coordinator), coordinator.getByRole('main'), 'Correct the terms', {
        'Target quantity': '120',
        Unit: 'sack',
        'Grade 2': '',
      }),
    ).toEqual([]);
    await send(await at(first), 'Promise this for Presser 0', { 'Quantity (sack)': '40' });
    expect(
      await mend(await at(coordinator), coordinator.getByRole('main'), 'Correct the terms', {
        'Grade 1': 'Standard',
        Advance: '60',
      }),
    ).toEqual([]);
    expect(await text(first)).toMatch(/120 sack[^]*Quality grades\s+Standard\s+Advance on delivery\s+60%/);
    expect(await first.getByLabel('Quantity (sack)').inputValue()).toBe('40');
  });

  await step('corrects the price of a share, and founders sign again only if it rises', async () => {
    const proposal = { clusterId, title: 'REOP plc', rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
    const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
    path = `consortia/${consortiumId}`;
    await send(await at(first), 'Sign the statutes for Presser 0', { Shares: '50' });
    await send(await at(coordinator), 'Save the statutes', { 'Price of a share': '20' });
    expect(await text(first)).not.toContain('A new signature is needed');
    await send(await at(coordinator), 'Save the statutes', { 'Price of a share': '200' });
    expect(await text(first)).toContain('A new signature is needed');
    await send(first, 'Sign the statutes for Presser 0');
    for (const { by: member, enterpriseId } of members.slice(1))
      await member.does('signStatutes', { consortiumId, enterpriseId, shares: 5, statutesVersion: 3 });
    await by.coordinator.does('foundConsortium', { consortiumId });
  });

  await step('corrects whom the founders pay', async () => {
    await choose(await at(coordinator), 'Correct whom the founders pay');
    await coordinator.getByLabel('The consortium itself').check();
    await send(coordinator, 'Save correction');
    expect(await text(treasurer)).toContain('Founders pay the consortium itself');
    await send(treasurer, 'Approve');
    const consortiumId = path.split('/').at(-1);
    await by.coordinator.doesApproved('correctFoundersPayee', { consortiumId, isPaidDirectly: false });
  });

  await step('corrects a founder’s shares', async () => {
    await (await at(coordinator)).getByRole('link', { name: 'Shareholders' }).click();
    const row = rowOf(coordinator, 'Shareholders', /^\s*Presser 0/);
    expect(await mend(coordinator, row, 'Correct shares', { Shares: '5' })).toEqual([]);
    expect(await text(treasurer)).toMatch(/50[^]*5[^]*9,000\.00/);
    await send(treasurer, 'Approve');
    expect(await text(first)).toMatch(/5\s*of 15/);
  });

  await step('corrects a notice to leave', async () => {
    await registerCompany(village, path.replace('consortia/', ''));
    await send(await at(first), 'Give notice for Presser 0');
    await send(first, 'Withdraw the notice');
    expect(await text(first)).not.toContain('has given notice');
  });

  await step('corrects the name of a partner cluster', async () => {
    await by.coordinator.does('twinCluster', { clusterId, name: 'Olive oil of Jean', territory: 'Spain' });
    await coordinator.goto(`${server.url}/village/clusters`);
    await coordinator.getByRole('link', { name: 'Organisation' }).click();
    const twin = coordinator.getByRole('heading', { name: 'Olive oil' });
    expect(
      await mend(coordinator, coordinator.locator('div.tight', { has: twin }).last(), 'Edit', {
        Name: 'Olive oil of Jaén',
      }),
    ).toEqual([]);
    expect(await twin.allInnerTexts()).toEqual(['Olive oil of Jaén · Spain']);
  });

  await step('corrects a payment that a book made for a member, which keeps its payer', async () => {
    const party = { kind: 'MEMBER', id: members[1]?.enterpriseId };
    const items = '{ accountItems(first: 50) { nodes { id payingBook party { id } } } }';
    const ofMember = async () =>
      (await by.treasurer.ask(items)).accountItems.nodes.filter(
        (item: { party?: { id: string } }) => item.party?.id === party.id,
      );
    const [bill] = await ofMember();
    const payer = { kind: 'BOOK', id: path.replace('consortia/', '') };
    const paid = { party, payer, obligationId: bill.id, direction: 'IN', amount: birr(90), reference: '7' };
    await by.treasurer.does('enterPayments', { payments: [{ ...paid, paidAt: '2026-01-05T08:00:00Z' }] });
    path = 'tasks/others';
    expect(await text(treasurer)).not.toContain('Nothing is waiting');
    const [waiting] = (await by.coordinator.ask('{ proposals { id } }')).proposals;
    await by.coordinator.does('decide', { decisions: [{ proposalId: waiting.id, verdict: 'FOR' }] });
    const payment = (await ofMember()).find((item: { payingBook?: string }) => item.payingBook);
    path = `money/items/${payment.id}/correct`;
    expect(await (await at(treasurer)).locator('[name="payments.0.payer.kind"]').inputValue()).toBe('BOOK');
  });

  await step('corrects the title, the due date and the amount of dues', async () => {
    const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
    const run = { title: 'Deus 2026', ...period, dueAt: '2026-02-01T21:00:00Z', rates: [{ amount: birr(500) }] };
    const proposed = await by.treasurer.does('proposeDues', run, `batchId ${proposals}`);
    await by.coordinator.does('decide', verdict(proposed));
    path = `money/batches/${proposed.batchId}`;
    await mends(treasurer, 'Edit title', { Title: 'Dues 2026' });
    await first.goto(`${server.url}/village/money`);
    expect(await first.getByRole('main').innerText()).not.toContain('Deus');
    await mends(treasurer, 'Correct due date or amounts', {
      'Due on': '2026-03-31',
      'each of 3 members': '50',
      Reason: 'Mistyped.',
    });
    expect(await text(coordinator)).toMatch(/Correct the bills of “Dues 2026”\?[^]*1,350\.00/);
    await send(coordinator, 'Approve');
    expect(await text(treasurer)).toMatch(/Charged\s+\D*150\.00[^]*Due on\s+31 Mar/);
  });

  await step(
    'corrects the rule for sales of a campaign, which takes two people once a member relies on it',
    async () => {
      const fair = { clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
      const { campaignId } = await by.coordinator.does('openCampaign', fair, 'campaignId');
      const funded = { actionId: campaignId };
      await by.coordinator.does('openFunding', { ...funded, target: birr(30), closesAt: '2027-01-01T00:00:00Z' });
      for (const { by: member, enterpriseId } of members)
        await member.does('pledge', { ...funded, enterpriseId, amount: birr(10) });
      await by.coordinator.does('closeFunding', funded);
      await by.coordinator.does('correctEntry', { id: campaignId, name: 'Fair', salesRule: 'Paid there' });
      path = `campaigns/${campaignId}`;
      expect(await text(treasurer)).toMatch(/Edit a text that members are bound by\?[^]*Ordered there[^]*Paid there/);
      await send(treasurer, 'Approve');
      expect(await text(first)).toContain('Edited');
    },
  );
});
