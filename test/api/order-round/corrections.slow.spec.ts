import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { caughtUp } from '../../support/harness/caught-up';
import { Client, moveClock, proposals, repeatLater, verdict } from '../../support/harness/client';
import { expectSoundLog, jointly } from '../../support/harness/command-line';
import { agreed, millPrices } from '../../support/scenes/mill';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole, kg, opening, type Village } from '../../support/scenes/village';

type Member = Village['members'][number];
let server: SpawnedServer;
let village: Village;
let by: Village['by'];
let [ama, bekele, chaltu, dawit] = [] as unknown as [Member, Member, Member, Member];
let agreementId = '';
let roundId = '';
let invoiceId = '';
let purchaseId = '';

beforeAll(async () => {
  server = await SpawnedServer.here();
  await moveClock(server, '2026-12-01T08:00:00.000Z');
  village = await found(server, 'mill', 4);
  by = village.by;
  [ama, bekele, chaltu, dawit] = village.members as [Member, Member, Member, Member];
  ({ agreementId } = await agreed(village, millPrices, { paidAhead: true, expiresAt: '2027-06-01T00:00:00Z' }));
}, 120_000);
afterAll(() => server.discard());

const minor = ({ amount }: { amount: string }): number => Math.round(Number(amount) * 100);
const sum = (amounts: number[]): number => amounts.reduce((total, amount) => total + amount, 0);
const line = (article: string, quantity: number) => ({ article, quantity: `${quantity}` });
const on = (day: string) => moveClock(server, `${day}T08:00:00.000Z`);
const leaves = ({ enterpriseId }: Member) =>
  by.coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
const fills = ({ by, enterpriseId }: Member, ...lines: object[]) =>
  by.does('setBasket', { roundId, enterpriseId, lines });
const bill = () => by.treasurer.does('billRound', { roundId });
const voids = (id: string) => by.treasurer.does('voidRoundInvoice', { invoiceId: id, reason: 'It was wrong.' });
const records = async (number: string, total: number, more: object = {}): Promise<string> =>
  (
    await by.treasurer.does(
      'recordRoundInvoice',
      { roundId, number, total: birr(total), evidence, ...more },
      'invoiceId',
    )
  ).invoiceId;

async function openRound(number: number, closesAt: string): Promise<void> {
  const round = { agreementId, number, clusterId: village.clusterId, closesAt };
  ({ roundId } = await by.coordinator.does('openOrderRound', round, 'roundId'));
}

/** A negative amount is paid out. */
async function pays({ enterpriseId: id }: Member, amount: number, day: string, more: object = {}): Promise<void> {
  const paid = { direction: amount > 0 ? 'IN' : 'OUT', amount: birr(Math.abs(amount)), paidAt: `${day}T07:00:00Z` };
  const payments = [{ party: { kind: 'MEMBER', id }, reference: `${day} ${amount}`, ...paid, ...more }];
  const entered = await by.treasurer.does('enterPayments', { payments }, proposals);
  await by.cashier.does('decide', verdict(entered));
}

/** What each member owes, and the invoices' numbers. The books add up to zero, and no round keeps an unshared cost. */
async function books() {
  await caughtUp(server);
  const { trialBalance, balanceSheet, openItems, memberInvoices, savings, participation } = await by.treasurer.ask(`{
    trialBalance { balance { amount } } balanceSheet { unshared { amount } }
    openItems { party { __typename ... on Enterprise { id } } inFavourOf open { amount } }
    savings { realised { saving { amount } } } participation { obligations { k n } }
    memberInvoices(first: 50) { nodes { number } } }`);
  const balances = trialBalance as { balance: { amount: string } }[];
  expect(sum(balances.map(({ balance }) => minor(balance)))).toBe(0);
  const owedBy = ({ enterpriseId }: Member) =>
    sum(
      (openItems as { party?: { id?: string }; inFavourOf: string; open: { amount: string } }[])
        .filter(({ party }) => party?.id === enterpriseId)
        .map(({ inFavourOf, open }) => (inFavourOf === 'PARTY' ? -1 : 1) * minor(open)),
    ) / 100;
  return {
    owed: village.members.map(owedBy),
    unshared: Number(balanceSheet.unshared.amount),
    saved:
      sum(
        savings.map(({ realised }: { realised?: { saving: { amount: string } } }) =>
          realised ? minor(realised.saving) : 0,
        ),
      ) / 100,
    kept: `${participation.obligations.k} of ${participation.obligations.n}`,
    lastNumber: memberInvoices.nodes[0]?.number,
  };
}

