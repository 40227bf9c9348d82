import { agreedBalances, agreedYear } from './agreed-books';
import { caughtUp } from '../../support/harness/caught-up';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { moveClock, proposals, repeatLater, verdict, type Client } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { agreed, millPrices } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, type Village } from '../../support/scenes/village';

type Member = Village['members'][number];
let server: SpawnedServer;
let village: Village;
let [ama, bekele, chaltu] = [] as unknown as [Member, Member, Member];
/** The book that is played, who enters in it, and who approves. */
let book: string | undefined;
let [first, second] = [] as unknown as [Client, Client];
let year = 2026;

beforeAll(async () => void (server = await SpawnedServer.here()));
afterAll(() => server.discard());

/** A step after which an auditor finds no fault in the log. */
const auditedStep = (title: string, run: () => Promise<void>): Promise<void> =>
  step(title, async () => {
    await run();
    await expectSoundLog(server, village.association);
  });

const at = (day: string): string => `${day}T07:00:00Z`;
const endOf = (calendarYear: number): string => `${calendarYear}-12-31T21:00:00Z`;
const on = (day: string) => moveClock(server, `${day}T08:00:00.000Z`);
const party = ({ enterpriseId: id }: Member) => ({ kind: 'MEMBER', id });

async function approved(verb: string, input: object, selection = '') {
  const entered = await first.does(verb, input, `${selection} ${proposals}`);
  await second.does('decide', verdict(entered));
  await caughtUp(server);
  return entered;
}

/** A negative amount is paid out. */
async function pays(payer: object, amount: number, day: string, more: object = {}): Promise<void> {
  const paid = { direction: amount > 0 ? 'IN' : 'OUT', amount: birr(Math.abs(amount)), paidAt: at(day) };
  const payments = [{ book, party: payer, reference: `${day} ${amount}`, ...paid, ...more }];
  await approved('enterPayments', { payments });
}

async function reversesLastPayment(more: object): Promise<void> {
  const [{ item }] = (await first.ask('{ cashBook(last: 1) { nodes { item { id } } } }')).cashBook.nodes;
  await approved('reverseItem', { itemId: item.id, ...more });
}

const spends = (category: string, amount: number, day: string) =>
  approved('enterExpense', { book, category, amount: birr(amount), paidAt: at(day), reason: 'As agreed.', evidence });
const closes = (calendarYear: number, cash: number) =>
  approved('closeYear', { book, yearEndsAt: endOf(calendarYear), cashCounted: birr(cash) });

async function chargesDues(amount: number, dueOn: string): Promise<string> {
  const period = { periodStartsAt: endOf(year - 1), periodEndsAt: endOf(year), dueAt: at(dueOn) };
  const run = { book, title: `Dues ${year}`, ...period, rates: [{ amount: birr(amount) }] };
  return (await approved('proposeDues', run, 'batchId'))['batchId'];
}

async function letsSmallDifferencesGo(): Promise<void> {
  const { coordinator, treasurer } = village.by;
  const rule = await coordinator.does('changeRules', { smallDifferenceLimit: birr(1) }, proposals);
  await treasurer.does('decide', verdict(rule));
}

async function openItem(partyId: string, kind: string): Promise<string> {
  const items = `accountItems(first: 1, partyId: "${partyId}", kinds: [${kind}], open: true) { nodes { id } }`;
  return (await first.ask(`{ ${items} }`)).accountItems.nodes[0].id;
}

async function books() {
  await caughtUp(server);
  const memberIds = village.members.map(({ enterpriseId }) => enterpriseId);
  return {
    ...(await agreedBalances(first, { ...(book && { book }), memberIds })),
    ...(await agreedYear(first, year, book)),
  };
}

/** A new record for a lender, which has the same reliability as the member's page. */
async function recordOf({ by, enterpriseId }: Member) {
  await by.does('issuePaymentRecord', { enterpriseId });
  const { paymentRecord, reliability } = await by.ask(
    `query ($enterpriseId: ID!) {
      paymentRecord(enterpriseId: $enterpriseId) { figures { billed owed arrearsTo30 arrearsOver90 daysLate reliability } }
      reliability(enterpriseId: $enterpriseId) { expected goodRecord commitments { k n } } }`,
    { enterpriseId },
  );
  const { expected, goodRecord, commitments } = reliability;
  expect(paymentRecord.figures.reliability).toBe(expected);
  return { ...paymentRecord.figures, goodRecord, kept: `${commitments.k} of ${commitments.n}` };
}

