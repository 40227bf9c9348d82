import { caughtUp } from '../../support/harness/caught-up';
import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { birr, evidence, found, giveRole, kg, opening } from '../../support/scenes/village';
import { hourly, press } from '../../support/scenes/workshop';
import { openTask, send, signIn } from '../driver';

test('Officers whose firms are members approve their own dues with a receipt, and need another member’s approval for a refund', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const [his, hers, other] = village.members;
  const [hisPage, herPage, delegatesPage] = await signIn(server, village, [coordinator, treasurer, other!.by]);
  const idOf = async (client: Client) => (await client.ask('{ me { person { id } } }')).me.person.id;
  const party = { kind: 'MEMBER', id: his!.enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(70), reference: 'Dues', paidAt: '2026-01-05T00:00:00Z' };
  const enters = (more: object) =>
    treasurer.does(
      'enterPayments',
      { payments: [{ ...payment, ...more }] },
      'proposals { id noApprover waitsFor { id } }',
    );

  const notesAt = async (page: typeof herPage, path: string) => {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return (await page.content()).match(/[^>]*third person[^<]*/g) ?? [];
  };

  const casesOf = async (client: Client, mutation: string, about: string) => {
    await caughtUp(server);
    const fields = 'thirdPersonCases { rule isNamed tolerance limit { amount } }';
    const { outlooks } = await client.ask(
      `{ outlooks(drafts: [{ mutation: "${mutation}", ids: [] }], about: "${about}") { ${fields} } }`,
    );
    return outlooks[0].thirdPersonCases;
  };

  await step('read nothing of a third person while they have no firm', async () => {
    expect(await notesAt(herPage, 'money/cash')).toEqual([]);
  });

  await step('become the contact persons of their firms', async () => {
    await hisPage.goto(`${server.url}/village`);
    await hisPage.getByText('add each as the contact person of their firm').waitFor();
    for (const [officer, { enterpriseId }] of [
      [coordinator, his!],
      [treasurer, hers!],
    ] as const) {
      const mandate = { enterpriseId, personId: await idOf(officer), scopes: ['COMMIT'], evidence };
      await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
    }
  });

  await step('record the coordinator’s dues with a receipt, and no member sees it', async () => {
    const entered = await enters({ evidence });
    expect(entered['proposals']).toMatchObject([{ noApprover: null, waitsFor: [{ id: await idOf(coordinator) }] }]);
    expect((await other!.by.ask('{ proposals { id } }')).proposals).toEqual([]);
    await coordinator.does('decide', verdict(entered));
  });

  await step('read beforehand which forms need a third person, and what avoids that', async () => {
    expect(await notesAt(herPage, 'money/cash')).toEqual([
      expect.stringMatching(/Presser 0.*attach the bank statement.*The third person is/),
    ]);
    const [item] = (await treasurer.ask('{ accountItems(first: 1) { nodes { id } } }')).accountItems.nodes;
    const reversal = `money/items/${item.id}?form=reverseItem`;
    expect(await notesAt(herPage, reversal)).toEqual([expect.stringContaining('An entry for Presser 0 needs')]);
    const ending = (id: string) => `members/${id}?form=endMembership`;
    expect(await notesAt(hisPage, ending(hers!.enterpriseId))).toEqual([expect.stringContaining('Presser 1')]);
    expect(await notesAt(hisPage, ending(other!.enterpriseId))).toEqual([]);
    const question = '{ outlooks(drafts: [{ mutation: "revokeRole", ids: [] }]) { thirdPersonCases { rule } } }';
    expect((await coordinator.ask(question)).outlooks).toEqual([{ thirdPersonCases: [{ rule: 'ROLE' }] }]);
    expect((await other!.by.ask(question)).outlooks).toEqual([{ thirdPersonCases: [] }]);
  });

  await step('read that too before a paper makes the other a contact person of their own firm', async () => {
    const appointing = (id: string) => `members/${id}?form=appointDelegate`;
    expect(await notesAt(hisPage, appointing(his!.enterpriseId))).toEqual([
      expect.stringMatching(/You act for Presser 0.*of this firm\.$/),
    ]);
    expect(await notesAt(hisPage, appointing(other!.enterpriseId))).toEqual([]);
  });

  await step('read the limit of a sale’s costs, once the other has recorded some', async () => {
    const saleId = await openCocoa(village);
    const promised = [{ grade: 'ordinary', quantity: kg(100) }];
    await his!.by.does('promiseToSell', { saleId, enterpriseId: his!.enterpriseId, promised });
    // Only his firm sells.
    const cancelling = `sales/${saleId}?form=cancelJointSale`;
    expect((await notesAt(hisPage, cancelling)).join()).not.toContain('If this favours');
    await hers!.by.does('promiseToSell', { saleId, enterpriseId: hers!.enterpriseId, promised });
    expect((await notesAt(hisPage, cancelling)).join()).toContain('If this favours Presser 1');
    await contractCocoa({ ...village, by: { ...village.by, verifier: treasurer, approver: treasurer } }, saleId);
    await coordinator.does('recordSaleCost', { saleId, what: 'Truck', amount: birr(15), borneBy: 'ALL', evidence });
    expect(await casesOf(coordinator, 'recordSaleCost', saleId)).toEqual([]);
    expect(await notesAt(herPage, `sales/${saleId}?form=recordSaleCost`)).toContainEqual(
      expect.stringMatching(/each record costs above .*1,000.*add a coordinator or treasurer/),
    );
  });

  await step('read the limits of invoices and awards', async () => {
    expect(await casesOf(treasurer, 'recordInvoice', 'association')).toMatchObject([
      { rule: 'GAIN' },
      { rule: 'INVOICE', tolerance: '0.02', isNamed: false },
    ]);
    await coordinator.doesApproved('changeRules', { awardApprovals: 2, directAwardLimit: birr(500) });
    expect(await notesAt(hisPage, 'purchases/new')).toEqual([
      expect.stringMatching(/Above .*500.*too few officers/),
      expect.stringContaining('Buying from Presser 1'),
    ]);
    const rows = `[{ enterpriseId: "${other!.enterpriseId}", amount: { amount: "600", currency: "ETB" } }]`;
    const record = `figures: { kind: PURCHASE, happenedAt: "2026-01-04", rows: ${rows} }, settlement: BILLED`;
    const { recordThirdPerson } = await coordinator.ask(`{ recordThirdPerson(${record}) { need hasNobody } }`);
    expect(recordThirdPerson).toEqual({ need: 'ABOVE_LIMIT', hasNobody: true });
  });

  await step('read that a step of one person can need three, once both their firms take part', async () => {
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [his!.enterpriseId, hers!.enterpriseId] });
    const demand = { purchaseId, quantity: kg(100), termsVersion: 1 };
    await hers!.by.does('registerDemand', { ...demand, enterpriseId: hers!.enterpriseId });
    expect(await casesOf(coordinator, 'leaveOutUnpaid', purchaseId)).toEqual([]);
    await his!.by.does('registerDemand', { ...demand, enterpriseId: his!.enterpriseId });
    expect(await casesOf(coordinator, 'leaveOutUnpaid', purchaseId)).toMatchObject([
      { rule: 'BOTH_GAIN', isNamed: true },
    ]);
  });

  await step('read that too before changing the price of a machine that the other’s firm owns', async () => {
    const owner = { kind: 'ENTERPRISE', enterpriseId: hers!.enterpriseId };
    const machine = { ...press(village, await idOf(coordinator)), owner };
    const { assetId } = await coordinator.does('registerAsset', machine, 'assetId');
    expect(await casesOf(coordinator, 'commissionAsset', assetId)).toMatchObject([{ rule: 'SET_UP', isNamed: true }]);
    await coordinator.does('recordAcquisition', { assetId, price: birr(0), salvage: birr(0), lifeYears: 10 });
    await coordinator.does('setTariff', { assetId, ...hourly });
    await coordinator.does('commissionAsset', { assetId });
    const notes = await notesAt(hisPage, `equipment/${assetId}/settings?form=setTariff`);
    expect(notes).toEqual([expect.stringContaining('Presser 1')]);
    expect(await notesAt(hisPage, `equipment/${assetId}/uses?form=recordPastUse&row=${assetId}`)).toEqual(notes);
    const raised = { assetId, ...hourly, member: birr(60) };
    const entered = await coordinator.does('setTariff', raised, 'proposals { id waitsFor { id } }');
    expect(entered['proposals']).toMatchObject([{ waitsFor: [{ id: other!.personId }] }]);
    await other!.by.does('decide', verdict(entered, 'AGAINST', 'It is too high.'));
  });

  await step('have another member’s contact person approve a refund', async () => {
    const entered = await enters({ direction: 'OUT', reference: 'Refund' });
    expect(entered['proposals']).toMatchObject([{ noApprover: null, waitsFor: [{ id: other!.personId }] }]);
    const receipts = [await enters({ evidence, amount: birr(1) }), await enters({ evidence, amount: birr(2) })];
    await herPage.goto(`${server.url}/village/tasks/others`);
    for (const task of ['Who can approve this', 'Approve 2 payments']) await herPage.getByText(task).waitFor();
    for (const receipt of receipts) await coordinator.does('decide', verdict(receipt));
    await delegatesPage.goto(`${server.url}/village/tasks`);
    await openTask(delegatesPage, 'Approve 1 ');
    await delegatesPage.getByText('no other officer may approve').waitFor();
    await delegatesPage.getByRole('row').filter({ hasText: 'Presser 0' }).filter({ hasText: '70.00' }).waitFor();
    await send(delegatesPage, 'Approve selected');
    expect((await other!.by.ask('{ proposals { id } }')).proposals).toEqual([]);
  });

  await step('have that person decide on a dismissal', async () => {
    const dismissal = { personId: await idOf(treasurer), role: 'TREASURER', reason: 'Often absent.' };
    const proposed = await coordinator.does('revokeRole', dismissal, proposals);
    await delegatesPage.goto(`${server.url}/village/tasks`);
    await delegatesPage.getByText('Remove this person’s role?').waitFor();
    await delegatesPage.getByText('Often absent.').waitFor();
    await other!.by.does('decide', verdict(proposed, 'AGAINST', 'She was ill.'));
  });

  await step('are told at once if nobody can approve', async () => {
    const ending = { enterpriseId: other!.enterpriseId, reason: 'It closed.' };
    await coordinator.doesApproved('endMembership', ending);
    for (const path of ['money/cash', 'recorded/new?kind=SALE'])
      expect(await notesAt(herPage, path)).toEqual([expect.stringContaining('Nobody can be the third person yet')]);
    const entered = await enters({ reference: 'Cash' });
    expect(entered['proposals'][0].noApprover).toContain('Appoint one more officer');
    const payments = Array.from({ length: 55 }, (_, at) => ({ ...payment, evidence, amount: birr(100 + at) }));
    await herPage.goto(`${server.url}/village/tasks`);
    await herPage.getByText('needs one more officer').waitFor();
    // Newer requests that have an approver don't hide it.
    await treasurer.does('enterPayments', { payments });
    await caughtUp(server);
    await herPage.goto(`${server.url}/village`);
    await herPage.getByRole('link', { name: 'See what to do' }).click();
    await herPage.getByText(/Nobody can approve this now.*a contact person.*bank statement/).waitFor();
  });

  await step('are warned once both act for one firm, and so is that firm before a split', async () => {
    const { enterpriseId, by: owner } = hers!;
    await coordinator.doesApproved('changeRules', { membersMayStart: true });
    const [ownersPage] = await signIn(server, village, [owner]);
    expect(await notesAt(ownersPage, 'splits/new')).toEqual([]);
    const mandate = { enterpriseId, personId: await idOf(coordinator), scopes: ['COMMIT'], evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
    expect(await notesAt(ownersPage, 'splits/new')).toEqual([expect.stringMatching(/Presser 1.*Ask a coordinator/)]);

    const saleId = await openCocoa(village);
    const promise = (weight: number) => ({
      saleId,
      enterpriseId,
      promised: [{ grade: 'ordinary', quantity: kg(weight) }],
    });
    await coordinator.does('promiseToSell', promise(100));
    expect(await casesOf(coordinator, 'proposeSaleContract', saleId)).toEqual([]);
    await treasurer.does('promiseToSell', promise(200));
    const rules = { proposeSaleContract: 'SAME_FIRM', sendSaleLot: 'NEXT_STEP', recordSaleDeliveries: 'SHEET' };
    for (const [mutation, rule] of Object.entries(rules))
      expect(await casesOf(coordinator, mutation, saleId)).toContainEqual(expect.objectContaining({ rule }));
  });

  await step('are asked to sign members in while the group is new, although its machine runs', async () => {
    await hisPage.goto(`${server.url}/village/members/names`);
    await hisPage.locator('textarea').fill('Cedar');
    await hisPage.getByRole('main').getByRole('button', { name: /^Add/ }).click();
    await caughtUp(server);
    await hisPage.goto(`${server.url}/village`);
    await hisPage.getByText('Not signed in yet: Cedar').waitFor();
    await moveClock(server, '2026-02-10T08:00:00Z');
    const [laterPage] = await signIn(server, village, [coordinator]);
    await laterPage.goto(`${server.url}/village`);
    await laterPage.getByRole('link', { name: 'See what to do' }).waitFor();
    expect(await laterPage.content()).not.toContain('Not signed in yet');
  });

  await step('add a coordinator of one cluster, who is not offered to sort or filter members by figures', async () => {
    const local = await giveRole(server, village, 'local', { role: 'COORDINATOR', clusterIds: [village.clusterId] });
    const [localPage, page] = await signIn(server, village, [local, coordinator]);
    for (const viewer of [localPage, page]) await viewer.goto(`${server.url}/village/members`);
    expect(await page.content()).toMatch(/Owe money[^]*Owes ↓/);
    expect(await localPage.content()).not.toMatch(/Owe money|Owes ↓/);
  });

  await step('leave a log that verifies, in which an auditor finds these decisions', async () => {
    const { findings } = await treasurer.ask('{ findings { groups { rule findings { variant } } } }');
    const found = findings.groups.find(({ rule }: { rule: string }) => rule === 'WITHOUT_THIRD_OFFICER').findings;
    // The dues with a receipt are routine.
    expect(found).toEqual([{ variant: 'DELEGATE' }]);
    expect((await jointly(server.directory, ['audit', 'verify', server.directory])).out).toContain(
      'No fault was found',
    );
  });
});
