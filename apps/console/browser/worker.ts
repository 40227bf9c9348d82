// This service worker keeps the last version of each page in the browser's cache. Without a connection, it shows that
// copy, with the time at which it was loaded and without the buttons that send something. It also shows notifications.
{
  const worker = self as unknown as ServiceWorkerGlobalScope;
  const cacheName = 'pages';

  /**
   * Whether somebody signs in or out, or the session has ended. The cache is then deleted, so that nobody finds another
   * person's pages on a shared phone.
   */
  const mayChangePerson = (request: Request, response: Response): boolean =>
    response.status === 401 || /\/(enter|leave)\b/.test(new URL(request.url).pathname);

  /** Only pages and their style sheet are kept. Papers get a new address every hour, so their copies would fill the phone. */
  const isKept = (request: Request, response: Response): boolean =>
    request.method === 'GET' &&
    response.ok &&
    !response.redirected &&
    /^text\/(html|css)/.test(response.headers.get('content-type') ?? '');

  /** If the storage is full, all kept pages are deleted. The answer is still shown. */
  const makeRoom = async (): Promise<void> => void (await caches.delete(cacheName));

  const answer = async (request: Request): Promise<Response> => {
    const cache = await caches.open(cacheName);
    try {
      const response = await fetch(request);
      if (mayChangePerson(request, response)) await caches.delete(cacheName);
      else if (isKept(request, response)) await cache.put(request.url, response.clone()).catch(makeRoom);
      return response;
    } catch (error) {
      const stored = request.method === 'GET' ? await cache.match(request.url) : undefined;
      if (!stored) throw error;
      // For this class, the style sheet shows the time of the page and hides its buttons.
      const page = (await stored.text()).replace('<html ', '<html class="stale" ');
      return new Response(page, { headers: stored.headers });
    }
  };

  type Pushed = Partial<Record<'title' | 'body' | 'path' | 'language' | 'tag', string> & { isQuiet: boolean }>;

  const readPush = (data: PushMessageData | null): Pushed => {
    try {
      return { ...(data?.json() as Pushed) };
    } catch {
      return {};
    }
  };

  /** Every push shows something, also one that can't be read. A browser ends the subscription of a site that stays silent. */
  const showPush = async ({ data }: PushEvent): Promise<void> => {
    const pushed = readPush(data);
    const { title = 'Jointly', body = '', path = '/my-day', language: lang = '', tag = 'jointly' } = pushed;
    // With `renotify`, the phone also rings for a notification that replaces an older one.
    const look = { icon: '/look/icon-192.png', badge: '/look/badge.png', renotify: !pushed.isQuiet };
    await worker.registration.showNotification(title, { body, lang, tag, data: path, ...look });
  };

  /** A window that shows this very page is loaded again. Others are left alone, since a form may be half filled in. */
  const openPage = async (path: string): Promise<unknown> => {
    const { href, origin } = new URL(path, worker.location.origin);
    if (origin !== worker.location.origin) return undefined;
    const open = (await worker.clients.matchAll({ type: 'window' })).find(({ url }) => url === href);
    return open ? (await open.focus()).navigate(href) : worker.clients.openWindow(href);
  };

  worker.addEventListener('push', (event) => event.waitUntil(showPush(event)));
  worker.addEventListener('notificationclick', (event) => {
    event.notification.close();
    event.waitUntil(openPage(event.notification.data as string));
  });
  worker.addEventListener('install', () => void worker.skipWaiting());
  worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
  worker.addEventListener('fetch', (event) => {
    const { pathname, origin } = new URL(event.request.url);
    // `/look` has the icon and the scripts. Without its style sheet, a kept page would not say that it is old.
    const isPage =
      origin === worker.location.origin &&
      !/^\/(look(?!\/style)|graphql|graphiql|calendar|health|metrics|demo)\b/.test(pathname);
    if (isPage) event.respondWith(answer(event.request));
  });
}