// `owed` has the balances of Ama, Bekele and Chaltu.
test('An association keeps its books for a year, reverses some entries, and continues in the next January', async () => {
  afterTest(repeatLater(() => server));
  let duesId = '';
  let agreementId = '';
  let roundId = '';
  village = await found(server, 'mill', 3);
  [ama, bekele, chaltu] = village.members as [Member, Member, Member];
  [first, second] = [village.by.treasurer, village.by.cashier];
  await letsSmallDifferencesGo();

  await auditedStep('brings in its earlier books, charges dues, and refunds dues that it takes back', async () => {
    const supplier = { kind: 'SUPPLIER', id: village.supplierId };
    const lines = [
      ...Object.entries({ BANK: 10_000, CASH: 500, CAPITAL: 3000, LOAN: 2000 }).map(([kind, amount]) => ({
        kind,
        amount: birr(amount),
      })),
      { kind: 'RECEIVABLE', party: party(chaltu), amount: birr(400), dueAt: at('2025-09-30') },
      { kind: 'PAYABLE', party: supplier, amount: birr(250), dueAt: at('2026-01-31') },
    ];
    await approved('proposeOpeningList', { datedAt: at('2025-12-31'), lines });
    expect(await books()).toMatchObject({ bank: 10_000, cash: 500, owed: [0, 0, 400], income: 0, assets: 10_900 });
    duesId = await chargesDues(200, '2026-01-31');
    await pays(party(ama), 200, '2026-01-05');
    await pays(party(bekele), 199.5, '2026-01-05', { through: 'CASH' });
    await approved('reverseBatch', { batchId: duesId, partyId: bekele.enterpriseId, reason: 'It is exempt.' });
    expect(await books()).toMatchObject({
      bank: 10_200,
      cash: 699.5,
      owed: [0, -199.5, 600],
      income: 400,
      expenses: 0,
    });
    await pays(party(bekele), -199.5, '2026-01-05', { through: 'CASH' });
    await pays(supplier, -250, '2026-01-05');
    expect(await books()).toMatchObject({ bank: 9950, cash: 500, owed: [0, 0, 600], assets: 11_050 });
    expect(await recordOf(chaltu)).toMatchObject({ owed: '600.00', arrearsOver90: '400.00', kept: '0 of 0' });
    expect(await recordOf(bekele)).toMatchObject({ billed: '0.00', owed: '0.00' });
  });

  await auditedStep('pays a bill in dollars at a worse rate, reverses that, and pays it at a better one', async () => {
    const { supplierId } = village;
    const dollars = (amount: string) => ({ amount, currency: 'USD' });
    const purchaseId = await cheeseDelivered(
      server,
      { ...village, members: [ama, bekele] },
      {
        tiers: [{ from: '1', unitPrice: dollars('0.40') }],
        exchange: { rate: '25', source: 'National Bank', publishedAt: at('2026-01-04') },
      },
    );
    const lines = [{ kind: 'GOODS', amount: dollars('4') }];
    await first.does('recordInvoice', { purchaseId, supplierId, number: 'U-1', lines, evidence });
    const bill = { obligationId: await openItem(supplierId, 'INVOICE'), foreignAmount: dollars('4') };
    await pays({ kind: 'SUPPLIER', id: supplierId }, -104, '2026-02-11', bill);
    expect(await books()).toMatchObject({ bank: 9846, owed: [50, 50, 600], income: 400, expenses: 4 });
    await reversesLastPayment({ reason: 'The bank sent it back.' });
    expect(await books()).toMatchObject({ bank: 9950, income: 400, expenses: 0 });
    await pays({ kind: 'SUPPLIER', id: supplierId }, -97, '2026-02-11', bill);
    for (const member of [ama, bekele]) await pays(party(member), 50, '2026-02-11');
    expect(await books()).toMatchObject({ bank: 9953, owed: [0, 0, 600], income: 403, expenses: 0 });
  });

  /** Ama orders salt for 500.00. Resolves to the part that she need not pay ahead. */
  async function orders(number: number, day: string): Promise<string | undefined> {
    const { coordinator, inspector } = village.by;
    await on(day);
    const round = { agreementId, number, clusterId: village.clusterId, closesAt: `${day}T20:00:00Z` };
    ({ roundId } = await coordinator.does('openOrderRound', round, 'roundId'));
    const lines = [{ article: 'S1', quantity: '100' }];
    await ama.by.does('setBasket', { roundId, enterpriseId: ama.enterpriseId, lines });
    const basket = `basket(enterpriseId: "${ama.enterpriseId}") { isPaidAhead waived { amount } }`;
    const { isPaidAhead, waived } = (await ama.by.ask(`{ orderRound(id: "${roundId}") { ${basket} } }`)).orderRound
      .basket;
    if (!isPaidAhead) await pays(party(ama), 500, day, { advanceFor: { kind: 'orderRound', id: roundId } });
    await coordinator.does('changeRoundDeadline', { roundId });
    await coordinator.does('placeRoundOrder', { roundId });
    await inspector.does('recordRoundReceipt', { roundId });
    await first.does('recordRoundInvoice', { roundId, number: `A-${number}`, total: birr(500), evidence });
    await first.does('billRound', { roundId });
    await pays({ kind: 'SUPPLIER', id: village.supplierId }, -500, day);
    return waived?.amount;
  }

  await auditedStep('waives paying ahead for a member that paid 500.00 on time for two months', async () => {
    ({ agreementId } = await agreed(village, millPrices, {
      freight: birr(0),
      paidAhead: true,
      waivedForGoodRecord: true,
    }));
    await orders(1, '2026-03-05');
    await orders(2, '2026-04-05');
    expect(await orders(3, '2026-06-01')).toBe('500.00');
    expect(await books()).toMatchObject({ bank: 9453, owed: [500, 0, 600], income: 403 });
    expect(await recordOf(ama)).toMatchObject({ billed: '1750.00', owed: '500.00', goodRecord: true });
  });

  await auditedStep('waives a difference of 0.30, and reverses that when the payment bounces', async () => {
    await pays(party(ama), 499.7, '2026-06-01');
    expect(await books()).toMatchObject({ bank: 9952.7, owed: [0, 0, 600], expenses: 0.3 });
    expect(await recordOf(ama)).toMatchObject({ owed: '0.00', goodRecord: true, kept: '4 of 4' });
    await on('2026-07-16');
    await reversesLastPayment({ reason: 'It bounced.', datedAt: at('2026-06-04') });
    expect(await books()).toMatchObject({ bank: 9453, owed: [500, 0, 600], expenses: 0 });
    expect(await recordOf(ama)).toMatchObject({ owed: '500.00', arrearsTo30: '0.00' });
    await on('2026-08-07');
    expect(await recordOf(ama)).toMatchObject({ owed: '500.00', arrearsTo30: '500.00', goodRecord: false });
    await pays(party(ama), 500.4, '2026-08-07');
    expect(await books()).toMatchObject({ bank: 9953.4, owed: [0, 0, 600], income: 403.4 });
    // 500.00 of 1,750.00 were paid 15 days after the week that a reopened bill gets.
    expect(await recordOf(ama)).toMatchObject({ owed: '0.00', daysLate: '4.3', kept: '3 of 4' });
  });

  await auditedStep('writes off the debts of a member that left, and erases it', async () => {
    const { coordinator } = village.by;
    const { enterpriseId, personId } = chaltu;
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
    const erasure = { id: enterpriseId, reason: 'NO_LONGER_NEEDED' };
    expect(await coordinator.isRefused('eraseEntry', erasure)).toBe('ACCOUNT_OPEN');
    for (const kind of ['OPENING', 'DUES'])
      await approved('writeOff', { itemId: await openItem(enterpriseId, kind), reason: 'It has closed.' });
    for (const id of [enterpriseId, personId]) await coordinator.does('eraseEntry', { ...erasure, id });
    await spends('RENT', 1200, '2026-07-16');
    expect(await books()).toMatchObject({ bank: 8753.4, owed: [0, 0, 0], expenses: 1800, assets: 9253.4 });
  });

  const closed = { income: 403.4, expenses: 1800, assets: 9253.4, closing: 1 };

  await auditedStep('closes the year, and counts late entries in the next one', async () => {
    await on('2027-01-05');
    await closes(2026, 500);
    await spends('BANK_FEES', 25, '2026-12-30');
    const gift = { category: 'DONATIONS', amount: birr(100), paidAt: at('2026-12-31'), reason: 'A gift.', evidence };
    await approved('enterIncome', gift);
    // Ama had paid her dues. Those of Chaltu were written off.
    await approved('reverseBatch', { batchId: duesId, reason: 'The assembly waived them.' });
    expect(await books()).toMatchObject({ ...closed, bank: 8828.4, owed: [-200, 0, 0] });
    expect(await agreedYear(first, 2027)).toMatchObject({ income: -300, expenses: -175, assets: 9328.4 });
  });

  await auditedStep('reopens the year, closes it with the late entries, and keeps the first statement', async () => {
    await approved('reopenYear', { yearEndsAt: endOf(2026), reason: 'Late entries.' });
    const corrected = { income: 103.4, expenses: 1625, assets: 9328.4, late: 0 };
    expect(await books()).toMatchObject(corrected);
    await closes(2026, 500);
    expect(await books()).toMatchObject({ ...corrected, closing: 2 });
    expect(await agreedYear(first, 2026, undefined, 1)).toMatchObject(closed);
    year = 2027;
    await chargesDues(250, '2027-01-31');
    expect(await books()).toMatchObject({ bank: 8828.4, owed: [50, 250, 0], income: 500, expenses: 0, assets: 9628.4 });
    expect(await recordOf(ama)).toMatchObject({ billed: '1800.00', owed: '50.00', kept: '3 of 4' });
  });

  await step('a consortium keeps a book of its own', async () => {
    village = await found(server, 'company', 3, ['coordinator', 'treasurer', 'cashier']);
    [ama, bekele, chaltu] = village.members as [Member, Member, Member];
    const terms = {
      registrationDueAt: endOf(2027),
      rulePackId: 'ethiopia_plc',
      rules: statutes({ OFFICERS_UP_TO: '5000' }),
    };
    const proposal = { clusterId: village.clusterId, title: 'REOP plc', ...terms };
    const { consortiumId } = await village.by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
    await foundCompany(village, consortiumId);
    await paysShares(village, birr(20_000), at('2027-01-05'));
    await registerCompany(village, consortiumId);
    const agenda = [
      { subject: 'ELECT', personId: ama.personId, office: 'TREASURER' },
      { subject: 'ELECT', personId: bekele.personId, office: 'CHAIR' },
    ];
    await decide(server, village, { consortiumId, agenda, startsAt: at('2027-02-01'), endsAt: at('2027-02-02') });
    await letsSmallDifferencesGo();
    // The association holds what the founders paid, until it pays that over.
    const { enterprise } = (await ama.by.ask(`{ consortium(id: "${consortiumId}") { enterprise { id } } }`)).consortium;
    [first, second] = [village.by.treasurer, village.by.cashier];
    await pays({ kind: 'MEMBER', id: enterprise.id }, -60_000, '2027-02-01');
    [book, first, second, year] = [consortiumId, ama.by, bekele.by, 2027];
    await pays({ kind: 'BOOK', id: 'association' }, 60_000, '2027-02-01');

    await auditedStep('charges dues, waives a small difference, pays rent, and closes its year', async () => {
      expect(await books()).toMatchObject({ bank: 60_000, owed: [0, 0, 0], income: 0 });
      await chargesDues(300, '2027-03-01');
      await pays(party(chaltu), 299.5, '2027-02-01');
      await spends('RENT', 1000, '2027-02-01');
      const closed = { income: 900, expenses: 1000.5, assets: 59_899.5 };
      expect(await books()).toMatchObject({ ...closed, bank: 59_299.5, owed: [300, 300, 0] });
      await on('2028-01-04');
      await closes(2027, 0);
      await spends('BANK_FEES', 20, '2027-12-31');
      expect(await books()).toMatchObject({ ...closed, bank: 59_279.5, closing: 1 });
      expect(await agreedYear(first, 2028, book)).toMatchObject({ income: 0, expenses: 20, late: 1 });
      const own = await agreedYear(village.by.treasurer, 2027);
      expect(own).toEqual({ income: 0, expenses: 0, assets: 0, closing: undefined, late: 0 });
    });
  });
});
