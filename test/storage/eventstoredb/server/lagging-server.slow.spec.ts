import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HealthReport } from '@jointly/installation';
import { signIn } from '../../../console/driver';
import type { HttpPage } from '../../../console/driver/http-page';
import { caughtUp } from '../../../support/harness/caught-up';
import { eventually, proposals, verdict } from '../../../support/harness/client';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { birr, found, plan, type Village } from '../../../support/scenes/village';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
let village: Village;
let treasurersPage: HttpPage;
const servers: SpawnedServer[] = [];
const masterKey = randomBytes(32).toString('base64');

/** In a process of its own, a server waits for its read models only as long as it does for users. */
async function start(kind: 'here' | 'start', directory?: string): Promise<SpawnedServer> {
  const settings = { JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey, JOINTLY_CLOCK: 'wall' };
  servers.push(await SpawnedServer[kind](directory, settings));
  return servers.at(-1)!;
}

/** Commands go on, but no server's copy of the log gets their events. */
const holdCopies = (): void => void (standIn.faults.silence = true);
function releaseCopies(): void {
  standIn.faults.silence = false;
  standIn.log.changes.emit('appended');
}

beforeAll(async () => {
  standIn = await startStandIn();
  const first = await start('here');
  village = await found(first, 'village', 1, ['coordinator', 'treasurer', 'agent']);
  [treasurersPage] = (await signIn(first, village, [village.by.treasurer])) as [HttpPage];
});
afterEach(releaseCopies);
afterAll(() => standIn.stop());

const other = (): SpawnedServer => servers.at(-1)!;
const suppliers = '{ suppliers(first: 50) { nodes { name } } }';
const behind = { extensions: { code: 'PROJECTION_BEHIND' } };

async function health(): Promise<HealthReport & { readonly code: number }> {
  const answer = await fetch(`${other().url}/health/ready`);
  return { ...((await answer.json()) as HealthReport), code: answer.status };
}

async function page(path: string, form?: Record<string, string>) {
  const answer = await treasurersPage.fetch(new URL(path, other().url), form && new URLSearchParams(form));
  return { status: answer.status, refresh: answer.headers.get('refresh'), html: await answer.text() };
}

describe('A newly started server that is still catching up with the log', () => {
  async function expectBehindUntilReleased(count: number): Promise<void> {
    const coordinator = village.by.coordinator.on(other());
    expect(await health()).toMatchObject({ code: 503, ready: false });
    expect((await health()).projections[0]).toMatchObject({ state: 'catching-up', percent: expect.any(Number) });
    expect((await coordinator.send(suppliers)).body).toMatchObject({ data: { suppliers: null }, errors: [behind] });
    const html = expect.stringContaining('Your figures are being prepared');
    expect(await page('/village/members')).toEqual({ status: 503, refresh: '5', html });
    releaseCopies();
    await eventually(health, ({ code }) => code === 200);
    expect((await coordinator.send(suppliers)).body.data.suppliers.nodes).toHaveLength(count);
  }

  it('is not ready with an empty data directory, and refuses queries until it has caught up', async () => {
    holdCopies();
    await start('start');
    // This reads the list of associations without a query, and must not take the code for a wrong one.
    expect((await page('/enter', { code: 'ABCDE23456' })).status).toBe(503);
    await expectBehindUntilReleased(1);
  });

  it('is not ready after a restart, and reports its lag as a number of events', async () => {
    await caughtUp(other());
    await other().stop();
    for (let n = 0; n < 20; n++) await village.by.coordinator.does('registerSupplier', { name: `Supplier ${n}` });
    holdCopies();
    await start('start', other().directory);
    // Events that the copy lacks are estimated from their bytes.
    const { projections, processes } = await health();
    for (const { lag } of [projections[0]!, processes[0]!]) expect(Math.abs(lag - 20)).toBeLessThan(15);
    await expectBehindUntilReleased(21);
  });
});

