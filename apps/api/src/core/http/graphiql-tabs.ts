// What GraphiQL shows when it opens. The page is the same for everybody: only the link to it can have tokens and ids.
// A "job" is a file in docs/examples/jobs, with the GraphQL operations for one common task of an app.
import { readJobs } from './jobs';

interface Tab {
  /** The name of the job's file. */
  readonly file: string;
  readonly query: string;
  readonly variables: string;
}

/** Makes a tab for each job. Its variables are null, so that no stray click writes an example into a real log. */
export function listTabs(): Tab[] {
  return readJobs().map(({ file, text, operations }) => {
    const definitions = operations.flatMap(({ variableDefinitions = [] }) => variableDefinitions);
    const variables = Object.fromEntries(definitions.map(({ variable }) => [variable.name.value, null]));
    return { file, query: text, variables: JSON.stringify(variables, null, 2) };
  });
}

const tokenHint = `# Give your token under Headers,
# {"Authorization": "Bearer ..."},
# or open this page as /graphiql#token=...
# Then fill in the variables, and use
# your own figures and currency.

`;

/**
 * A script for the page. It reads the address after `#`, which browsers don't send to the server:
 * - `token` goes with each request that has no token of its own.
 * - `tabs` comes from the demo. It is JSON with a token and variables for each job's file.
 * - `senders` comes from the demo too. It is JSON with a token for each operation of the jobs in which people take turns.
 */
const startScript = `
function startEditor(root, options) {
  const link = new URLSearchParams(location.hash.slice(1));
  if (link.get('token')) sendByDefault(link.get('token'), JSON.parse(link.get('senders') ?? '{}'));
  else options.defaultTabs[0].query = ${JSON.stringify(tokenHint)} + options.defaultTabs[0].query;
  if (link.has('tabs')) fillTabs(options, JSON.parse(link.get('tabs')));
  prepareFirstVisit(options);
  subscribeByWebSocket(options, link.get('token'));
  addEventListener('hashchange', () => location.reload());
  YogaGraphiQL.renderYogaGraphiQL(root, options);
}

// GraphiQL fills its editors from the storage, and would lose the first tab's variables and headers.
function prepareFirstVisit({ storage = localStorage, defaultTabs: [firstTab] }) {
  if (storage.getItem('graphiql:tabState')) return;
  for (const part of ['query', 'variables', 'headers']) storage.setItem('graphiql:' + part, firstTab[part] ?? '');
}

// A WebSocket has no headers, so those of the open tab become its parameters. GraphiQL keeps them in the storage.
function subscribeByWebSocket(options, token) {
  const { storage = localStorage } = options;
  options.subscriptionsProtocol = 'WS';
  options.connectionParams = () => {
    const headers = new Headers(JSON.parse(storage.getItem('graphiql:headers') || '{}'));
    return { authorization: 'Bearer ' + token, ...Object.fromEntries(headers) };
  };
}

function sendByDefault(token, senders) {
  const plainFetch = window.fetch;
  window.fetch = (input, init = {}) => {
    const headers = new Headers(init.headers);
    if (headers.has('authorization')) return plainFetch(input, init);
    const { operationName } = JSON.parse(init.body ?? '{}');
    headers.set('authorization', 'Bearer ' + (senders[operationName] ?? token));
    return plainFetch(input, { ...init, headers });
  };
}

function fillTabs(options, presets) {
  for (const tab of options.defaultTabs) {
    const { token, variables } = presets[tab.file];
    if (token) tab.headers = JSON.stringify({ Authorization: 'Bearer ' + token }, null, 2);
    tab.variables = JSON.stringify(variables, null, 2);
  }
  // Each run of the demo has new tokens, so its tabs must not outlive its link.
  if (sessionStorage.getItem('graphiql:link') !== location.hash) sessionStorage.clear();
  sessionStorage.setItem('graphiql:link', location.hash);
  options.storage = sessionStorage;
}`;

const styles = `
/* Without this, a tab jumps away when it gets the focus, and the first click on it is lost. */
.graphiql-tab { transform: none !important }
/* A phone scrolls sideways, so that answers stay wide enough to read. */
.graphiql-container { min-width: 900px }`;

/** Makes the page start the editor through our script. */
export const addStartScript = (html: string): string =>
  html
    .replace('YogaGraphiQL.renderYogaGraphiQL(', 'startEditor(')
    .replace('<div id="root"></div>', (root) => `${root}<style>${styles}</style><script>${startScript}</script>`);
