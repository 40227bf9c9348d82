// Shows the card for notifications and the home screen as it fits this browser, and subscribes when the person asks.
{
  const association = location.pathname.split('/')[1];

  /**
   * What the browser remembers for this association:
   * - `wanted`: somebody turned notifications on here. They then come back after a new sign-in.
   * - `known`: the day, the session and the endpoint that the server last took.
   * - `dismissed`: the card on Home is not shown again.
   */
  type Memory = 'wanted' | 'known' | 'dismissed';
  const recall = (name: Memory): string | null => localStorage.getItem(`${association} notifications ${name}`);
  const remember = (name: Memory, value: string): void =>
    localStorage.setItem(`${association} notifications ${name}`, value);

  const { userAgent } = navigator;
  const isInstalled = matchMedia('(display-mode: standalone)').matches;
  // An iPad calls itself a Macintosh.
  const isIphone = /iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && navigator.maxTouchPoints > 1);
  // Chat apps open links in a browser of their own, which can neither install nor notify.
  const isWebView =
    /; wv\)|FBA[NV]|Instagram|Line\/|MicroMessenger|Telegram/.test(userAgent) ||
    (isIphone && !isInstalled && !userAgent.includes('Safari/'));
  const canPush = 'PushManager' in window && 'Notification' in window && 'serviceWorker' in navigator;

  let installPrompt: (Event & { prompt(): Promise<unknown> }) | undefined;
  let hasFailed = false;
  /** The card that is on the page. A form's answer replaces it. */
  let card: HTMLElement | null = null;

  const findState = (key: string | undefined) => {
    if (isWebView) return 'web-view';
    if (isIphone && !isInstalled) return 'iphone';
    if (!key || !canPush) return 'unable';
    if (Notification.permission === 'denied') return 'blocked';
    return Notification.permission === 'granted' && recall('wanted') ? 'on' : 'off';
  };

  const show = (): void => {
    if (!card) return;
    const state = findState(card.dataset['key']);
    const situations = [state, installPrompt && 'installable', hasFailed && 'failed'];
    for (const part of card.querySelectorAll<HTMLElement>('[data-when]'))
      part.hidden = !situations.includes(part.dataset['when']);
    const hasOffer = Boolean(installPrompt) || ['off', 'iphone', 'web-view'].includes(state);
    card.hidden = 'optional' in card.dataset && (!hasOffer || Boolean(recall('dismissed')));
  };

  /** A browser has one subscription for all associations on a server. It is replaced only if it has another key. */
  const subscribe = async (key: string): Promise<PushSubscription> => {
    const { pushManager } = await navigator.serviceWorker.ready;
    const bytes = Uint8Array.from(atob(key.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));
    const existing = await pushManager.getSubscription();
    const existingKey = existing?.options?.applicationServerKey;
    if (existingKey && new Uint8Array(existingKey).join() !== bytes.join()) await existing.unsubscribe();
    return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes });
  };

  /** Hands the subscription to the server, unless it has taken this one today. A browser can replace it any time. */
  const tellServer = async ({ dataset }: HTMLElement, form: HTMLFormElement, isAsked: boolean): Promise<void> => {
    const { endpoint = '', keys = {} } = (await subscribe(dataset['key'] ?? '')).toJSON();
    const known = [new Date().toDateString(), dataset['session'], endpoint].join(' ');
    if (recall('known') === known && !isAsked && !('missing' in dataset)) return;
    const body = new FormData(form);
    for (const [name, value] of Object.entries({ endpoint, ...keys })) body.set(name, value);
    // The page after a form says what was done. If nobody asked, that page is loaded here, so that nobody sees it.
    const answer = await fetch(form.action, { method: 'post', body, redirect: isAsked ? 'manual' : 'follow' });
    if (answer.type !== 'opaqueredirect' && !answer.redirected) throw new Error(`The answer is ${answer.status}.`);
    remember('known', known);
  };

  const turnOn = async (shownCard: HTMLElement, form: HTMLFormElement): Promise<void> => {
    // Safari asks only if this is the first thing that happens after the tap.
    if ((await Notification.requestPermission()) !== 'granted') return;
    await tellServer(shownCard, form, true);
    remember('wanted', 'yes');
    location.reload();
  };

  const noteFailure = (): void => {
    hasFailed = true;
  };

  /** A subscription that can't be renewed is offered again, unless the phone is only offline. */
  const noteFailedRenewal = (error: Error): void => {
    const isOffline = error instanceof TypeError || !navigator.onLine;
    if (!isOffline) remember('wanted', '');
    show();
  };

  const findCard = (): void => {
    const found = document.getElementById('notifications');
    if (found === card) return;
    card = found;
    show();
    const form = card?.querySelector<HTMLFormElement>('#turn-on');
    if (card && form && findState(card.dataset['key']) === 'on') tellServer(card, form, false).catch(noteFailedRenewal);
  };

  // This listens while the event is captured, and so comes before the script that sends forms in the background.
  document.addEventListener(
    'submit',
    (event) => {
      const form = event.target as HTMLFormElement;
      if (form.id === 'turn-off') remember('wanted', '');
      if (form.id !== 'turn-on' || !card) return;
      event.preventDefault();
      hasFailed = false;
      void turnOn(card, form).catch(noteFailure).then(show);
    },
    true,
  );

  document.addEventListener('click', ({ target }) => {
    const { id } = target as Element;
    if (id === 'not-now') remember('dismissed', 'yes');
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

  new MutationObserver(findCard).observe(document.body, { childList: true });
  findCard();
}
