// Runs in the browser, and turns push notifications on and off. The server sends a card with hidden advice for every
// kind of browser (parts/notifications/offer.tsx). This script shows the parts that apply, subscribes when the person
// asks for it, and keeps the server's copy of the subscription up to date.
//
// The card has `data-key` with the server's public key if the server sends notifications, and `data-subscribed` if it
// has a subscription for this session. The card on Home has `data-optional`, and is hidden if it has nothing to offer
// or was dismissed.
{
  const association = location.pathname.split('/')[1];

  /**
   * What the browser remembers for this association:
   * - `wanted`: somebody turned notifications on here. They then come back after a new sign-in.
   * - `endpoint`: the one that the server last took.
   * - `checked`: the day on which the subscription was last compared with the server's.
   * - `dismissed`: the time until which the card on Home is not shown.
   */
  type Memory = 'wanted' | 'endpoint' | 'checked' | 'dismissed';
  const recall = (name: Memory): string | null => localStorage.getItem(`${association} notifications ${name}`);
  const remember = (name: Memory, value: string): void =>
    localStorage.setItem(`${association} notifications ${name}`, value);

  const dismissedFor = 30 * 86_400_000;

  const { userAgent } = navigator;
  // An iPad calls itself a Macintosh. Only Apple's browsers have `standalone`, which is set on the home screen.
  const isApple = /iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && navigator.maxTouchPoints > 1);
  const isIphoneBrowser = isApple && !(navigator as { standalone?: boolean }).standalone;
  // Chat apps open links in a browser of their own, which can neither install nor notify.
  const isWebView =
    /; wv\)|FBA[NV]|Instagram|Line\/|MicroMessenger|Telegram/.test(userAgent) ||
    (isIphoneBrowser && !userAgent.includes('Safari/'));
  const canPush = 'PushManager' in window && 'Notification' in window && 'serviceWorker' in navigator;
  const isOn = (): boolean => canPush && Notification.permission === 'granted' && Boolean(recall('wanted'));

  let installPrompt: (Event & { prompt(): Promise<unknown> }) | undefined;
  let hasAsked = false;
  let hasFailed = false;

  const findState = ({ dataset }: HTMLElement) => {
    if (dataset['key'] && isOn()) return 'on';
    if (isWebView) return 'web-view';
    if (isIphoneBrowser) return 'iphone';
    if (!dataset['key'] || !canPush) return 'unable';
    return Notification.permission === 'denied' ? 'blocked' : 'off';
  };

  const show = (): void => {
    const card = document.getElementById('notifications');
    if (!card) return;
    const state = findState(card);
    const needsAdvice = ['off', 'iphone', 'web-view'].includes(state) || (state === 'blocked' && hasAsked);
    const install = installPrompt ? ['installable', !needsAdvice && 'only-installable'] : [];
    const situations = [state, ...install, hasFailed && 'failed'];
    for (const part of card.querySelectorAll<HTMLElement>('[data-when]'))
      part.hidden = !situations.includes(part.dataset['when'] ?? '');
    const isDismissed = Date.now() < Number(recall('dismissed'));
    card.hidden = 'optional' in card.dataset && (isDismissed || (!needsAdvice && !installPrompt));
  };

  /** A browser has one subscription for all associations on a server. It is replaced only if it has another key. */
  const subscribe = async (key: string): Promise<PushSubscriptionJSON> => {
    const { pushManager } = await navigator.serviceWorker.ready;
    const bytes = Uint8Array.from(atob(key.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));
    const existing = await pushManager.getSubscription();
    const existingKey = existing?.options.applicationServerKey;
    if (existingKey && new Uint8Array(existingKey).join() !== bytes.join()) await existing.unsubscribe();
    return (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes })).toJSON();
  };

  const devicesPath = `/${association}/devices`;

  /**
   * Hands the subscription to the server, unless the card says that it has this one.
   * @param redirect `follow` uses up the one-time message "Notifications are on", so that a silent renewal shows none
   */
  const tellServer = async (card: HTMLElement, redirect: RequestRedirect): Promise<void> => {
    const { endpoint = '', keys = {} } = await subscribe(card.dataset['key'] ?? '');
    const isKnown = 'subscribed' in card.dataset && recall('endpoint') === endpoint;
    if (!isKnown) {
      const body = new FormData(card.querySelector<HTMLFormElement>('#turn-on') ?? undefined);
      for (const [name, value] of Object.entries({ endpoint, ...keys })) body.set(name, value);
      const { type, redirected, status } = await fetch(devicesPath, { method: 'post', body, redirect });
      // If the server refuses this browser's push service, the person is offered notifications again.
      if (status === 422) remember('wanted', '');
      if (type !== 'opaqueredirect' && !redirected) throw new Error(`The server answered ${status}.`);
    }
    remember('endpoint', endpoint);
    remember('checked', new Date().toDateString());
  };

  const turnOn = async (card: HTMLElement): Promise<void> => {
    // Safari asks only if this is the first thing that happens after the tap.
    if ((await Notification.requestPermission()) !== 'granted') return;
    await tellServer(card, 'manual');
    remember('wanted', 'yes');
    location.reload();
  };

  /** Tells the server that the person has taken the permission back, so that officers don't count on notifications. */
  const tellOfBlock = async (card: HTMLElement): Promise<void> => {
    const body = new FormData(card.querySelector<HTMLFormElement>('#turn-off') ?? undefined);
    if ((await fetch(devicesPath, { method: 'post', body })).redirected) remember('wanted', '');
  };

  /** A browser can replace its subscription, and a server can lose it. After a failure, the next page tries again. */
  const renew = async (): Promise<void> => {
    const shownCard = location.pathname === devicesPath ? document.getElementById('notifications') : null;
    if (shownCard && 'subscribed' in shownCard.dataset) remember('wanted', 'yes');
    // Other pages than that of the devices check once a day. They fetch that page, whose card has the server's state.
    const isUpToDate = !shownCard && isOn() && recall('checked') === new Date().toDateString();
    if (!recall('wanted') || isUpToDate) return;
    const loadPage = async () => new DOMParser().parseFromString(await (await fetch(devicesPath)).text(), 'text/html');
    const card = shownCard ?? (await loadPage()).getElementById('notifications');
    // Without a key, the server sends no notifications. Otherwise it gets the subscription, or is told of the block.
    if (card && !card.dataset['key']) remember('checked', new Date().toDateString());
    else if (card) await (isOn() ? tellServer(card, 'follow') : tellOfBlock(card));
  };

  // This listens while the event is captured, and so comes before the script that sends forms in the background.
  const onSubmit = (event: Event): void => {
    const form = event.target as HTMLFormElement;
    const card = form.closest<HTMLElement>('#notifications');
    if (form.matches('#turn-off')) remember('wanted', '');
    if (!card || !form.matches('#turn-on')) return;
    event.preventDefault();
    hasAsked = true;
    hasFailed = false;
    const noteFailure = () => (hasFailed = true);
    void turnOn(card).catch(noteFailure).then(show);
  };
  document.addEventListener('submit', onSubmit, true);

  document.addEventListener('click', ({ target }) => {
    const { id } = target as Element;
    if (id === 'not-now') remember('dismissed', String(Date.now() + dismissedFor));
    if (id === 'install') {
      void installPrompt?.prompt();
      installPrompt = undefined;
    }
    show();
  });

  addEventListener('beforeinstallprompt', (event) => {
    // Without this, the browser would show a bar of its own.
    event.preventDefault();
    installPrompt = event as typeof installPrompt;
    show();
  });

  if (document.querySelector('[rel=manifest]')) {
    // A form's answer replaces the middle of the page, and the card with it.
    new MutationObserver(show).observe(document.body, { childList: true });
    void renew().then(show, show);
    show();
  } else {
    // Only pages before a sign-in lack the manifest. Forgetting the day of the last check makes the next session renew
    // the subscription at once.
    for (const name of Object.keys(localStorage)) if (name.endsWith(' checked')) localStorage.removeItem(name);
  }
}
