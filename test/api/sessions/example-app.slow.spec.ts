import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { browser, describeInBrowser } from '../../console/browser/browser';
import { newPhone } from '../../console/browser/chromium';
import { removeNewerFeatures } from '../../console/browser/newer-features';
import { proposals, verdict } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { codesFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';

/** A copy with its own packages can be tested too. */
const copy = process.env['MEMBER_APP_COPY'];
const folder = join(__dirname, '../../../docs/examples/member-app');

const files = readdirSync(folder).filter((name) => /\.(tsx?|mjs|json)$/.test(name));

it('The example app refers to no file outside its folder, and asks for the package versions that it is tested with', () => {
  expect(files.filter((name) => readFileSync(join(folder, name), 'utf8').includes('../'))).toEqual([]);
  const [own, root] = [folder, join(folder, '../../..')].map((place) => {
    const { dependencies, devDependencies } = JSON.parse(readFileSync(join(place, 'package.json'), 'utf8'));
    return { ...dependencies, ...devDependencies };
  });
  expect(root).toMatchObject(own);
});

describeInBrowser('A member who uses the example app on another origin', () => {
  let server: SpawnedServer;
  let village: Village;
  let app: ChildProcess;
  let origin: string;

  beforeAll(async () => {
    const port = String(await freePort());
    origin = `http://localhost:${port}`;
    server = await SpawnedServer.here(undefined, { JOINTLY_CORS_ORIGINS: origin });
    village = await found(server, 'village', 2);
    // The app gets a process group, so that its bundler ends with it. A bundler that stays would keep Jest from ending.
    app = spawn(process.execPath, [join(copy ?? folder, 'serve.mjs'), server.url, port], { detached: true });
    app.stderr?.pipe(process.stderr);
    await once(app.stdout!, 'data');
  });
  afterAll(async () => {
    if (app?.pid && app.exitCode === null) process.kill(-app.pid, 'SIGKILL');
    await server?.discard();
  });

  async function enter(phone: Page, code: string): Promise<void> {
    await phone.getByLabel('Code, or both of its halves').fill(code);
    await phone.getByRole('button', { name: 'Sign in' }).click();
  }

  async function signedIn({ isOld = false } = {}): Promise<Page> {
    const phone = await newPhone(await browser());
    if (isOld) await phone.addInitScript(removeNewerFeatures);
    await phone.goto(origin);
    await enter(phone, 'wrong');
    await phone.getByText('This code is wrong').waitFor();
    await enter(phone, (await codesFor(village, [village.members[0]!.personId]))[0]!.join(' '));
    await phone.getByRole('button', { name: 'Sign out' }).waitFor();
    return phone;
  }

  /** Alone, members would pay 100 birr for a kilogram. Together they pay 80. */
  async function purchaseWithOffer(): Promise<void> {
    const { coordinator, verifier, approver } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    for (const { by, enterpriseId } of village.members)
      await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(300), termsVersion: 1 });
    await coordinator.does('closeDemand', { purchaseId });
    const quoted = { basis: 'STANDALONE', source: 'Market list', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const baseline = { purchaseId, ...quoted, schedule: [{ from: '0', unitPrice: birr(100) }] };
    await verifier.does('decide', verdict(await coordinator.does('declareBaseline', baseline, proposals)));
    const terms = { tiers: [{ from: '1', unitPrice: birr(80) }], charges: [], expiresAt: '2026-03-01T00:00:00Z' };
    const offer = { purchaseId, supplierId: village.supplierId, ...terms, evidence };
    const { offerId } = await coordinator.does('recordOffer', offer, 'offerId');
    const award = await coordinator.does('awardDirectly', { offerId, reason: 'The only supplier.' }, proposals);
    await approver.does('decide', verdict(award));
  }

  it('can order after the access token has expired, is told if the order does not count, and can fill a basket and report a payment', async () => {
    const phone = await signedIn();
    await phone.getByText('Nothing to do.').waitFor();
    await purchaseWithOffer();
    await phone.getByLabel('Quantity in kg').fill('250');
    await phone.getByLabel('Highest price in ETB per kg').fill('70');
    const tokens = async () =>
      JSON.parse(await phone.evaluate<string>('localStorage.tokens')) as Record<string, string>;
    const before = await tokens();
    const expired = JSON.stringify({ ...before, access_token: 'jointly_access.expired' });
    await phone.evaluate(`localStorage.tokens = ${JSON.stringify(expired)}`);
    await phone.getByRole('button', { name: 'Order: Oilseed for spring' }).click();
    await phone.getByText('This order does not count').waitFor();
    expect(await phone.getByText('Nothing to do.').count()).toBe(0);
    expect((await tokens())['refresh_token']).not.toBe(before['refresh_token']);

    await phone.getByLabel('Highest price in ETB per kg').fill('90');
    await phone.getByRole('button', { name: 'Order: Oilseed for spring' }).click();
    await phone.getByText('You ordered 250 kg for about 20000.00 ETB').waitFor();

    const roundId = await opened(village, (await agreed(village)).agreementId, 1);
    await phone.getByRole('button', { name: 'Show the price list' }).click();
    await phone.getByLabel(/Salt, 5(.00)? ETB per piece/).fill('100');
    await phone.getByRole('button', { name: 'Save the basket' }).click();
    await phone.getByText('100 piece Salt: 500.00 ETB').waitFor();
    await billed(village, roundId);
    await phone.getByText('Pay 530.00 ETB by').waitFor();
    await phone.clock.setFixedTime('2026-01-05T08:04:00Z');
    await phone.getByRole('button', { name: 'I have paid' }).click();
    await phone.getByText('You have reported your payment').waitFor();

    await phone.getByRole('button', { name: 'Sign out' }).click();
    await phone.getByRole('heading', { name: 'Sign in' }).waitFor();
    expect((await village.members[0]!.by.ask('{ sessions { id } }')).sessions).toEqual([]);
  });

  it('sees a new joint action at once, and can filter the feed and turn its pages', async () => {
    const phone = await signedIn();
    const feed = phone.getByRole('region', { name: 'Joint actions' });
    await feed.getByLabel('Kind').selectOption('Purchase');
    for (let number = 1; number <= 11; number++)
      await village.by.coordinator.does('openBulkPurchase', { ...opening(village), title: `Seed lot ${number}` });
    const { totalCount } = (await village.by.coordinator.ask('{ bulkPurchases(first: 1) { totalCount } }'))
      .bulkPurchases;
    await feed.getByRole('heading', { name: `Joint actions (${totalCount})` }).waitFor();
    expect(await feed.getByRole('listitem').first().innerText()).toMatch(
      /^Seed lot 11\nPurchase, preparing\. Opened on .*2026/,
    );
    expect(await feed.getByRole('listitem').count()).toBe(10);
    await feed.getByRole('button', { name: 'Older' }).click();
    await feed.getByText('Seed lot 1', { exact: true }).waitFor();
    await feed.getByLabel('Kind').selectOption('Sale');
    await feed.getByText('No joint actions were found.').waitFor();
    await phone.getByRole('button', { name: 'Sign out' }).click();
    await phone.getByRole('heading', { name: 'Sign in' }).waitFor();
  });

  it('is back at the sign-in form when the session is ended on another device, also on an old phone', async () => {
    const phone = await signedIn({ isOld: true });
    const { by } = village.members[0]!;
    const [session] = (await by.ask('{ sessions { id appName } }')).sessions;
    expect(session.appName).toBe('Members’ app');
    await by.does('endSession', { sessionId: session.id });
    await phone.getByRole('heading', { name: 'Sign in' }).waitFor();
  });
});
