import type { Page as BrowserPage } from 'playwright-core';
import { eventually, proposals, verdict } from '../../support/harness/client';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { enterWith, linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { appoint, birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';
import { browser, describeInBrowser, flawsOf } from '../browser/browser';
import { enter } from '../driver';
import { enter as enterInBrowser } from '../browser/chromium';

describeInBrowser('The console', () => {
  let server: SpawnedServer;
  let village: Village;
  let links: string[];
  let purchase: string;
  let saleId: string;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 3);
    const { coordinator } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    purchase = `/village/purchases/${purchaseId as string}`;
    saleId = await openCocoa(village);
    links = await linksFor(server, village, [village.members[0]!.by, coordinator, village.members[1]!.by]);
  });
  afterAll(() => server?.discard());

  const onPhone = async (link: string, options = {}) => enterInBrowser(await browser(), link, options);

  const sessionCookie = async (): Promise<string> => {
    const { headers } = await enterWith(server, links[2]!.split('/').at(-1)!);
    return headers
      .getSetCookie()
      .find((cookie) => cookie.startsWith('session='))!
      .split(';')[0]!;
  };

  it('transfers at most 20 KB at the first visit, including all assets', async () => {
    const context = await (await browser()).newContext();
    const page = await context.newPage();
    const sizes: Promise<number>[] = [];
    page.on('requestfinished', (request) => {
      sizes.push(
        request.sizes().then(({ responseBodySize, responseHeadersSize }) => responseBodySize + responseHeadersSize),
      );
    });
    await page.goto(links[2]!, { waitUntil: 'networkidle' });
    const sent = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
    expect(sent).toBeGreaterThan(1_000);
    expect(sent).toBeLessThanOrEqual(20 * 1_024);
  });

  it('has no accessibility fault that axe finds, in light and in dark mode', async () => {
    const schemes = [
      ['light', {}],
      ['dark', { runOnly: ['color-contrast'] }],
    ] as const;
    const [member, coordinator] = await Promise.all(
      [links[0]!, links[1]!].map((link) => onPhone(link, { serviceWorkers: 'block' })),
    );
    const found: string[] = [];
    const look = async (page: BrowserPage, path: string): Promise<void> => {
      await page.goto(`${server.url}${path}`);
      for (const [colorScheme, rules] of schemes) {
        await page.emulateMedia({ colorScheme });
        found.push(...(await flawsOf(page, { rules })));
      }
    };
    for (const path of ['/village', purchase, `/village/sales/${saleId}`, '/village/money', '/village/equipment'])
      await look(member!, path);
    for (const path of [purchase, '/village/purchases/new', '/village/money/bank', '/village/people'])
      await look(coordinator!, path);
    expect(found).toEqual([]);
  });

  it('lets a member promise goods to a joint sale and approve their weighing without JavaScript', async () => {
    const { enterpriseId } = village.members[0]!;
    const page = await enter(links[0]!);
    await page.goto(`${server.url}/village/sales`);
    await page.getByRole('link', { name: 'Cocoa' }).click();
    const fermented = page.getByRole('group', { name: 'fermented' }).getByLabel('Quantity (kg)');
    await fermented.fill('1,250');
    await page.getByRole('button', { name: 'Promise this for Presser 0' }).click();
    // The promise is above the sale's target.
    await page.getByRole('checkbox', { name: /^Yes/ }).check();
    await page.getByRole('button', { name: 'Promise this for Presser 0' }).click();
    await page.getByRole('heading', { name: 'Your promise' }).waitFor();
    expect(await fermented.inputValue()).toBe('1,250');

    await contractCocoa(village, saleId);
    await page.getByRole('button', { name: 'Presser 0' }).click();
    expect(await page.getByRole('alert').innerText()).not.toBe('');
    expect(await fermented.count()).toBe(0);

    const weighed = { grade: 'fermented', quantity: kg(400), weighedAt: '2026-01-05T00:00:00Z', evidence };
    await village.by.inspector.does('recordSaleDelivery', { saleId, enterpriseId, ...weighed }, proposals);
    const toDo = page.getByRole('listitem').filter({ hasText: 'Cocoa' }).getByRole('link');
    await eventually(
      () => page.goto(`${server.url}/village`).then(() => toDo.count()),
      (count) => count > 0,
    );
    await toDo.first().click();
    await page.getByRole('button', { name: 'Approve', exact: true }).click();
    await page.getByRole('heading', { name: 'Credited to you so far' }).waitFor();
    expect(await page.locator('.figure b').first().innerText()).toBe('600.00');
  });

  it('lets a member pledge money to a campaign from a task on the home page', async () => {
    const { coordinator, approver } = village.by;
    const opening = { clusterId: village.clusterId, title: 'Fair of Quito', purpose: 'To find buyers.' };
    const { campaignId } = await coordinator.does(
      'openCampaign',
      { ...opening, salesRule: 'Ordered there.' },
      'campaignId',
    );
    const budget = { campaignId, lines: [{ name: 'Stands', amount: birr(2_100) }], assetIds: [], evidence };
    await approver.does('decide', verdict(await coordinator.does('proposeCampaignBudget', budget, proposals)));
    await coordinator.does('openFunding', {
      actionId: campaignId,
      target: birr(2_100),
      closesAt: '2026-01-20T00:00:00Z',
    });

    const page = await enter(links[0]!);
    const toDo = page.getByRole('listitem').filter({ hasText: 'Fair of Quito' }).getByRole('link');
    await eventually(
      () => page.goto(`${server.url}/village`).then(() => toDo.count()),
      (count) => count > 0,
    );
    await toDo.click();
    await page.getByLabel('Amount (ETB)').fill('300');
    await page.getByRole('button', { name: 'Pledge for Presser 0' }).click();
    await page.getByRole('heading', { name: 'You pay at most' }).waitFor();
    expect(await page.locator('.figure b').allInnerTexts()).toEqual(['300.00', '2,100.00']);
    expect(await page.getByRole('row').filter({ hasText: 'Stands' }).innerText()).toMatch(/2,100\.00\s*0\.00/);
    expect(await flawsOf(page)).toEqual([]);
  });

  it('shows the cached page offline, with its date and without buttons that write', async () => {
    const page = await onPhone(links[2]!);
    await page.evaluate(
      () => (navigator as unknown as { serviceWorker: { ready: Promise<void> } }).serviceWorker.ready,
    );
    await page.goto(`${server.url}${purchase}`);
    await page.reload();
    // A phone that is short of space clears the browser's cache first.
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await page.context().setOffline(true);
    await page.reload();
    await page.getByText(/^No connection. This is how it was on 5 January/).waitFor();
    expect(await page.getByRole('heading', { name: 'Oilseed for spring' }).isVisible()).toBe(true);
    await page.locator('.account summary').click();
    expect(await page.getByRole('button', { name: 'Sign out', exact: true }).isVisible()).toBe(false);
  });

  it('shows a page on a phone whose storage is full', async () => {
    const page = await onPhone(links[2]!);
    await page.evaluate(
      () => (navigator as unknown as { serviceWorker: { ready: Promise<void> } }).serviceWorker.ready,
    );
    await page.reload();
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Storage.overrideQuotaForOrigin', { origin: server.url, quotaSize: 1 });
    await page.goto(`${server.url}${purchase}`);
    expect(await page.getByRole('heading', { name: 'Oilseed for spring' }).isVisible()).toBe(true);
  });

  it('clears its offline pages when a person signs out', async () => {
    const page = await onPhone(links[2]!);
    await page.evaluate(
      () => (navigator as unknown as { serviceWorker: { ready: Promise<void> } }).serviceWorker.ready,
    );
    await page.goto(`${server.url}${purchase}`);
    await page.reload();
    await page.locator('.account summary').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByLabel('Your code').waitFor();
    await page.context().setOffline(true);
    await expect(page.goto(`${server.url}${purchase}`)).rejects.toThrow();
  });

  it('answers 403 to a form that is posted from another origin', async () => {
    const cookie = await sessionCookie();
    const send = (origin: string) =>
      fetch(`${server.url}/village/leave`, {
        method: 'POST',
        headers: { cookie, origin },
        body: new URLSearchParams(),
        redirect: 'manual',
      });
    expect((await send('https://evil.example')).status).toBe(403);
    expect((await send(server.url)).status).toBe(303);
  });

  it('judges a form without an origin by its referrer, as an old Firefox needs', async () => {
    const send = async (headers: Record<string, string>) =>
      (await fetch(`${server.url}/enter`, { method: 'POST', headers, body: new URLSearchParams() })).status;
    expect(await send({})).toBe(403);
    expect(await send({ referer: `${server.url}.evil.example/` })).toBe(403);
    expect(await send({ referer: `${server.url}/enter`, origin: 'null' })).toBe(403);
    expect(await send({ referer: `${server.url}/enter` })).toBe(await send({ origin: server.url }));
  });

  it('answers 401 to a GraphQL request that has only the console’s session cookie', async () => {
    const cookie = await sessionCookie();
    const answer = await fetch(`${server.url}/graphql`, {
      method: 'POST',
      headers: { cookie, 'content-type': 'application/json' },
      body: JSON.stringify({ query: '{ me { roles } }' }),
    });
    expect(answer.status).toBe(401);
  });

  it('keeps the chosen firm from page to page for a person who acts for two', async () => {
    const [delegate, , other] = village.members;
    await appoint(village, delegate!, { enterpriseId: other!.enterpriseId, scopes: ['COMMIT'] });
    const page = await enter(links[0]!);
    await page.getByRole('link', { name: 'Presser 2' }).click();
    await page.getByRole('link', { name: 'Purchases' }).click();
    await page.getByRole('link', { name: 'Oilseed for spring' }).click();
    await page.getByLabel('Quantity (kg)').fill('100');
    await page.getByLabel('Quantity (kg)').press('Enter');
    await page.getByRole('button', { name: 'Request this quantity for Presser 2' }).click();
    await page.getByText('You requested 100 kg.').waitFor();
    expect(await page.locator('.as [aria-current]').innerText()).toBe('Presser 2');
  });
});
