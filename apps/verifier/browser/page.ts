// Shows the page in the reader's language, hands the chosen files to the worker, and shows its report.
// This is a plain script and no module, so the braces keep its names out of the global scope.
{
  interface Report {
    readonly outcome: string;
    readonly title: string;
    readonly sections: readonly { readonly title: string; readonly lines: readonly string[] }[];
  }

  const byId = <Element extends HTMLElement = HTMLInputElement>(id: string) => document.getElementById(id) as Element;
  const form = byId<HTMLFormElement>('form');
  const result = byId('result');
  const bar = byId<HTMLProgressElement>('progress');

  const textsByLanguage = JSON.parse(byId('texts').textContent) as Record<string, Record<string, string>>;
  // A tag such as "pt-BR" is tried as it is, and then without its region.
  const preferredTags = navigator.languages.flatMap((tag) => [tag, tag.replace(/-.*/, '')]);
  const language = preferredTags.find((tag) => tag in textsByLanguage) ?? 'en';
  const texts = { ...textsByLanguage['en'], ...textsByLanguage[language] };

  /**
   * Returns the text of a key. The build puts an English text for every key into the page, so none should be missing.
   */
  const requireText = (key: string | undefined): string => {
    const text = key === undefined ? undefined : texts[key];
    if (text === undefined) throw new Error(`The page has no text for ${key}.`);
    return text;
  };

  const chosenFiles = (inputId: string): File[] => [...(byId(inputId).files ?? [])];

  document.documentElement.lang = language;
  for (const label of document.querySelectorAll<HTMLElement>('[data-text]'))
    label.textContent = requireText(label.dataset['text']);

  const createElement = (name: string, ...children: (Node | string)[]): HTMLElement => {
    const node = document.createElement(name);
    node.append(...children);
    return node;
  };

  // The verifier is a single file, so the worker's code is the text of an element of the page.
  const workerUrl = URL.createObjectURL(new Blob([byId('worker').textContent], { type: 'text/javascript' }));
  let worker: Worker | undefined;

  /** Stops a running check and clears the result. A result must not stay on the page when other files are chosen. */
  const reset = (): void => {
    worker?.terminate();
    bar.hidden = true;
    result.replaceChildren();
    delete result.dataset['outcome'];
  };

  const show = ({ outcome, title, sections }: Report): void => {
    reset();
    result.dataset['outcome'] = outcome;
    const [log] = chosenFiles('log');
    if (!log) throw new Error('No log is chosen.');
    const fileAndTime = `${log.name} · ${new Date().toLocaleString(language)}`;
    result.append(createElement('h2', title), createElement('small', fileAndTime));
    for (const section of sections)
      result.append(
        createElement('h3', section.title),
        createElement('ul', ...section.lines.map((line) => createElement('li', line))),
      );
    result.focus();
  };

  form.addEventListener('input', reset);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    reset();
    Object.assign(bar, { hidden: false, value: 0 });
    worker = new Worker(workerUrl);
    worker.addEventListener('message', ({ data }: MessageEvent<number | Report>) => {
      // The worker sends its progress as a number from 0 to 1, and at last the report.
      if (typeof data === 'number') bar.value = data;
      else show(data);
    });
    worker.addEventListener('error', ({ message }) => {
      const sections = [{ title: requireText('verifier.why'), lines: [message] }];
      show({ outcome: 'unchecked', title: requireText('verifier.outcome.unchecked'), sections });
    });
    const [log] = chosenFiles('log');
    // The log's key and the checkpoints that the auditor has kept come as files (`kept`) or as text (`typed`).
    const kept = chosenFiles('kept');
    const papers = chosenFiles('papers');
    worker.postMessage({ language, texts, log, kept, papers, typed: byId('typed').value });
  });
}
