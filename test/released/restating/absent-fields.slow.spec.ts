// The setting JOINTLY_ABSENT_FIELDS and the header Jointly-Absent-Fields, as programs and pages meet them.
import { expectSoundLog } from '../../support/harness/command-line';
import { verdict, type Client } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, opening, type Village } from '../../support/scenes/village';
import { send } from '../../console/driver';
import { HttpPage } from '../../console/driver/http-page';

let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_ABSENT_FIELDS: 'clear', JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await found(server, 'village', 1, ['coordinator', 'treasurer', 'cashier']);
  await village.by.treasurer.does('setBankAccount', { account: 'bank:savings', name: 'Savings' });
});
afterAll(() => server.discard());

/** Returns an officer's client at the running server, which sends the header if it is given. */
const as = (officer: keyof Village['by'], header?: string): Client =>
  village.by[officer].on(server).withHeaders(header === undefined ? {} : { 'jointly-absent-fields': header });

const withChanges = 'proposals { id changes { field before { text } after { text } } }';
const toItemId = (proposalId: string): string => proposalId.replace('proposal_', '');

let paymentCount = 0;

/** Enters and confirms a row of `enterPayments`. Returns the input of a correction that names no bank account. */
async function enterRow(row: object, account: object) {
  const reference = `Payment ${++paymentCount}`;
  const payment = { ...row, direction: 'IN', paidAt: '2026-01-02T00:00:00Z', reference, evidence };
  const payments = [{ ...payment, ...account, amount: birr(100 * paymentCount) }];
  const entered = await as('treasurer').does('enterPayments', { payments }, withChanges);
  await as('cashier').does('decide', verdict(entered));
  const replaces = toItemId(entered['proposals'][0].id);
  return { payments: [{ ...payment, replaces, amount: birr(100 * paymentCount - 1) }] };
}

const enterPayment = () =>
  enterRow({ party: { kind: 'MEMBER', id: village.members[0]!.enterpriseId } }, { bankAccount: 'bank:savings' });

async function readBankAccount(proposalId: string): Promise<string | null> {
  const item = `{ node(id: "${toItemId(proposalId)}") { ... on AccountItem { bankAccount } } }`;
  return (await as('treasurer').ask(item)).node.bankAccount;
}

async function keepsBankAccount(header?: string): Promise<boolean> {
  const corrected = await as('treasurer', header).does('enterPayments', await enterPayment(), withChanges);
  await as('cashier').does('decide', verdict(corrected));
  return (await readBankAccount(corrected['proposals'][0].id)) === 'bank:savings';
}

async function keepsAccountOfTransfer(header?: string): Promise<boolean> {
  const transfer = { party: { kind: 'BOOK', id: 'association' }, through: 'CASH', transferWith: 'BANK' };
  const correction = await enterRow(transfer, { transferBankAccount: 'bank:savings' });
  const { proposals } = await as('treasurer', header).does('enterPayments', correction, withChanges);
  return JSON.stringify(proposals[0].changes.map(({ after }: { after: object }) => after)).includes('Savings');
}

const prepayment = { share: '0.5', dueAt: '2026-02-10T00:00:00Z' };

async function openPurchase(): Promise<string> {
  const input = opening(village, { prepayment, packSize: '25', taxRate: '0.07' });
  return (await as('coordinator').does('openBulkPurchase', input, 'purchaseId'))['purchaseId'];
}

async function readTerms(purchaseId: string) {
  const terms = `{ bulkPurchase(id: "${purchaseId}") { terms { packSize taxRate prepayment { share } } } }`;
  return (await as('coordinator').ask(terms)).bulkPurchase.terms;
}

async function keepsPrepayment(header?: string): Promise<boolean> {
  const purchaseId = await openPurchase();
  await as('coordinator', header).does('changeTerms', { purchaseId, termsVersion: 1, terms: opening(village).terms });
  const terms = await readTerms(purchaseId);
  // The rate of tax is newer than 0.6, so it always stays.
  expect(terms.taxRate).toBe('0.07');
  return terms.prepayment !== null;
}

let agentCount = 0;

/** Appoints a development agent for one cluster. `renewal` gives the role again, and names no cluster. */
async function appointAgent() {
  const login = { subject: `agent${++agentCount}@village` };
  const role = { role: 'CDA', person: { name: login.subject, login }, clusterIds: [village.clusterId] };
  const granted = await as('coordinator').does('grantRole', role, 'proposals { id person { id } }');
  await as('treasurer').does('decide', verdict(granted, 'FOR', undefined, login));
  const renewal = { personId: granted['proposals'][0].person.id, role: 'CDA', end: '2027-01-01T00:00:00Z' };
  return { renewal, login };
}