/** A step after which an auditor finds no fault in the log. */
const auditedStep = (title: string, run: () => Promise<void>): Promise<void> =>
  step(title, async () => {
    await run();
    await expectSoundLog(server, village.association);
  });

// Amounts are those of Ama, Bekele, Chaltu and Dawit.
test('A buying group’s December order rounds are billed with their corrections, and ordering continues in January', async () => {
  afterTest(repeatLater(() => server));
  await auditedStep('bills a shortage and a replacement, also to a member that left after the deadline', async () => {
    await openRound(1, '2026-12-05T00:00:00Z');
    await fills(ama, line('F1', 4));
    await fills(bekele, line('F1', 2), line('S1', 10));
    await fills(chaltu, line('F1', 4));
    await fills(dawit, line('F1', 2));
    await pays(ama, 500, '2026-12-01', { advanceFor: { kind: 'orderRound', id: roundId } });
    await pays(chaltu, 440, '2026-12-01', { advanceFor: { kind: 'orderRound', id: roundId } });
    await leaves(chaltu);
    await on('2026-12-06');
    await leaves(dawit);
    await by.coordinator.does('placeRoundOrder', { roundId });
    await by.inspector.does('recordRoundReceipt', { roundId, lines: [line('F1', 4), line('S1', 0), line('F2', 10)] });
    const members = [{ enterpriseId: bekele.enterpriseId, lines: [line('F2', 10)] }];
    await by.inspector.does('recordRoundHandOut', { roundId, members, evidence });
    invoiceId = await records('A-1', 555);
    await bill();
    expect(await books()).toMatchObject({
      owed: [-267.63, 206.44, -440, 116.19],
      unshared: 0,
      saved: 55.26,
      kept: '1 of 1',
      lastNumber: '000003',
    });
  });

  await auditedStep('refunds what is left of the advances, and opens a bill again whose payment bounced', async () => {
    await pays(ama, -267.63, '2026-12-06');
    await pays(chaltu, -440, '2026-12-06');
    await pays(dawit, 116.19, '2026-12-06');
    const payments = `{ accountItems(first: 1, partyId: "${dawit.enterpriseId}", kinds: [PAYMENT_IN]) { nodes { id } } }`;
    const [{ id: itemId }] = (await by.treasurer.ask(payments)).accountItems.nodes;
    expect(await books()).toMatchObject({ owed: [0, 206.44, 0, 0], kept: '2 of 2' });
    await by.cashier.does(
      'decide',
      verdict(await by.treasurer.does('reverseItem', { itemId, reason: 'It bounced.' }, proposals)),
    );
    expect(await books()).toMatchObject({ owed: [0, 206.44, 0, 116.19], kept: '1 of 1' });
  });

  await auditedStep('keeps a dispute’s outcome when a credit note is recorded and then voided', async () => {
    const mediators = [];
    for (const name of ['university', 'chamber'])
      mediators.push(await giveRole(server, village, name, { role: 'MEDIATOR' }));
    const [{ id: lineId }] = (await bekele.by.ask('{ myObligations { id } }')).myObligations;
    const claim = { enterpriseId: bekele.enterpriseId, lineId, reason: 'WRONG_FIGURE', statement: 'The teff was wet.' };
    const { disputeId } = await bekele.by.does('openDispute', claim, 'disputeId');
    const outcome = { disputeId, amount: birr(150), grounds: 'Half was wet.' };
    await mediators[1]!.does('decide', verdict(await mediators[0]!.does('proposeDisputeOutcome', outcome, proposals)));
    expect(await books()).toMatchObject({ owed: [0, 150, 0, 116.19], unshared: 0 });
    const note = await records('N-1', 44, { credits: invoiceId, lines: [{ article: 'F1', unitPrice: birr(90) }] });
    await bill();
    expect(await books()).toMatchObject({ owed: [-22, 150, 0, 105.19], unshared: 0, lastNumber: '000008' });
    await voids(note);
    await bill();
    expect(await books()).toMatchObject({ owed: [0, 150, 0, 116.19], unshared: 0, lastNumber: '000012' });
  });

  await auditedStep('bills the difference after the invoice is voided and recorded without freight', async () => {
    await voids(invoiceId);
    await records('A-2', 525, { freight: birr(0) });
    await bill();
    expect(await books()).toMatchObject({ owed: [-12.37, 150, 0, 110], unshared: 0, saved: 80, lastNumber: '000016' });
    // The member's documents add up to what it owes, and none of them is for zero.
    const { memberInvoices } = await bekele.by.ask('{ memberInvoices(first: 50) { nodes { total { amount } } } }');
    const totals: number[] = memberInvoices.nodes.map(({ total }: { total: { amount: string } }) => minor(total));
    expect([sum(totals), totals.includes(0)]).toEqual([150_00, false]);
    const seen = await ama.by.ask('{ memberInvoices(first: 50) { nodes { enterprise { id } } } openItems { id } }');
    const own = { enterprise: { id: ama.enterpriseId } };
    expect(seen).toEqual({ memberInvoices: { nodes: [own, own, own, own] }, openItems: null });
  });

  await auditedStep('frees the advance for a cancelled round, and erases a member that has paid', async () => {
    await openRound(2, '2026-12-10T00:00:00Z');
    await fills(bekele, line('F1', 4));
    await pays(bekele, 100, '2026-12-06', { advanceFor: { kind: 'orderRound', id: roundId } });
    await by.coordinator.does('cancelOrderRound', { roundId, reason: 'The mill is closed.' });
    await pays(dawit, 110, '2026-12-06');
    await by.coordinator.does('eraseEntry', { id: dawit.enterpriseId, reason: 'NO_LONGER_NEEDED' });
    await by.coordinator.does('eraseEntry', { id: dawit.personId, reason: 'NO_LONGER_NEEDED' });
    expect(await books()).toMatchObject({ owed: [-12.37, 50, 0, 0], lastNumber: '000016' });
    expect((await bekele.by.ask('{ myObligations { open { amount } } }')).myObligations).toEqual([
      { open: { amount: '50.00' } },
    ]);
  });

  await auditedStep('corrects the hand-out of a bulk purchase twice', async () => {
    const { coordinator, inspector, treasurer } = by;
    const dates = { demandClosesAt: '2026-12-10T00:00:00Z', commitmentsCloseAt: '2026-12-15T00:00:00Z' };
    const item = { name: 'Cheese', unit: 'kg', unitDecimals: 3 };
    const cheese = { ...opening(village, { minimumQuantity: kg(10), ...dates }), item };
    ({ purchaseId } = await coordinator.does('openBulkPurchase', cheese, 'purchaseId'));
    const buyers = [ama, bekele];
    const { supplierId } = village;
    await coordinator.does('inviteEnterprises', {
      purchaseId,
      enterpriseIds: buyers.map((buyer) => buyer.enterpriseId),
    });
    const five = { purchaseId, quantity: kg(5), termsVersion: 1 };
    for (const { by, enterpriseId } of buyers) await by.does('registerDemand', { ...five, enterpriseId });
    await coordinator.does('closeDemand', { purchaseId });
    const alone = { purchaseId, basis: 'STANDALONE', source: 'Shop', quotedAt: '2026-12-04T00:00:00Z', evidence };
    const baseline = { ...alone, schedule: [{ from: '0', unitPrice: birr(12) }] };
    await by.verifier.does('decide', verdict(await coordinator.does('declareBaseline', baseline, proposals)));
    const prices = { tiers: [{ from: '1', unitPrice: birr(10) }], charges: [], expiresAt: '2027-01-01T00:00:00Z' };
    const { offerId } = await coordinator.does(
      'recordOffer',
      { purchaseId, supplierId, ...prices, evidence },
      'offerId',
    );
    const award = await coordinator.does('awardDirectly', { offerId, reason: 'The only dairy.' }, proposals);
    await by.approver.does('decide', verdict(award));
    for (const { by, enterpriseId } of buyers)
      await by.does('makeCommitment', { ...five, enterpriseId, maximumLandedUnitPrice: birr(11) });
    await on('2026-12-16');
    await coordinator.does('confirmPurchase', { purchaseId });
    const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(10) }, 'deliveryId');
    await inspector.does('inspectDelivery', { deliveryId, accepted: kg(10), rejected: kg(0) });
    const lines = [{ kind: 'GOODS', amount: birr(100) }];
    await treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'D-1', lines, evidence });
    for (const weights of [
      [5.3, 4.7],
      [4.7, 5.3],
    ]) {
      const members = buyers.map(({ enterpriseId }, n) => ({ enterpriseId, quantity: kg(weights[n]!) }));
      const handOut = await inspector.does('recordHandOut', { purchaseId, members, evidence }, proposals);
      await treasurer.does('decide', verdict(handOut));
    }
    expect(await books()).toMatchObject({ owed: [34.63, 103, 0, 0], unshared: 0, saved: 100, lastNumber: '000022' });
  });

  await auditedStep('counts a payment of 31 December, entered on 3 January, in the old year', async () => {
    await on('2027-01-03');
    await pays(bekele, 103, '2026-12-31');
    await pays(ama, 34.63, '2027-01-02');
    const end = '"2026-12-31T21:00:00Z"';
    const owed = '{ receivables { amount } }';
    expect(
      await by.treasurer.ask(
        `{ dated: balanceSheet(periodEndsAt: ${end}) ${owed} known: balanceSheet(asOf: ${end}) ${owed} }`,
      ),
    ).toEqual({ dated: { receivables: { amount: '34.63' } }, known: { receivables: { amount: '137.63' } } });
    await by.coordinator.does('openBulkPurchaseAgain', { previousPurchaseId: purchaseId });
    expect(await books()).toMatchObject({ owed: [0, 0, 0, 0] });
  });

  await auditedStep('begins a new series of numbers after a restore that lost an invoice', async () => {
    await openRound(3, '2027-01-10T00:00:00Z');
    await fills(ama, line('F1', 4));
    await by.coordinator.does('changeRoundDeadline', { roundId });
    await by.coordinator.does('placeRoundOrder', { roundId });
    await by.inspector.does('recordRoundReceipt', { roundId });
    await records('A-3', 470);
    const backups = freshDirectory();
    await jointly(server.directory, ['store', 'backup', join(backups, 'sunday')]);
    await bill();
    const before = await books();
    expect(before).toMatchObject({ owed: [470, 0, 0, 0], lastNumber: '000023' });
    await server.stop();
    await jointly(server.directory, ['store', 'restore', join(backups, 'sunday'), '--replace']);
    await jointly(server.directory, ['projections', 'rebuild']);
    rmSync(backups, { recursive: true });
    server = await SpawnedServer.here(server.directory);
    by = { ...by, treasurer: await Client.of(server, 'treasurer@mill', 'mill') };
    await bill();
    expect(await books()).toEqual({ ...before, lastNumber: expect.stringMatching(/^\w+-000001$/) });
  });

  await step('counts one credit for the basket of one round, and an advance only for its own', async () => {
    const group = await found(server, 'ahead', 1);
    const { coordinator, treasurer, cashier } = group.by;
    const { by: member, enterpriseId } = group.members[0]!;
    const { agreementId } = await agreed(group, millPrices, { paidAhead: true, expiresAt: '2027-06-01T00:00:00Z' });
    const ids: string[] = [];
    for (const number of [1, 2]) {
      const round = { agreementId, number, clusterId: group.clusterId, closesAt: `2027-05-0${number}T00:00:00Z` };
      ids.push((await coordinator.does('openOrderRound', round, 'roundId')).roundId);
      await member.does('setBasket', { roundId: ids.at(-1), enterpriseId, lines: [line('S1', 10)] });
    }
    const baskets = ids.map(
      (id, at) => `r${at}: orderRound(id: "${id}") { basket { isPaidAhead limitWithTax { amount } } }`,
    );
    const query = `{ ${baskets.join(' ')} }`;
    const amount = birr(Number((await member.ask(query)).r0.basket.limitWithTax.amount));
    const coveredAfter = async (reference: string, more: object = {}) => {
      const paid = { party: { kind: 'MEMBER', id: enterpriseId }, direction: 'IN', paidAt: '2026-12-01T07:00:00Z' };
      const payments = [{ ...paid, amount, reference, ...more }];
      await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments }, proposals)));
      const { r0, r1 } = await member.ask(query, {}, cashier.token);
      return [r0.basket.isPaidAhead, r1.basket.isPaidAhead];
    };
    expect(await coveredAfter('Credit')).toEqual([true, false]);
    expect(await coveredAfter('Advance', { advanceFor: { kind: 'orderRound', id: ids[0] } })).toEqual([true, true]);
  });
});
