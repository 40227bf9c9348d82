// Shows the page in the reader's language, hands the chosen files to the worker, and shows the views that it writes.
import type { Answer, Request, View } from '../src/messages';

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

// The verifier is a single file, so the worker's code is the text of an element of the page.
const workerUrl = URL.createObjectURL(new Blob([byId('worker').textContent], { type: 'text/javascript' }));
let worker: Worker | undefined;
let fileUrls: string[] = [];

const ask = (request: Request): void => worker?.postMessage(request);

/** Stops a running check and clears the result. A result must not stay on the page when other files are chosen. */
function reset(): void {
  worker?.terminate();
  worker = undefined;
  show({ outcome: '', isVerdict: true, html: '', files: [] });
}

/** The worker has escaped every text in the HTML. */
function show({ outcome, isVerdict, html, files }: View): void {
  bar.hidden = true;
  document.body.classList.toggle('wide', !isVerdict);
  result.removeAttribute('aria-busy');
  result.dataset['outcome'] = outcome;
  result.innerHTML = html;
  for (const url of fileUrls) URL.revokeObjectURL(url);
  fileUrls = files.map((file) => URL.createObjectURL(file));
  for (const element of result.querySelectorAll<HTMLElement>('[data-file]'))
    element.setAttribute(element.tagName === 'IMG' ? 'src' : 'href', fileUrls[Number(element.dataset['file'])] ?? '');
  result.querySelector('h2')?.focus({ preventScroll: true });
  if (html) (isVerdict ? result : document.body).scrollIntoView();
}

function showFailure({ message }: ErrorEvent): void {
  show({ outcome: 'unchecked', isVerdict: true, html: '<h2 class="verdict" tabindex="-1"></h2>', files: [] });
  result.firstElementChild?.append(requireText('verifier.failed').replace('{error}', () => message));
}

function startCheck(log: File): void {
  reset();
  history.replaceState(null, '', '#');
  Object.assign(bar, { hidden: false, value: 0 });
  bar.scrollIntoView({ block: 'nearest' });
  worker = new Worker(workerUrl);
  worker.addEventListener('message', ({ data }: MessageEvent<Answer>) => {
    if (typeof data === 'number') bar.value = data;
    else show(data);
  });
  worker.addEventListener('error', showFailure);
  const typed = { typed: byId('typed').value, passphrase: byId('passphrase').value };
  const chosen = { log, kept: chosenFiles('kept'), papers: chosenFiles('papers'), ...typed };
  ask({ is: 'check', language, textsByLanguage, chosen });
}

/** An archive is recognised by its content, since a mail program may have renamed it. */
async function offerPassphrase(): Promise<void> {
  const beginning = await chosenFiles('log')[0]?.slice(0, 14).text();
  byId('for-archive').hidden = beginning !== 'age-encryption';
}

byId('log').addEventListener('change', () => void offerPassphrase());
// After a reload, a browser may have kept the chosen file.
void offerPassphrase();
form.addEventListener('input', reset);
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const [log] = chosenFiles('log');
  if (log) startCheck(log);
});

result.addEventListener('submit', (event) => {
  event.preventDefault();
  const fields = [...new FormData(event.target as HTMLFormElement)] as [string, string][];
  location.hash = new URLSearchParams(fields).toString();
});

// A printed verdict has to show what is folded away on the screen.
addEventListener('beforeprint', () => {
  for (const folded of result.querySelectorAll<HTMLDetailsElement>('.verdict details')) folded.open = true;
});

addEventListener('hashchange', () => {
  if (!worker) return;
  // A bar without a value shows that something is going on.
  bar.removeAttribute('value');
  bar.hidden = false;
  result.setAttribute('aria-busy', 'true');
  ask({ is: 'view', address: location.hash });
});
