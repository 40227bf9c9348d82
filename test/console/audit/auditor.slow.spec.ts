import { parse } from 'papaparse';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { codesFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, giveRole, kg, opening, type Village } from '../../support/scenes/village';
import { download } from '../browser/browser';
import { enter, send, signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let purchaseId: string;
let invoicePaper: object;
let coordinator: Page;
let treasurer: Page;
let auditor: Page;

const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
const text = async (page: Page) => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
const follow = (page: Page, name: string) => page.getByRole('main').getByRole('link', { name }).first().click();

async function upload(body: string): Promise<object> {
  const authorization = `Bearer ${await server.token('treasurer@village')}`;
  const headers = { authorization, 'content-type': 'application/pdf' };
  return (await fetch(`${server.url}/evidence`, { method: 'POST', headers, body })).json() as Promise<object>;
}

/** Two members want 300 kg each. Alone they would pay 100 birr for one, and the supplier asks 80. */
async function award(): Promise<void> {
  const { coordinator, verifier, approver } = village.by;
  ({ purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId'));
  const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  for (const { by, enterpriseId } of village.members)
    await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(300), termsVersion: 1 });
  await coordinator.does('closeDemand', { purchaseId });
  const quoted = { basis: 'STANDALONE', source: 'Merkato', quotedAt: '2026-01-04T00:00:00Z', evidence };
  const baseline = { purchaseId, ...quoted, schedule: [{ from: '0', unitPrice: birr(100) }] };
  await verifier.does('decide', verdict(await coordinator.does('declareBaseline', baseline, proposals)));
  const prices = { tiers: [{ from: '1', unitPrice: birr(80) }], charges: [], expiresAt: '2026-03-01T00:00:00Z' };
  const offer = { purchaseId, supplierId: village.supplierId, ...prices, evidence };
  const { offerId } = await coordinator.does('recordOffer', offer, 'offerId');
  await approver.does(
    'decide',
    verdict(await coordinator.does('awardDirectly', { offerId, reason: 'The only one' }, proposals)),
  );
}

/** The first member commits twice. */
async function buy(): Promise<void> {
  const { coordinator, inspector, treasurer } = village.by;
  for (const [place, { by, enterpriseId }] of [village.members[0]!, ...village.members].entries()) {
    const commitment = { quantity: kg(300), maximumLandedUnitPrice: birr(90 + place), termsVersion: 1 };
    await by.does('makeCommitment', { purchaseId, enterpriseId, ...commitment });
  }
  await moveClock(server, '2026-02-11T09:00:00.000Z');
  await coordinator.does('confirmPurchase', { purchaseId });
  const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
  await inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
  invoicePaper = await upload('%PDF-1.7 invoice 8812');
  const lines = [{ kind: 'GOODS', amount: birr(48_000) }];
  const invoice = { number: '8812', lines, invoicedAt: '2026-01-10T09:00:00Z', dueAt: '2026-02-20T00:00:00Z' };
  await treasurer.does('recordInvoice', {
    purchaseId,
    supplierId: village.supplierId,
    ...invoice,
    evidence: invoicePaper,
  });
}

/** A payment that is reversed and restored, an expense that is rejected, and one that is corrected. */
async function keepBooks(): Promise<void> {
  const { coordinator, treasurer } = village.by;
  const enter = async (mutation: string, input: object, rejection?: string): Promise<string> => {
    const entered = await treasurer.does(mutation, input, proposals);
    await coordinator.does('decide', verdict(entered, rejection ? 'AGAINST' : 'FOR', rejection));
    return /item_\w+/.exec(entered.proposals[0].id)![0];
  };
  const paidAt = '2026-02-11T08:00:00Z';
  const party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId };
  const payments = [{ party, direction: 'IN', amount: birr(700), paidAt, reference: 'R1' }];
  let itemId = await enter('enterPayments', { payments });
  for (let times = 0; times < 2; times++) itemId = await enter('reverseItem', { itemId, reason: 'Bounced' });
  const forMarch = { account: 'expense:rent', through: 'CASH', paidAt, reason: 'March' };
  const rent = (amount: number) => ({ ...forMarch, amount: birr(amount), reference: `V${amount}` });
  await enter('enterIncomeOrExpense', rent(90), 'Paid before');
  const replaces = await enter('enterIncomeOrExpense', rent(50));
  await enter('enterIncomeOrExpense', { ...rent(40), replaces });
}

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await found(server, 'village', 2);
  await award();
  await moveClock(server, '2026-01-12T09:00:00.000Z');
  await buy();
  [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
});
afterAll(() => server?.discard());

