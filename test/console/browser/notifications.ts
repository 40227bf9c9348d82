// Gives Chromium a subscription at the stand-in for a push service, and hands what arrives there to the real service worker.
import type { BrowserContext, Page } from 'playwright-core';
import type { Inbox, PushService, Received } from '../../api/push/push-service';
import { eventually } from '../../support/harness/client';

/**
 * Replaces the browser's own subscribing, which would contact a real push service. Like a browser, it has one
 * subscription for the whole site.
 * @returns a function that gives that subscription, once there is one
 */
export async function standInForSubscribing(context: BrowserContext, service: PushService) {
  let inbox: Inbox | undefined;
  await context.exposeFunction('subscribeAtStandIn', (key: number[]) => {
    inbox ??= service.subscribe(Buffer.from(key).toString('base64url'));
    return inbox.subscription;
  });
  await context.addInitScript(`if (window.PushManager) {
    PushManager.prototype.getSubscription = async () => null;
    PushManager.prototype.subscribe = async ({ applicationServerKey }) => {
      const { endpoint, ...keys } = await subscribeAtStandIn([...applicationServerKey]);
      return { toJSON: () => ({ endpoint, keys }) };
    };
  }`);
  return () => inbox;
}

/** Delivers a payload to the site's service worker, as a push service would. */
export async function deliver(page: Page, { payload }: Pick<Received, 'payload'>): Promise<void> {
  const protocol = await page.context().newCDPSession(page);
  const registered = new Promise<string>((resolve) =>
    protocol.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [first] }) => {
      if (first) resolve(first.registrationId);
    }),
  );
  await protocol.send('ServiceWorker.enable');
  const { origin } = new URL(page.url());
  await protocol.send('ServiceWorker.deliverPushMessage', { origin, registrationId: await registered, data: payload });
}

/** Waits until a notification with this title is shown, and lists all that are. */
export const whenShown = (page: Page, title: string) =>
  eventually(
    () =>
      page.evaluate(async () => {
        const shown = await (await navigator.serviceWorker.ready).getNotifications();
        return shown.map(({ title, body }) => ({ title, body }));
      }),
    (shown) => shown.some((notification) => notification.title === title),
  );

/**
 * Sends the service worker the event of a tap, and opens the address for which it then asks the browser. No program can
 * tap a real notification, and without a real tap the browser opens no window for a worker.
 */
export async function tap(page: Page, title: string): Promise<void> {
  const address = await page.context().serviceWorkers()[0]!.evaluate(`new Promise(async (resolve) => {
    const notification = (await registration.getNotifications()).find(({ title }) => title === ${JSON.stringify(title)});
    clients.openWindow = resolve;
    dispatchEvent(Object.assign(new NotificationEvent('notificationclick', { notification }), { waitUntil() {} }));
  })`);
  await page.goto(address as string);
}
