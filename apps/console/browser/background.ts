// The pages work without this script. With it, forms are sent in the background, and only the middle of the page is
// replaced. Typed text, the focus and the scroll position stay.
{
  /**
   * Each request and each typed character gets a number. A request whose number is not the latest any more was followed
   * by typing or by another request, and its answer must not replace what is shown now.
   */
  let latestNumber = 0;

  /** Says above the form why the server did not take it. What was typed stays. */
  const explain = (reasons: readonly (string | null)[]): void => {
    document.getElementById('why')?.remove();
    const why = document.createElement('div');
    Object.assign(why, { id: 'why', className: 'notice bad', tabIndex: -1 });
    why.setAttribute('role', 'alert');
    why.textContent = reasons.join(' ');
    const main = document.querySelector('main');
    if (!main) throw new Error('The page has no main part.');
    main.prepend(why);
    why.focus();
  };

  /** Resolves once no finger or mouse button is down. A button that is replaced while it is pressed gets no click. */
  let pointerReleased = Promise.resolve();
  document.addEventListener('pointerdown', ({ target }) => {
    if (!(target as Element).closest?.('button, a')) return;
    pointerReleased = new Promise((resolve) => {
      for (const type of ['pointerup', 'pointercancel'])
        addEventListener(type, () => setTimeout(resolve), { once: true });
      // The browser's own menu can take the release away.
      setTimeout(resolve, 1_000);
    });
  });

  /** After an update of the server, the page needs the new style sheet. */
  const updateStyleSheet = (nextPage: Document): void => {
    const sheet = document.querySelector<HTMLLinkElement>('[rel=stylesheet]');
    const nextSheet = nextPage.querySelector<HTMLLinkElement>('[rel=stylesheet]');
    if (sheet && nextSheet && sheet.href !== nextSheet.href)
      sheet.replaceWith(Object.assign(nextSheet, { media: 'all' }));
  };

  const withoutHash = (address: string): string => address.replace(/#.*/, '');
  let shownAddress = withoutHash(location.href);

  /** A form that a menu opens counts as a page of its own. Another search or quantity does not. */
  const namePage = (address: string): string => {
    const { pathname, searchParams } = new URL(address);
    return `${pathname} ${searchParams.get('form')}`;
  };

  /** Adds an address to the history. Another page begins at its top. */
  const moveTo = (address: string): void => {
    if (address === shownAddress) return;
    history.pushState(null, '', address);
    if (namePage(address) !== namePage(shownAddress)) scrollTo(0, 0);
    shownAddress = address;
  };

  /**
   * While the person types a quantity in the card `#live`, this replaces everything but that card, so that the cursor
   * and a phone's keyboard stay. Within the card, only the links − and + (`#less`, `#more`) are renewed. Returns false
   * if the whole page has to be replaced, as it has when there is an outcome (`#done`) or a refusal (`#why`) to show.
   */
  const replaceAroundField = (nextMain: Element): boolean => {
    const field = document.querySelector('#live input:focus');
    const card = field?.closest('main > *');
    const parts = [...nextMain.children];
    const index = parts.findIndex(({ id }) => id === 'live');
    if (!field || !card || index < 0 || nextMain.querySelector('#done, #why')) return false;
    for (const part of document.querySelectorAll('main > :not(#live), #less, #more')) part.remove();
    field.before(...nextMain.querySelectorAll('#less'));
    field.after(...nextMain.querySelectorAll('#more'));
    card.before(...parts.slice(0, index));
    card.after(...parts.slice(index + 1));
    return true;
  };

  /** Puts the page of a response in place of the one that is shown. */
  const showPage = async (response: Response, isWanted = () => true): Promise<void> => {
    const text = await response.text();
    await pointerReleased;
    if (!isWanted()) return;
    // If the server refuses a request as a whole, it answers with errors in JSON and not with a page.
    if (response.headers.get('content-type')?.includes('json'))
      return explain((JSON.parse(text) as { errors: Error[] }).errors.map(({ message }) => message));
    const page = new DOMParser().parseFromString(text, 'text/html');
    // The server is busy, or the form was too large. So the form stays, with its files and its idempotency key.
    if (page.getElementById('again'))
      return explain([...page.querySelectorAll('[role=alert]')].map(({ textContent }) => textContent));
    // A proxy refuses a large form with a page of its own.
    if (response.status === 413) return explain([page.title]);
    const shownMain = document.querySelector('main');
    const nextMain = page.querySelector('main');
    const shell = document.querySelector('.shell');
    const nextShell = page.querySelector('.shell');
    // If only one of the pages has a shell, as after signing out, the browser loads the whole page.
    const hasOnlyOneShell = Boolean(shell) !== Boolean(nextShell);
    if (!shownMain || !nextMain || hasOnlyOneShell) return location.assign(response.url);
    updateStyleSheet(page);
    if (shell && nextShell) shell.replaceWith(nextShell);
    if (response.url === shownAddress && replaceAroundField(nextMain)) return;
    const focusedId = document.activeElement?.id;
    if (shownMain.outerHTML !== nextMain.outerHTML) shownMain.replaceWith(nextMain);
    document.title = page.title;
    moveTo(response.url);
    // Browsers follow this header only for pages that they load themselves.
    const seconds = response.headers.get('refresh');
    if (seconds) setTimeout(() => location.href === response.url && location.reload(), Number(seconds) * 1_000);
    const next =
      document.querySelector<HTMLElement>('[role=alert], #done') ?? (focusedId && document.getElementById(focusedId));
    if (next) {
      if (next.hasAttribute('role')) next.tabIndex = -1;
      next.focus();
    }
  };

  /** A photo as a JPEG of at most 2,000 pixels a side, which is enough to read a page. Other files stay as they are. */
  const shrinkPhoto = async (file: File): Promise<Blob> => {
    try {
      const photo = await createImageBitmap(file);
      const scale = Math.min(1, 2_000 / Math.max(photo.width, photo.height));
      const canvas = document.createElement('canvas');
      canvas.width = photo.width * scale;
      canvas.height = photo.height * scale;
      const context = canvas.getContext('2d');
      if (!context) return file;
      // JPEG would make transparent parts black.
      context.fillStyle = '#fff';
      context.fillRect(0, 0, canvas.width, canvas.height);
      context.drawImage(photo, 0, 0, canvas.width, canvas.height);
      photo.close();
      const jpeg = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.7));
      // This frees the memory before the next photo needs it.
      canvas.width = 0;
      return jpeg ?? file;
    } catch {
      return file;
    }
  };

  /** Eight photos from a phone exceed a form's size limit. They are shrunk one by one, as phones have little memory. */
  const shrinkPhotos = async (form: HTMLFormElement, data: FormData): Promise<void> => {
    for (const { name, files } of form.querySelectorAll<HTMLInputElement>('[accept^=image]')) {
      if (!files || files.length < 2) continue;
      document.body.setAttribute('aria-busy', 'true');
      data.delete(name);
      for (const file of files) data.append(name, await shrinkPhoto(file), file.name);
    }
  };

  /** @param isAlwaysShown whether the answer is shown even if something was typed or sent since */
  const send = async (
    url: string | URL,
    options: RequestInit,
    onFailure: () => void,
    isAlwaysShown = false,
  ): Promise<void> => {
    const ownNumber = ++latestNumber;
    document.body.setAttribute('aria-busy', 'true');
    try {
      const answer = await fetch(url, { ...options, headers: { accept: 'text/html' } });
      await showPage(answer, () => isAlwaysShown || ownNumber === latestNumber);
    } catch {
      onFailure();
    } finally {
      document.body.removeAttribute('aria-busy');
    }
  };

  /** The form of a member's order (its basket), if something was typed in it that the server has not seen. */
  let unsentBasket: HTMLFormElement | null = null;
  const readTyped = (basket: HTMLFormElement): URLSearchParams => {
    const texts = [...new FormData(basket)].filter((field): field is [string, string] => typeof field[1] === 'string');
    return new URLSearchParams([...texts, ['ask', 'update']]);
  };

  /** Sends the unsent basket before another form of the page. The answer shows the basket as the server last saw it. */
  const keepTyped = async (sent: FormData): Promise<void> => {
    if (!unsentBasket?.isConnected) return;
    const body = readTyped(unsentBasket);
    // The field `do` names the mutation of a form.
    const isOtherForm = body.get('do') !== sent.get('do');
    if (isOtherForm) await fetch(unsentBasket.action, { method: 'post', body }).catch(() => {});
  };

  /** Before Chrome 112 and Safari 16.4, `FormData` can't be given the pressed button. So a field stands in for it. */
  const readForm = (form: HTMLFormElement, button: HTMLButtonElement): FormData => {
    if (!button.name) return new FormData(form);
    const { name, value } = button;
    const field = Object.assign(document.createElement('input'), { type: 'hidden', name, value });
    const formId = button.getAttribute('form');
    if (formId) field.setAttribute('form', formId);
    button.after(field);
    // A browser that adds the button by itself must not send it twice.
    button.name = '';
    const data = new FormData(form);
    button.name = name;
    field.remove();
    return data;
  };

  document.addEventListener('submit', (event) => {
    const form = event.target as HTMLFormElement;
    // The browser itself sends forms for other pages, and those marked with `data-plain` below.
    if (event.defaultPrevented || 'plain' in form.dataset || withoutHash(form.action) !== shownAddress) return;
    // The button decides whether a form asks or saves. If it is not known, the browser sends the form.
    const button = event.submitter as HTMLButtonElement | null;
    if (!button) return;
    const data = readForm(form, button);
    event.preventDefault();
    // A list that is too large is refused before it uses up a phone's data.
    const { mostBytes, tooLarge = '' } = form.dataset;
    if (mostBytes && (data.get('file') as File).size > Number(mostBytes)) return explain([tooLarge]);
    // In a form with a field named `method`, `form.method` is this field.
    if (form.getAttribute('method') === 'post') {
      const sendByBrowser = (): void => {
        form.dataset.plain = '';
        // The pressed button can have a value, such as the answer to a vote, so it is sent too.
        button.click();
      };
      // The button `ask` only asks for the price of what is typed. The answer to every other button is always shown.
      const isPriceQuestion = data.has('ask');
      const action = button.getAttribute('formaction') ?? form.action;
      void Promise.all([keepTyped(data), shrinkPhotos(form, data)]).then(() =>
        send(action, { method: 'post', body: data }, sendByBrowser, !isPriceQuestion),
      );
      return;
    }
    const url = new URL(form.action);
    url.search = new URLSearchParams(data as never).toString();
    void send(url, {}, () => location.assign(url));
  });

  // The + and − links, and other links that only change the parameters of this page's address. The browser itself
  // opens links to another language, which changes the whole page, and to downloads.
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest?.('a');
    const hasModifierKey = event.ctrlKey || event.metaKey || event.shiftKey;
    if (!link?.matches('[href^="?"]:not([hreflang], [href*="download="])') || hasModifierKey || event.defaultPrevented)
      return;
    event.preventDefault();
    void send(link.href, {}, () => location.assign(link.href));
  });

  // A changed field presses the button that its `data-now` names. If the person presses another button first, this does
  // not happen. In the card `#live`, a pause in typing is enough.
  const pressSoon = ({ target, type }: Event): void => {
    const { form, dataset } = target as HTMLInputElement;
    const ownNumber = ++latestNumber;
    if (type === 'input' && !(target as Element).closest('#live')) return;
    const buttonId = dataset['now'];
    if (!form || !buttonId) return;
    setTimeout(() => {
      if (ownNumber === latestNumber && form.isConnected) document.getElementById(buttonId)?.click();
    }, 250);
  };
  document.addEventListener('input', pressSoon);
  document.addEventListener('change', pressSoon);

  // The server keeps an unsaved basket as it last saw it. What was typed since is sent when the person leaves the page.
  for (const type of ['input', 'change'])
    document.addEventListener(type, ({ target }) => {
      const { form, dataset } = target as HTMLInputElement;
      if (form && dataset['now'] && 'kept' in form.dataset) unsentBasket = form;
    });
  // A form that is being saved must not be kept again. Questions for the price can be cut off, so they don't count.
  document.addEventListener('submit', ({ submitter }) => {
    if (submitter?.id !== 'update' && submitter?.closest('main')) unsentBasket = null;
  });
  const sendTyped = (): void => {
    if (!unsentBasket?.isConnected) return;
    navigator.sendBeacon(unsentBasket.action, readTyped(unsentBasket));
    unsentBasket = null;
  };
  addEventListener('pagehide', sendTyped);
  document.addEventListener('visibilitychange', sendTyped);

  // The page for a meeting room is refreshed to show who is present. A failed refresh is ignored.
  const refresh = async (): Promise<void> => {
    const page = await fetch(location.href);
    if (page.ok) await showPage(page);
  };
  if (document.documentElement.className === 'wall') setInterval(() => void refresh().catch(() => {}), 10_000);

  // Back and Forward load the page of that address again. The skip link only adds a hash, and needs no new page.
  addEventListener('popstate', () => {
    if (withoutHash(location.href) !== shownAddress) location.reload();
  });
  void navigator.serviceWorker?.register('/look/worker.js', { scope: '/' });
}