async function isLimited(personId: string): Promise<boolean> {
  const { association } = await as('coordinator').ask(
    '{ association { roles { person { id } end clusters { id } } } }',
  );
  const roles = association.roles.filter(({ person }: { person: { id: string } }) => person.id === personId);
  expect(roles).toMatchObject([{ end: '2027-01-01T00:00:00.000Z' }]);
  return roles[0].clusters.length > 0;
}

async function keepsClusters(header?: string): Promise<boolean> {
  const { renewal, login } = await appointAgent();
  const renewed = await as('coordinator', header).does('grantRole', renewal, withChanges);
  await as('treasurer').does('decide', verdict(renewed, 'FOR', undefined, login));
  return isLimited(renewal.personId);
}

async function expectExamples(header: string | undefined, areKept: boolean): Promise<void> {
  for (const keeps of [keepsBankAccount, keepsAccountOfTransfer, keepsPrepayment, keepsClusters])
    expect([keeps.name, await keeps(header)]).toEqual([keeps.name, areKept]);
}

/** Empties the size of a package on the page with a purchase's terms, and returns the terms after that. */
async function editTermsOnPage(header: string) {
  const purchaseId = await openPurchase();
  const page = new HttpPage();
  page.furtherHeaders = { 'jointly-absent-fields': header };
  const [link] = await linksFor(server, village, [village.by.coordinator]);
  await page.goto(link!);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.goto(`${server.url}/village/purchases/${purchaseId}/terms`);
  await page.locator('[name="terms.packSize"]').fill('');
  await send(page, 'Save');
  return readTerms(purchaseId);
}

it('The setting says whether absent fields of 0.6 are cleared, and the header overrides it', async () => {
  await step('A server with clear clears them', () => expectExamples(undefined, false));
  await step('It keeps them for the header keep', () => expectExamples('keep', true));

  await step('It refuses any other header, and does nothing', async () => {
    const purchaseId = await openPurchase();
    const change = { purchaseId, termsVersion: 1, terms: opening(village).terms };
    for (const header of ['', 'Clear', 'keep, clear'])
      await expect(as('coordinator', header).say('changeTerms', change)).rejects.toThrow(
        /Jointly-Absent-Fields must be .*keep.*clear.*BAD_REQUEST/,
      );
    expect(await readTerms(purchaseId)).toMatchObject({ packSize: '25' });
  });

  await step('A page clears only what a person empties, whatever the header says', async () => {
    for (const header of ['keep', 'wrong'])
      expect(await editTermsOnPage(header)).toEqual({ packSize: null, taxRate: '0.07', prepayment: { share: '0.5' } });
  });

  const correction = { ...(await enterPayment()), idempotencyKey: 'correction' };
  const corrected = await as('treasurer').does('enterPayments', correction, withChanges);
  const { renewal, login } = await appointAgent();
  const renewed = await as('coordinator').does('grantRole', renewal, withChanges);
  await step('An approver sees what is cleared', async () => {
    const removal = (field: string, text: string) => ({ field, before: [{ text }], after: [] });
    expect(corrected['proposals'][0].changes).toContainEqual(removal('bankAccountName', 'Savings'));
    expect(renewed['proposals'][0].changes).toContainEqual(removal('clusterIds', 'Pressers'));
  });

  await server.stop();
  server = await SpawnedServer.here(server.directory, { JOINTLY_WORK_PER_PERSON: '1000000' });

  await step('Once the setting is gone, a repeat gets its first answer', async () => {
    const repeated = await as('treasurer').does('enterPayments', correction, withChanges);
    expect(repeated['proposals']).toEqual(corrected['proposals']);
  });

  await step('Proposals take effect as they were made, although their approver asks to keep', async () => {
    await as('cashier', 'keep').does('decide', verdict(corrected));
    await as('cashier', 'keep').does('decide', verdict(renewed, 'FOR', undefined, login));
    expect(await readBankAccount(corrected['proposals'][0].id)).toBeNull();
    expect(await isLimited(renewal.personId)).toBe(false);
  });

  await step('A server without the setting keeps the fields', () => expectExamples(undefined, true));
  await step('It clears them for the header clear', () => expectExamples('clear', false));
  await step('An audit accepts the log', () => expectSoundLog(server, 'village'));
});
