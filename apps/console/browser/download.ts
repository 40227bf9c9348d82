// Downloads the log with a progress bar. Its length in bytes is not known beforehand, so events are counted.
{
  const orThrow = <Value>(value: Value | null | undefined, description: string): Value => {
    if (value === null || value === undefined) throw new Error(`Missing: ${description}`);
    return value;
  };

  const link = orThrow(document.querySelector<HTMLAnchorElement>('#log'), 'the link');
  const bar = orThrow(document.querySelector<HTMLProgressElement>('#log-progress'), 'the progress bar');
  const status = orThrow(document.querySelector<HTMLElement>('#log-status'), 'the status line');
  const doneText = orThrow(status.dataset['done'], 'data-done');
  const failedText = orThrow(status.dataset['failed'], 'data-failed');

  const lineFeed = 10;

  /** The log has one line for each event. */
  const countLines = (bytes: Uint8Array): number => {
    let count = 0;
    let index = bytes.indexOf(lineFeed);
    while (index >= 0) {
      count++;
      index = bytes.indexOf(lineFeed, index + 1);
    }
    return count;
  };

  /** The browser keeps a large blob on its disk. A download that breaks off gives no file. */
  const save = async (response: Response): Promise<void> => {
    const events = Number(response.headers.get('jointly-events'));
    let lines = 0;
    const counting = new TransformStream<Uint8Array, Uint8Array>({
      transform(bytes, next) {
        lines += countLines(bytes);
        bar.value = Math.min(1, lines / events);
        next.enqueue(bytes);
      },
    });
    const body = orThrow(response.body, 'the body').pipeThrough(counting);
    const href = URL.createObjectURL(await new Response(body).blob());
    const fileName = orThrow(response.headers.get('content-disposition')?.match(/filename="(.*)"/)?.[1], 'the name');
    Object.assign(document.createElement('a'), { href, download: fileName }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  };

  /** Resolves to what the page says afterwards. */
  const download = async (): Promise<string> => {
    const response = await fetch(link.href);
    if (response.headers.get('content-type')?.includes('json')) {
      const { errors } = (await response.json()) as { errors: { message: string }[] };
      return errors[0]?.message ?? failedText;
    }
    if (!response.headers.has('jointly-events')) return failedText;
    await save(response);
    return doneText;
  };

  link.addEventListener('click', (event) => {
    // A browser that can't count the events follows the link.
    if (!('TransformStream' in window)) return;
    event.preventDefault();
    if (!bar.hidden) return;
    bar.removeAttribute('value');
    bar.hidden = false;
    status.textContent = '';
    void download()
      .catch(() => failedText)
      .then((message) => {
        bar.hidden = true;
        status.textContent = message;
      });
  });
}
