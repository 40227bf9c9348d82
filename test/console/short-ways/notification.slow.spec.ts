import { rmSync } from 'node:fs';
import { chromium, devices as knownPhones, type Page } from 'playwright-core';
import { offerDeal } from '../../api/push/deal';
import { listSubscriptions } from '../../api/push/device';
import { PushService } from '../../api/push/push-service';
import { eventually } from '../../support/harness/client';
import { reportMissing } from '../../support/harness/missing';
import { linksFor } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { wholeBrowserPath } from '../browser/chromium';
import { deliver, standInForSubscribing, tap, whenShown } from '../browser/notifications';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { submit } from './sugar';

async function foundWithoutMail() {
  const service = await PushService.start();
  const server = await SpawnedServer.here(undefined, service.settings);
  afterTest(() => server.discard().then(() => service.stop()));
  return { service, server, village: await found(server, 'village', 2), home: `${server.url}/village` };
}

/** Chromium installs nothing and shows no notifications in a private window, so this phone has a profile. */
async function openPhoneWithProfile(): Promise<Page> {
  const profile = freshDirectory();
  // It can reach no other machine, and so no real push service.
  const args = ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--no-proxy-server'];
  const options = { executablePath: wholeBrowserPath!, args, viewport: { width: 360, height: 740 } };
  const context = await chromium.launchPersistentContext(profile, options);
  afterTest(() => context.close().then(() => rmSync(profile, { recursive: true, force: true })));
  context.setDefaultTimeout(120_000);
  return context.pages()[0]!;
}

async function enter(phone: Page, link: string): Promise<void> {
  await phone.goto(link);
  await phone.getByRole('button', { name: 'Sign in' }).click();
  await phone.waitForURL(/\/village$/);
}

describeInBrowser('A member’s phone', () => {
  test('can install Jointly, and goes from an approval through a notification to the order', async () => {
    if (!wholeBrowserPath) return reportMissing('chromium', 'installing and notifications');
    const { service, server, village, home } = await foundWithoutMail();
    const [member, neighbour] = village.members.map(({ by }) => by);
    const links = await linksFor(server, village, [member!, neighbour!]);
    const phone = await openPhoneWithProfile();
    const getInbox = await standInForSubscribing(phone.context(), service);

    await step('Chromium finds the pages installable after the sign-in, under the association’s name', async () => {
      const protocol = await phone.context().newCDPSession(phone);
      await phone.goto(home);
      expect(JSON.stringify(await protocol.send('Page.getInstallabilityErrors'))).toContain('no-manifest');
      await enter(phone, links[0]!);
      expect(await protocol.send('Page.getInstallabilityErrors')).toEqual({ installabilityErrors: [] });
      const { errors, data } = await protocol.send('Page.getAppManifest');
      expect([errors, JSON.parse(data!)]).toMatchObject([[], { name: 'Village', start_url: '/village' }]);
      expect((await fetch(`${home}/app.webmanifest`)).status).toBe(401);
    });

    await step('one button turns notifications on, and nothing happens before it', async () => {
      await phone.context().grantPermissions(['notifications']);
      await phone.reload();
      const button = phone.getByRole('button', { name: 'Turn on notifications' });
      await button.waitFor();
      expect([getInbox(), await flawsOf(phone)]).toEqual([undefined, []]);
      await button.click();
      await phone.getByText('Notifications are on.').waitFor();
      expect(await button.count()).toBe(0);
    });

    await step('the approved deal is shown, and a tap leads to the order', async () => {
      await offerDeal(village);
      const pushed = await getInbox()!.next();
      for (const _twice of [1, 2]) await deliver(phone, pushed);
      expect(await whenShown(phone, pushed.title)).toEqual([
        { title: expect.stringContaining('Sugar'), body: expect.stringContaining('8.00 ETB per kg') },
      ]);
      await tap(phone, pushed.title);
      await phone.locator('#quantity').fill('30');
      await phone.locator('.checkout .figure', { hasText: '240' }).waitFor();
      await submit(phone, 'Order 30');
    });

    await step('a push that can’t be read is shown too', async () => {
      await deliver(phone, { payload: 'not JSON' });
      await whenShown(phone, 'Jointly');
    });

    await step('“Your devices” shows it, and sends a test', async () => {
      await phone.goto(`${home}/devices`);
      await phone.getByText('Gets notifications').waitFor();
      expect(await flawsOf(phone)).toEqual([]);
      await submit(phone, 'Send a test');
      expect((await getInbox()!.next()).title).toBe('Notifications work');
    });

    await step('whoever signs in there next takes the subscription over, and can turn it off', async () => {
      await enter(phone, links[1]!);
      await eventually(
        () => listSubscriptions(neighbour!),
        ({ length }) => length === 1,
      );
      expect(await listSubscriptions(member!)).toEqual([]);
      await phone.goto(`${home}/devices`);
      await submit(phone, 'Turn off');
      await phone.getByRole('button', { name: 'Turn on notifications' }).waitFor();
      expect(await listSubscriptions(neighbour!)).toEqual([]);
    });

    await step('the server learns from any page that the permission was taken back', async () => {
      await phone.getByRole('button', { name: 'Turn on notifications' }).click();
      await phone.getByText('Gets notifications').waitFor();
      await phone.context().clearPermissions();
      await phone.goto(`${home}/money`);
      expect(
        await eventually(
          () => listSubscriptions(neighbour!),
          ({ length }) => length === 0,
        ),
      ).toEqual([]);
    });
  });

  test('gets the advice that fits its browser, until that is dismissed', async () => {
    const { server, village, home } = await foundWithoutMail();
    const [page] = await signIn(server, village, [village.members[0]!.by]);
    const readCard = async (options: object, prepare = '') => {
      const phone = await openPhoneLike(page as HttpPage, options);
      await phone.addInitScript(prepare);
      await phone.goto(home);
      const card = phone.locator('#notifications');
      return { phone, text: (await card.isVisible()) ? await card.innerText() : undefined };
    };
    const webView = 'Mozilla/5.0 (Linux; Android 13; SM-A135F; wv) Version/4.0 Chrome/120.0.0.0 Mobile Safari/537.36';
    expect((await readCard({ userAgent: webView })).text).toContain('in your browser');
    expect((await readCard({ javaScriptEnabled: false })).text).toBeUndefined();
    expect((await readCard({}, 'delete window.PushManager')).text).toBeUndefined();

    const { userAgent } = knownPhones['iPhone 14'];
    const { phone, text } = await readCard({ userAgent, hasTouch: true });
    expect(text).toContain('“Add to Home Screen”');
    await phone.getByRole('button', { name: 'Not now' }).click();
    await phone.reload();
    expect(await phone.locator('#notifications').isVisible()).toBe(false);
  });
});
