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
    Object.assign(why, { id: 'why', className: 'notice bad', role: 'alert', tabIndex: -1 });
    why.textContent = reasons.join(' ');
    document.querySelector('main')!.prepend(why);
    why.focus();
  };

  const showPage = async (response: Response): Promise<void> => {
    // If the server refuses a request as a whole, it answers with errors in JSON and not with a page.
    if (response.headers.get('content-type')?.includes('json'))
      return explain(((await response.json()) as { errors: Error[] }).errors.map(({ message }) => message));
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    // The server asks for the same form again. It stays as it is, with its files and its key.
    if (page.getElementById('again'))
      return explain([...page.querySelectorAll('[role=alert]')].map(({ textContent }) => textContent));
    const [before, after] = [document.querySelector('main'), page.querySelector('main')];
    const [shell, nextShell] = [document.querySelector('.shell'), page.querySelector('.shell')];
    // If only one of the pages has a shell, as after signing out, the browser loads the whole page.
    if (!before || !after || !shell !== !nextShell) return location.assign(response.url);
    shell?.replaceWith(nextShell!);
    const focused = document.activeElement?.id;
    if (before.innerHTML !== after.innerHTML) before.replaceWith(after);
    document.title = page.title;
    if (response.url !== location.href) history.pushState(null, '', response.url);
    // Browsers follow this header only for pages that they load themselves.
    const seconds = response.headers.get('refresh');
    if (seconds) setTimeout(() => location.href === response.url && location.reload(), Number(seconds) * 1_000);
    const next =
      document.querySelector<HTMLElement>('[role=alert], #done') ?? (focused && document.getElementById(focused));
    if (next) {
      if (next.role) next.tabIndex = -1;
      next.focus();
    }
  };

  /** A photo as a JPEG of at most 2,000 pixels a side, which is enough to read a page. Other files stay as they are. */
  const shrunk = async (file: File): Promise<Blob> => {
    try {
      const photo = await createImageBitmap(file);
      const scale = Math.min(1, 2_000 / Math.max(photo.width, photo.height));
      const canvas = new OffscreenCanvas(photo.width * scale, photo.height * scale);
      const context = canvas.getContext('2d')!;
      // JPEG would make transparent parts black.
      context.fillStyle = '#fff';
      context.fillRect(0, 0, canvas.width, canvas.height);
      context.drawImage(photo, 0, 0, canvas.width, canvas.height);
      photo.close();
      return await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.7 });
    } catch {
      return file;
    }
  };

  /** Eight photos of a phone are more than a form may have. They are shrunk one by one, since phones have little memory. */
  const shrinkPhotos = async (form: HTMLFormElement, data: FormData): Promise<void> => {
    for (const { name, files } of form.querySelectorAll<HTMLInputElement>('[accept^=image]')) {
      if (files!.length < 2) continue;
      document.body.ariaBusy = 'true';
      data.delete(name);
      for (const file of files!) data.append(name, await shrunk(file), file.name);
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
    document.body.ariaBusy = 'true';
    try {
      const answer = await fetch(url, { ...options, headers: { accept: 'text/html' } });
      if (isAlwaysShown || ownNumber === latestNumber) await showPage(answer);
    } catch {
      onFailure();
    } finally {
      document.body.ariaBusy = null;
    }
  };

  document.addEventListener('submit', (event) => {
    const form = event.target as HTMLFormElement;
    // The browser itself sends forms for other pages, and those marked with `data-plain` below.
    if (event.defaultPrevented || 'plain' in form.dataset || form.action !== location.href.replace(/#.*/, '')) return;
    event.preventDefault();
    const data = new FormData(form, event.submitter);
    // In a form with a field named `method`, `form.method` is this field.
    if (form.getAttribute('method') === 'post') {
      const sendByBrowser = (): void => {
        form.dataset.plain = '';
        // The pressed button can have a value, such as the answer to a vote, so it is sent too.
        form.requestSubmit(event.submitter);
      };
      // The button `ask` only asks for the price of what is typed. The answer to every other button is always shown.
      const isPriceQuestion = data.has('ask');
      void shrinkPhotos(form, data).then(() =>
        send(form.action, { method: 'post', body: data }, sendByBrowser, !isPriceQuestion),
      );
      return;
    }
    const url = new URL(form.action);
    url.search = new URLSearchParams(data as never).toString();
    void send(url, {}, () => location.assign(url));
  });

  // The + and − buttons, and other links that only change the parameters of this page's address. The browser itself
  // opens links to another language, which changes the whole page, and to downloads.
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest?.('a');
    if (!link?.matches('[href^="?"]:not([hreflang], [download])') || event.ctrlKey || event.metaKey || event.shiftKey)
      return;
    event.preventDefault();
    void send(link.href, {}, () => location.assign(link.href));
  });

  // A button with `data-copy` copies this text, to be pasted elsewhere.
  document.addEventListener('click', (event) => {
    const { copy } = (event.target as HTMLElement).dataset;
    if (copy) void navigator.clipboard.writeText(copy);
  });

  document.addEventListener('click', (event) => {
    if ((event.target as Element).closest?.('[data-print]')) print();
  });

  // A changed field presses the button that its `data-now` names. If the person presses another button first, this does
  // not happen.
  document.addEventListener('input', () => ++latestNumber);
  document.addEventListener('change', (event) => {
    const { form, dataset } = event.target as HTMLInputElement;
    const ownNumber = ++latestNumber;
    const ask = () => ownNumber === latestNumber && form!.requestSubmit(document.getElementById(dataset['now']!));
    if (dataset['now']) setTimeout(ask, 250);
  });

  // The page for a meeting room is refreshed to show who is present. A failed refresh is ignored.
  const refresh = async (): Promise<void> => {
    const page = await fetch(location.href);
    if (page.ok) await showPage(page);
  };
  if (document.documentElement.className === 'wall') setInterval(() => void refresh().catch(() => {}), 10_000);

  // Back and Forward load the page of that address again. The skip link only adds a hash, and needs no new page.
  addEventListener('popstate', () => {
    if (!location.hash) location.reload();
  });
  void navigator.serviceWorker?.register('/look/worker.js', { scope: '/' });
}
