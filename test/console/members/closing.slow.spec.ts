import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { flour } from '../../support/scenes/flour';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, giveRole, kg, opening } from '../../support/scenes/village';
import { local, pressInService, slot } from '../../support/scenes/workshop';
import { send, signIn, type Page } from '../driver';

test('An association closes, nobody becomes late meanwhile, and it is reopened', async () => {
  const receivers = await Receivers.start();
  const port = String(await freePort());
  const settings = { ...receivers.settings, JOINTLY_PORT: port, JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}` };
  const server = await SpawnedServer.here(undefined, settings);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });
  const village = await found(server, 'village', 2);
  const { by, members } = village;
  const [debtor, other] = members as [(typeof members)[0], (typeof members)[0]];
  const { enterpriseId } = debtor;
  const permit = { role: 'AUDITOR', scope: { purpose: 'The end' }, end: '2027-01-01T00:00:00Z' };
  const auditor = await giveRole(server, village, 'auditor', permit, { email: 'auditor@example.org' });
  await giveRole(server, village, 'quarter', { ...permit, scope: { purpose: 'Q1', end: '2026-04-01T00:00:00Z' } });
  await isReachedBy(village, debtor.personId, { phone: '+251911000001' });
  for (const name of ['one', 'two']) await giveRole(server, village, name, { role: 'MEDIATOR' });
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  await debtor.by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '100' }] });
  await billed(village, roundId);
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  await by.coordinator.doesApproved('recordJointAction', flour(village));

  const loadBill = async () =>
    (await debtor.by.ask('{ myObligations { id standing dueAt lapsedAt } }')).myObligations[0];
  const loadStatus = async () =>
    (await by.coordinator.ask(`{ bulkPurchase(id: "${purchaseId}") { phase } }`)).bulkPurchase.phase;
  const loadReliability = async () =>
    (await debtor.by.ask(`{ reliability(enterpriseId: "${enterpriseId}") { overdue commitments { k n } } }`))
      .reliability;
  const bill = await eventually(loadBill, (loaded) => loaded !== undefined);
  const status = await loadStatus();
  const open = async (page: Page, path = 'people/leaving') => {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');
  };

  /** The quarter ends during the closure. Its auditor's export must verify, and count no bill as late. */
  const verifyQuarter = async () => {
    const headers = { authorization: `Bearer ${await server.token('quarter')}`, 'jointly-association': 'village' };
    const file = join(server.directory, 'quarter.ndjson');
    writeFileSync(file, await (await fetch(`${server.url}/log-export`, { headers })).text());
    expect(await jointly(server.directory, ['audit', 'verify', file])).toMatchObject({ code: 0 });
    const { results } = await by.coordinator.ask('{ results(asOf: "2026-03-31T00:00:00Z") { total { kept { n } } } }');
    expect(results.total.kept?.n ?? 0).toBe(0);
  };

  await step('A dispute that is opened while the closing waits prevents its approval', async () => {
    const closing = verdict(await by.coordinator.does('closeAssociation', {}, proposals));
    const claim = { enterpriseId, lineId: bill.id, reason: 'WRONG_FIGURE', statement: 'Too much.' };
    const { disputeId } = await debtor.by.does('openDispute', claim, 'disputeId');
    const { userErrors } = await by.treasurer.say('decide', closing);
    expect(userErrors).toMatchObject([{ code: 'NOT_READY_TO_LEAVE', message: expect.stringContaining('disputes') }]);
    expect(await debtor.by.isRefused('closeAssociation', {})).toBe('NOT_PERMITTED');
    await debtor.by.does('withdrawDispute', { disputeId });
    await by.coordinator.does('decide', { decisions: [{ ...closing.decisions[0], verdict: 'WITHDRAW' }] });
  });

  const download = async () => {
    const headers = { authorization: `Bearer ${await server.token('auditor')}`, 'jointly-association': 'village' };
    await (await fetch(`${server.url}/association-archive`, { headers })).arrayBuffer();
  };
  const record = `{ paymentRecord(enterpriseId: "${enterpriseId}") { figures { bills { daysPastDue } } } }`;
  const loadObstacles = async () => (await by.coordinator.ask('{ leaving { obstacles } }')).leaving.obstacles;

  await step('A booking and a promised delivery prevent it, since members would miss them', async () => {
    const assetId = await pressInService(village);
    await debtor.by.does('requestBooking', { assetId, enterpriseId, ...slot(20, '09:00', '11:00') });
    const saleId = await openCocoa(village);
    await debtor.by.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade: 'ordinary', quantity: kg(9) }] });
    await contractCocoa(village, saleId);
    expect(await by.coordinator.isRefused('closeAssociation', {})).toBe('NOT_READY_TO_LEAVE');
    expect(await loadObstacles()).toEqual(['BOOKINGS', 'DELIVERIES']);
    const [officer] = await signIn(server, village, [by.coordinator]);
    await open(officer);
    for (const list of ['equipment', 'sales'])
      expect(await officer.locator(`.notice a[href$="/${list}"]`).count()).toBe(1);
    await by.coordinator.does('scheduleMaintenance', { assetId, title: 'Closing', ...slot(20, '08:00', '18:00') });
    await by.coordinator.doesApproved('cancelJointSale', { saleId, reason: 'We close.' });
    await eventually(loadObstacles, (obstacles) => obstacles.length === 0);
  });

  await step('A use that waits for its monthly invoice prevents it', async () => {
    const second = await found(server, 'second', 1);
    const assetId = await pressInService(second, { isInvoicedMonthly: true });
    await moveClock(server, '2026-01-05T12:00:00Z');
    const times = { startsAt: local(5, '12:00'), endsAt: local(5, '14:00') };
    await second.by.coordinator.does('recordPastUse', {
      assetId,
      enterpriseId: second.members[0]!.enterpriseId,
      ...times,
    });
    await caughtUp(server);
    expect((await second.by.coordinator.ask('{ leaving { obstacles } }')).leaving.obstacles).toEqual(['USES']);
  });

  await step('A reported payment prevents it, since its bill would count as unpaid', async () => {
    const itemId = bill.id;
    await debtor.by.does('reportPayment', {
      itemId,
      amount: birr(10),
      paidAt: '2026-01-05T08:00:00Z',
      through: 'CASH',
    });
    await caughtUp(server);
    expect(await loadObstacles()).toEqual(['ENTRIES']);
    await debtor.by.does('withdrawPaymentNotice', { itemId });
    await eventually(loadObstacles, (obstacles) => obstacles.length === 0);
  });

  await step('Credit needs an archive that is newer than the last posting', async () => {
    const party = { kind: 'MEMBER', id: other.enterpriseId };
    const payment = {
      party,
      direction: 'IN',
      amount: birr(40),
      paidAt: '2026-01-05T08:00:00Z',
      reference: 'R',
      evidence,
    };
    const entered = await by.treasurer.does('enterPayments', { payments: [payment] }, proposals);
    await by.coordinator.doesApproved('allowArchive', {});
    expect(await loadObstacles()).toEqual(['ENTRIES']);
    await download();
    await moveClock(server, '2026-01-06T08:00:00Z');
    await by.cashier.does('decide', verdict(entered));
    expect(await by.coordinator.isRefused('closeAssociation', {})).toBe('NOT_READY_TO_LEAVE');
    await download();
    await eventually(loadObstacles, (obstacles) => obstacles.length === 0);
  });

  await step('Two officers close it on its page, and members and the auditor are told', async () => {
    const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, debtor.by]);
    await by.treasurer.does('allowArchive', {});
    expect(await open(coordinator)).toContain('Requests still wait for approval.');
    await send(coordinator, 'Close the association');
    expect(await open(treasurer)).toContain('This is requested.');
    expect(await open(treasurer, 'tasks')).toMatch(
      /Close the association\?.*Nobody can order, book or record payments/,
    );
    await send(treasurer, 'Approve');
    const membersHome = await open(member, '');
    expect(membersHome).toMatch(/The association was closed on .*2026.*Ask your treasurer how to pay/);
    expect(await member.locator('a[href$="/tasks"] .count').count()).toBe(0);
    expect(membersHome).not.toMatch(/Reference|I paid, split it/);
    expect(await open(coordinator, '')).not.toMatch(/First steps|New purchase|nobody can approve/);
    expect(await open(member, 'money')).not.toContain('I have paid');
    for (const path of ['money', 'money/receive', 'members', 'recorded'])
      expect(await open(coordinator, path)).not.toMatch(
        /Import a|Record (a )?payment|Tick what|Add payment details|Add the account/,
      );
    for (const path of 'purchases rounds equipment sales campaigns consortia marks clusters money/dues'.split(' ')) {
      await open(coordinator, path);
      const buttons = coordinator.locator('main a.btn:has(path[d="M12 5v14M5 12h14"])');
      expect([path, await buttons.allTextContents()]).toEqual([path, []]);
    }
    expect(await open(coordinator, 'recorded/new')).not.toContain('Send for approval');
    expect(await open(treasurer, 'tasks')).toContain('can’t be approved while the association is closed');
    await moveClock(server, '2026-01-07T08:00:00Z');
    for (const to of ['+251911000001', 'auditor@example.org'])
      await receivers.told(to, 'The association was closed on');
  });

  await step('Half a year later, no deadline has passed, and nobody is late or reminded', async () => {
    await caughtUp(server);
    const countMessages = () => receivers.posts.filter(({ type }) => type !== 'sign_in.code').length;
    const sentBefore = countMessages();
    await moveClock(server, '2026-07-01T08:00:00Z');
    expect(await by.coordinator.isRefused('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] })).toBe(
      'ASSOCIATION_CLOSED',
    );
    await debtor.by.does('issuePaymentRecord', { enterpriseId });
    expect((await debtor.by.ask(record)).paymentRecord.figures.bills).toEqual([{ daysPastDue: 0 }]);
    expect([await loadBill(), await loadStatus()]).toEqual([bill, status]);
    expect(await loadReliability()).toMatchObject({ overdue: 0 });
    expect((await debtor.by.ask('{ me { toDo { command } } }')).me.toDo).toEqual([]);
    expect((await auditor.ask('{ association { closing { erasableAt } } }')).association.closing).toEqual({
      erasableAt: null,
    });
    await verifyQuarter();
    const [member] = await signIn(server, village, [debtor.by]);
    for (const path of ['', 'money']) expect(await open(member, path)).not.toMatch(/overdue/i);
    await by.coordinator.doesApproved('allowErasure', {});
    await moveClock(server, '2026-07-02T08:00:00Z');
    await receivers.told('+251911000001', 'it may be erased for good');
    expect(countMessages()).toBe(sentBefore + 1);
  });

  await step('After the reopening, the member has a week, and the other deadlines pass', async () => {
    await by.coordinator.doesApproved('reopenAssociation', {});
    await moveClock(server, '2026-07-05T08:00:00Z');
    expect(await loadBill()).toEqual({ ...bill, dueAt: '2026-07-09T08:00:00.000Z' });
    const { recordedActions } = await debtor.by.ask(
      '{ recordedActions(first: 1) { nodes { parts { objectionEndsAt } } } }',
    );
    expect(recordedActions.nodes).toEqual([{ parts: [{ objectionEndsAt: '2026-07-09T08:00:00.000Z' }] }]);
    expect(await loadStatus()).not.toBe(status);
    expect(await loadReliability()).toMatchObject({ overdue: 0, commitments: { n: 0 } });
    await verifyQuarter();
    await moveClock(server, '2026-08-10T08:00:00Z');
    expect(await loadBill()).toMatchObject({ standing: 'OVERDUE', lapsedAt: '2026-08-08T08:00:00.000Z' });
  });

  await step('A second closure adds no day to the delay of the overdue bill', async () => {
    const loadDelays = async () => {
      await debtor.by.does('issuePaymentRecord', { enterpriseId });
      const { paymentRecord } = await debtor.by.ask(record);
      const [member] = await signIn(server, village, [debtor.by]);
      const [onPage] = /\d+(?= days)/.exec(await open(member, 'money'))!;
      return [paymentRecord.figures.bills[0].daysPastDue, Number(onPage)];
    };
    await download();
    await eventually(loadObstacles, (obstacles) => obstacles.length === 0);
    await by.coordinator.doesApproved('closeAssociation', {});
    await moveClock(server, '2026-11-01T08:00:00Z');
    await by.coordinator.doesApproved('reopenAssociation', {});
    await caughtUp(server);
    expect(await loadDelays()).toEqual([32, 32]);
  });

  await step('The log passes an audit', async () => {
    expect(await jointly(server.directory, ['audit', 'verify', server.directory])).toMatchObject({ code: 0, err: '' });
  });
});
