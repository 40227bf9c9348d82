// Builds the verifier: a single HTML file with which an auditor checks an export in a browser, without a connection.
// The build passes in the bundled scripts of the page and of its worker.
import { languageTags, readLanguageFile, translatorFor, type Key } from '@jointly/languages';
import { style } from './style';

/**
 * This content security policy lets the page load nothing and send nothing. It allows `eval`, since the checks of
 * events' schemas are compiled at run time. Before Safari 15.5, `child-src` decides about workers. An opened paper
 * inherits the policy, and a PDF counts as an object.
 */
const policy =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; worker-src blob:; child-src blob:; frame-src 'none'; img-src blob:; object-src blob:; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'";

/** The beginnings of the keys of the texts that the verifier can show. The last line has those in entries' sentences. */
const verifierKeys =
  `verifier record recompute timeline language year.groups audit.backing audit.entry audit.field memberRecord
  event code change.field consortium.offices dispute.reasons purchase.declineReasons`.split(/\s+/);

function selectVerifierTexts(language: string) {
  const entries = Object.entries(readLanguageFile(language));
  return Object.fromEntries(
    entries.filter(([key, text]) => text && verifierKeys.some((start) => key.startsWith(start))),
  );
}

/** Renders an element with an English text. The page's script replaces it with the text in the reader's language. */
const text = (name: string, key: Key, attributes = ''): string =>
  `<${name} data-text="${key}" ${attributes}>${translatorFor('en')(key)}</${name}>`;

/** Renders the label and the hint of the input with this id. */
const field = (id: string, label: Key, hint: Key): string =>
  text('label', label, `for="${id}"`) + text('small', hint, `id="${id}-hint"`);

export function verifierHtml(scripts: { readonly page: string; readonly worker: string }, version: string): string {
  const texts = JSON.stringify(Object.fromEntries(languageTags().map((tag) => [tag, selectVerifierTexts(tag)])));
  const t = (key: Key, name = 'p') => text(name, key);
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
${t('verifier.title', 'title')}<style>${style}</style></head>
<body><main>${t('verifier.title', 'h1')}${text('p', 'verifier.intro', 'class="start"')}
<form id="form" class="start">
${field('log', 'verifier.log', 'verifier.logHint')}<input id="log" type="file" required aria-describedby="log-hint">
<div id="for-archive" hidden>${field('passphrase', 'verifier.passphrase', 'verifier.passphraseHint')}<input id="passphrase" type="text" autocomplete="off" spellcheck="false" aria-describedby="passphrase-hint"></div>
${field('kept', 'verifier.kept', 'verifier.keptHint')}<input id="kept" type="file" multiple aria-describedby="kept-hint">
${field('typed', 'verifier.typed', 'verifier.typedHint')}<textarea id="typed" rows="2" spellcheck="false" autocapitalize="off" aria-describedby="typed-hint"></textarea>
${field('papers', 'verifier.papers', 'verifier.papersHint')}<input id="papers" type="file" multiple aria-describedby="papers-hint">
${text('button', 'verifier.submit', 'id="submit"')}
</form>
<progress id="progress" aria-labelledby="submit" hidden></progress>
<section id="result"></section>
${text('p', 'verifier.origin', 'class="start"')}<small>Jointly ${version}</small></main>
<script id="texts" type="application/json">${texts.replaceAll('<', '\\u003c')}</script>
<script id="worker" type="text/plain">${scripts.worker}</script>
<script>${scripts.page}</script>
</body></html>
`;
}