test('An auditor traces savings, reads the history and replays the books, but only within the permit', async () => {
  await step('is invited and approved, and signing in is not logged as reading the records', async () => {
    await open(coordinator, 'audit/auditors/new');
    await send(coordinator, 'Invite auditor', {
      Name: 'Selam',
      Purpose: 'For the donor',
      'Access until': '2026-02-28',
    });
    expect(await text(coordinator)).toMatch(/Selam For the donor.*waiting for approval.*Everything.*28 February/);
    await open(treasurer, 'tasks');
    expect(await text(treasurer)).toContain('What it opens Everything, with the books');
    await send(treasurer, 'Approve');
    const { auditPermits } = await village.by.treasurer.ask('{ auditPermits { person { id } } }');
    const [halves] = await codesFor(village, [auditPermits[0].person.id]);
    auditor = await enter(`${server.url}/enter/${halves!.join('')}`);
    expect(await text(auditor)).toContain('You have read-only access until 28 February');
    await follow(auditor, 'Read the history');
    await open(treasurer, 'audit/auditors');
    expect(await text(treasurer)).toContain('Selam looked at the history.');
    expect(await text(treasurer)).not.toContain('looked at the records');
  });

  await step('traces the total saving to the paper of an invoice, and the officers see that', async () => {
    await follow(auditor, 'Savings');
    expect(await text(auditor)).toContain('12,000.00');
    await follow(auditor, 'Oilseed for spring');
    await follow(auditor, 'Presser 1');
    expect(await text(auditor)).toMatch(
      /6,000\.00.*100\.00 ETB a unit.*Approved by.*Inspected by.*invoice “8812” of .* for 48,000\.00 ETB/,
    );
    const path = await auditor.getByRole('link', { name: 'Paper' }).first().getAttribute('href');
    expect(await (await fetch(`${server.url}${path}`)).text()).toBe('%PDF-1.7 invoice 8812');
    await open(treasurer, 'audit/auditors');
    expect(await text(treasurer)).toContain('Selam looked at the savings and their papers of Oilseed for spring.');
  });

  await step('filters the history, reads both dates of an invoice, and downloads it', async () => {
    await open(auditor, `audit/history?about=${purchaseId}&from=2026-01-12`);
    const shown = await text(auditor);
    expect(shown).toContain('Presser 0 replaced its commitment by a new one');
    expect(shown).toContain('Dated 10 January 2026');
    expect(shown).not.toContain('made an offer');
    expect((await download(auditor, 'CSV')).text).toMatch(
      /2026-02-11 12:00,2026-01-10,Buying,.*,48000\.00,ETB,.*InvoiceRecorded/,
    );
    await open(auditor, `audit/history?person=${village.members[1]!.personId}`);
    expect(
      [await text(auditor)].map((pageText) => [/Presser 1 asked/.test(pageText), /Presser 0 asked/.test(pageText)]),
    ).toEqual([[true, false]]);
  });

  await step(
    'replays a purchase, the books and the indicators to a past day, and steps to the next event',
    async () => {
      await open(auditor, `audit/replay?of=${purchaseId}&day=2026-01-06`);
      expect(await text(auditor)).toMatch(/Status Order.*The last event until then/);
      await follow(auditor, 'Next event');
      expect(await text(auditor)).toMatch(
        /Presser 0 committed to 300 kg.*What it changed.*Presser 0: Ordered – 300 kg/,
      );
      expect(await text(auditor)).not.toContain('Progress');
      for (const [of, figure] of [
        ['books', 'To receive 48,000.00 ETB'],
        ['indicators', '12,000.00'],
      ] as const) {
        await open(auditor, `audit/replay?of=${of}&day=2026-01-06`);
        expect(await text(auditor)).not.toContain(figure);
        await open(auditor, `audit/replay?of=${of}&day=2026-02-11`);
        expect(await text(auditor)).toContain(figure);
      }
    },
  );

  await step('gets nothing from outside the period of a permit, and a member gets nothing at all', async () => {
    const scope = { purpose: 'Loan', end: '2026-01-10T00:00:00Z' };
    const early = await giveRole(server, village, 'early@bank', {
      role: 'AUDITOR',
      scope,
      end: '2026-03-01T00:00:00Z',
    });
    const query = `query ($id: ID!) {
      logEntries(first: 5, type: "InvoiceRecorded") { totalCount }
      replayAction(actionId: $id, sequence: 9999) { next lastEntry { type } }
      savingTrace(actionId: $id) { totals { basis } }
    }`;
    expect(await early.ask('{ replayBooks { state { field } } }')).toEqual({ replayBooks: { state: [] } });
    const closed = { logEntries: null, replayAction: null, savingTrace: null };
    expect(await village.members[0]!.by.ask(query, { id: purchaseId })).toEqual(closed);
    expect(await early.ask(query, { id: purchaseId })).toEqual({
      savingTrace: { totals: [{ basis: 'STANDALONE' }] },
      logEntries: { totalCount: 0 },
      replayAction: { next: null, lastEntry: { type: 'AwardApproved' } },
    });
  });

  await step('downloads each entry once, so that the amounts add up, also with the bookkeeping', async () => {
    await keepBooks();
    const moneyRows = async (query: string) => {
      await open(auditor, `audit/history?kind=MONEY${query}`);
      const { data } = parse<Record<string, string>>((await download(auditor, 'CSV')).text.trim(), { header: true });
      return data.map((row) => [row['What happened'], row['Amount'], row['Money in or out']]);
    };
    const rows = await moneyRows('');
    const by = 'treasurer entered';
    const rent = (amount: number) => `an expense of ${amount}.00 ETB (Rent and utilities), in cash.`;
    const reversal = `${by} the reversal of a payment of 700.00 ETB on the account of Presser 0. Reason: “Bounced”`;
    expect(rows).toEqual([
      [`${by} a payment of 700.00 ETB from Presser 0, by bank. Reference: “R1”`, '700.00', '700.00'],
      [reversal, '-700.00', '-700.00'],
      [reversal, '700.00', '700.00'],
      [`${by} ${rent(90)} Reason: “March” Reference: “V90”`, '', ''],
      [`Almaz rejected ${rent(90)} Reason: “Paid before”`, '', ''],
      [`${by} ${rent(50)} Reason: “March” Reference: “V50”`, '50.00', '-50.00'],
      [`${by} ${rent(40)} It replaces an earlier entry. Reason: “March” Reference: “V40”`, '40.00', '-40.00'],
      ['Almaz booked the reversal of an expense of 50.00 ETB.', '-50.00', '50.00'],
    ]);
    const all = await moneyRows('&bookkeeping=true');
    expect(all.filter(([, amount]) => amount)).toEqual(rows.filter(([, amount]) => amount));
    expect(all.map(String).join()).toContain(
      'Jointly booked a bill of 24,000.00 ETB to Presser 0 for “Oilseed for spring”',
    );
    const { me } = await village.by.coordinator.ask('{ me { person { id } } }');
    expect((await moneyRows(`&person=${me.person.id}`)).join()).toContain('Almaz booked a payment of 700.00 ETB');
  });

  await step('is approved only after a warning if they act for a member', async () => {
    await open(coordinator, 'audit/auditors/new?known=1');
    await coordinator.locator('select[name=personId]').selectOption(village.members[0]!.personId);
    await coordinator.getByText('Limit to some joint actions').click();
    await coordinator.getByLabel('Oilseed for spring').check();
    await send(coordinator, 'Invite auditor', { Purpose: 'Our own check', 'Access until': '2026-02-28' });
    await open(treasurer, 'tasks');
    expect(await text(treasurer)).toMatch(/This person acts for a member.*Oilseed for spring.*Acts for Presser 0/);
  });

  await step('a member can’t cite the hash of an invoice, and a coordinator can open it', async () => {
    const { by, enterpriseId } = village.members[1]!;
    const { myObligations } = await eventually(
      () => by.ask('{ myObligations { id } }'),
      (found) => found.myObligations.length > 0,
    );
    const claim = {
      enterpriseId,
      lineId: myObligations[0].id,
      reason: 'OTHER',
      statement: 'Too much.',
      evidence: invoicePaper,
    };
    expect(await by.isRefused('openDispute', claim)).toBe('NOT_PERMITTED');
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { invoices { evidence { path } } } }';
    const { bulkPurchase } = await village.by.coordinator.ask(query, { id: purchaseId });
    expect(bulkPurchase.invoices).toEqual([{ evidence: { path: expect.stringContaining('/evidence/') } }]);
  });

  await step('walks through the audit of 2026 with a permit for that year, and sees no money of 2027', async () => {
    const { by } = village;
    const spend = async (amount: number, paidAt: string, reason: string, more: object) => {
      const expense = { category: 'OFFICE', amount: birr(amount), paidAt, reason, ...more };
      await by.cashier.does('decide', verdict(await by.treasurer.does('enterExpense', expense, proposals)));
    };
    await spend(4_000, '2026-02-10T09:00:00Z', 'Repair of the store', { evidence: invoicePaper });
    await spend(150, '2026-02-10T09:00:00Z', 'Ink', { evidence: await upload('%PDF-1.7 ink') });
    await moveClock(server, '2027-01-20T09:00:00.000Z');
    await spend(900, '2026-03-26T09:00:00Z', 'Travel', { evidence: await upload('%PDF-1.7 bus') });
    await spend(7_777, '2027-01-15T09:00:00Z', 'Next year’s chairs', { reference: 'V-1' });
    const scope = { purpose: 'Annual audit', start: '2025-12-31T21:00:00Z', end: '2026-12-31T21:00:00Z' };
    const permit = { role: 'AUDITOR', scope, end: '2027-03-01T00:00:00Z' };
    const [page] = await signIn(server, village, [await giveRole(server, village, 'year@audit', permit)]);
    const see = async (link: string, ...parts: (string | RegExp)[]) => {
      await follow(page, link);
      for (const part of parts) expect(await text(page)).toMatch(part);
      expect(await text(page)).not.toMatch(/7,777|12,167|13,617|chairs/);
    };
    await open(page, 'audit');
    await see('Read the books', 'Repair of the store', 'Travel', 'Money out 5,090.00');
    await see('Statement', /Expenses 5,090\.00/);
    await see('Journal', 'Repair of the store');
    await open(page, 'audit');
    const largestFirst = /Repair.*Approved by.*4,000\.00.*Paper used before.*Travel.*Dated over 60 days back.*Ink/;
    await see('Review the money', '3 entries of this period are marked', largestFirst);
    const { text: file } = await download(page, 'CSV');
    expect(file).toMatch(/Purpose,Amount \(ETB\),Marks.*\s+.*Repair of the store,4000\.00,Paper used before/);
    await see('Also in entry', '48,000.00');
    await see('Review of the money', 'Recorded 20 January 2027');
    await see('Travel', 'outside your permit');
    await see('Things to look at', 'Only Seed Union made an offer');
    await see('Savings');
    await see('Oilseed for spring', '12,000.00');
    await see('Report', /1 January 2026.*31 December 2026.*12,000\.00.*Money out 5,090\.00.*review of the money \(3\)/);
    for (const path of ['money', 'money/journal', 'money/payments', 'audit/review', 'audit/report']) {
      await open(page, `${path}?from=2026-01-01&until=2027-12-31`);
      expect(await text(page)).toContain('Travel');
      expect(await text(page)).not.toMatch(/7,777|12,167|13,617|chairs/);
    }
    const menu = await page.locator('nav[aria-label="Main"] a').all();
    expect(menu.length).toBeGreaterThan(3);
    for (const href of await Promise.all(menu.map((link) => link.getAttribute('href'))))
      expect([href, (await page.goto(server.url + href))?.status()]).toEqual([href, 200]);
  });
});
