// Shows the page in the reader's language, hands the chosen files to the worker, and shows its report.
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

  const all = JSON.parse(byId('texts').textContent) as Record<string, Record<string, string>>;
  const language = navigator.languages.flatMap((tag) => [tag, tag.split('-')[0]!]).find((tag) => tag in all) ?? 'en';
  const texts = { ...all['en'], ...all[language] };
  document.documentElement.lang = language;
  for (const one of document.querySelectorAll<HTMLElement>('[data-text]'))
    one.textContent = texts[one.dataset['text']!]!;

  const element = (name: string, ...children: (Node | string)[]): HTMLElement => {
    const made = document.createElement(name);
    made.append(...children);
    return made;
  };

  const source = URL.createObjectURL(new Blob([byId('worker').textContent], { type: 'text/javascript' }));
  let worker: Worker | undefined;

  /** A result is never left standing beside other files than those that it is about. */
  const reset = (): void => {
    worker?.terminate();
    bar.hidden = true;
    result.replaceChildren();
    delete result.dataset['outcome'];
  };

  const show = ({ outcome, title, sections }: Report): void => {
    reset();
    result.dataset['outcome'] = outcome;
    const about = `${byId('log').files![0]!.name} · ${new Date().toLocaleString(language)}`;
    result.append(element('h2', title), element('small', about));
    for (const section of sections)
      result.append(element('h3', section.title), element('ul', ...section.lines.map((line) => element('li', line))));
    result.focus();
  };

  form.addEventListener('input', reset);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    reset();
    Object.assign(bar, { hidden: false, value: 0 });
    worker = new Worker(source);
    worker.addEventListener('message', ({ data }: MessageEvent<number | Report>) => {
      if (typeof data === 'number') bar.value = data;
      else show(data);
    });
    worker.addEventListener('error', ({ message }) => {
      const sections = [{ title: texts['verifier.why']!, lines: [message] }];
      show({ outcome: 'unchecked', title: texts['verifier.outcome.unchecked']!, sections });
    });
    const [[log], kept, papers] = ['log', 'kept', 'papers'].map((id) => [...byId(id).files!]) as [
      File[],
      File[],
      File[],
    ];
    worker.postMessage({ language, texts, log, kept, papers, typed: byId('typed').value });
  });
}