describe('A server whose read models lag', () => {
  beforeEach(async () => {
    await caughtUp(other());
    holdCopies();
  });

  it('delays a query with another server’s consistency token until it has that write', async () => {
    const { coordinator } = village.by;
    const { consistencyToken: atLeast } = await coordinator.does('registerSupplier', { name: 'Just now' });
    const ask = async () => (await coordinator.on(other()).send(suppliers, {}, { atLeast })).body;
    const { errors } = await ask();
    expect(errors).toMatchObject([behind]);
    expect(errors[0].extensions.lagEvents).toBeLessThan(5);
    const asked = ask();
    await sleep(100);
    releaseCopies();
    expect((await asked).data.suppliers.nodes).toContainEqual({ name: 'Just now' });
  });

  it('refuses at once a role that was revoked on another server', async () => {
    const { agent } = village.by;
    const adopts = () => agent.on(other()).isRefused('adoptClusterPlan', { clusterId: village.clusterId, ...plan });
    const { body } = await agent.on(other()).send('{ me { person { id } } }');
    expect(await adopts()).toBeUndefined();
    await agent.does('revokeRole', { personId: body.data.me.person.id, role: 'CDA' });
    expect(await adopts()).toBe('NOT_PERMITTED');
  });

  const paymentOf = (reference: string, party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId }) => ({
    party,
    direction: 'IN',
    amount: birr(40),
    reference,
    paidAt: new Date(Date.now() - 60_000).toISOString(),
  });

  const enter = (input: object, selection: string) =>
    village.by.treasurer
      .on(other())
      .send(`mutation ($input: EnterPaymentsInput!) { done: enterPayments(input: $input) { ${selection} } }`, {
        input,
      });

  async function timesEntered(reference: string): Promise<number> {
    releaseCopies();
    await caughtUp(servers[0]!);
    const { coordinator } = village.by;
    const { consistencyToken } = await coordinator.does('registerSupplier', { name: `After ${reference}` });
    const waiting = await coordinator.ask('{ proposals { reference } }', {}, consistencyToken);
    return waiting.proposals.filter((proposal: { reference: string }) => proposal.reference === reference).length;
  }

  it('records a payment, and returns PROJECTION_BEHIND for the result fields that it can’t read yet', async () => {
    const input = { idempotencyKey: 'first', payments: [paymentOf('First')] };
    const selection = 'token: consistencyToken userErrors { code } proposals { id } query { association { name } }';
    const { status, body } = await enter(input, selection);
    const done = { token: expect.any(String), userErrors: [], proposals: [], query: { association: null } };
    expect([status, body.data]).toEqual([200, { done }]);
    expect(body.errors.map(({ path }: { path: string[] }) => path.join('.')).sort()).toEqual([
      'done.proposals',
      'done.query.association',
    ]);
    for (const { message, extensions } of body.errors) {
      expect(message).toMatch(/^The mutation is recorded/);
      expect(extensions).toMatchObject({ code: 'PROJECTION_BEHIND', consistencyToken: expect.any(String) });
    }
    // A document that is sent often is compiled, and is answered in the same way.
    for (const again of await Promise.all(Array.from({ length: 12 }, () => enter(input, selection))))
      expect([again.status, again.body.data]).toEqual([200, { done }]);
    expect(await timesEntered('First')).toBe(1);
  });

  it('reports a mutation as partly recorded if only the first of its two decisions could be saved', async () => {
    const { coordinator, treasurer } = village.by;
    const decisions = [];
    releaseCopies();
    for (const role of ['VERIFIER', 'INSPECTOR']) {
      const granted = await coordinator.does('grantRole', { personId: village.members[0]!.personId, role }, proposals);
      decisions.push(...verdict(granted, 'AGAINST', 'Not now').decisions);
    }
    await treasurer.on(other()).ask(suppliers);
    await caughtUp(other());
    holdCopies();
    // The second decision reads its proposal after the first one is recorded.
    const input = { idempotencyKey: 'part', decisions };
    const query = 'mutation ($input: DecideInput!) { decide(input: $input) { userErrors { code } } }';
    const decide = async () => (await treasurer.on(other()).send(query, { input })).body;
    const message = expect.stringMatching(/^A part of this was recorded/);
    const extensions = { code: 'PROJECTION_BEHIND', consistencyToken: expect.any(String) };
    expect(await decide()).toMatchObject({ data: null, errors: [{ message, extensions }] });
    releaseCopies();
    expect(await eventually(decide, ({ data }) => data !== null)).toEqual({ data: { decide: { userErrors: [] } } });
  });

  it('answers a payment form with "Payment recorded" and a notice that the page is being updated', async () => {
    const { status, html } = await page('/village/money', formOf('Second', '50'));
    expect(status).toBe(503);
    // The list of its proposals is empty only because it can't be read yet.
    expect(html).toMatch(/Payment recorded\. If it needs approval, it now waits .*This page is being updated/);
    expect(html).not.toContain('Send again');
    releaseCopies();
    const next = await eventually(
      () => page('/village/money'),
      (response) => response.status === 200,
    );
    expect(next.html).toContain('Payment recorded.');
    expect(await timesEntered('Second')).toBe(1);
  });

  it('offers "Send again" for a form that it could not process, and keeps the form’s values and idempotency key', async () => {
    await page('/village/money', formOf('Third', '60'));
    const { status, refresh, html } = await page('/village/money', formOf('Fourth', '70'));
    expect([status, refresh]).toEqual([503, null]);
    expect(html).toContain('Send again');
    expect(html).not.toContain('id="done"');
    expect(html).toContain('name="idempotencyKey" value="Fourth"');
    expect(html).toContain('name="payments.0.amount.amount" value="70"');
  });

  const formOf = (reference: string, amount: string): Record<string, string> => ({
    do: 'enterPayments',
    idempotencyKey: reference,
    'notice.done': 'Payment recorded.',
    'payments.0.party.kind': 'MEMBER',
    'payments.0.party.id': village.members[0]!.enterpriseId,
    'payments.0.direction': 'IN',
    'payments.0.amount.amount': amount,
    'payments.0.amount.currency': 'ETB',
    'payments.0.reference': reference,
    'payments.0.paidAt.start': new Date(Date.now() - 86_400_000).toISOString().slice(0, 10),
  });
});
