// Sends queries and mutations, and listens for changes.
import { createClient } from 'graphql-ws';
import { api, authorization, createKey } from './session';

interface Answer<Data> {
  readonly data: Data;
  readonly errors?: readonly [{ readonly message: string }];
}

/** The token of the last mutation. With it, every answer includes what the member has just done. */
let consistencyToken: string | null = null;

export async function send<Data>(query: string, variables: object = {}): Promise<Data> {
  const post = async (isRefused: boolean) => {
    const headers = {
      'content-type': 'application/json',
      authorization: await authorization({ isRefused }),
      // A session that has ended is then answered with 401, like a token that has expired.
      prefer: 'handling=strict',
      ...(consistencyToken && { 'jointly-at-least': consistencyToken }),
    };
    return fetch(`${api}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query, variables }) });
  };
  let response = await post(false);
  if (response.status === 401) response = await post(true);
  const answer = (await response.json()) as Answer<Data>;
  if (answer.errors) throw new Error(answer.errors[0].message);
  return answer.data;
}

interface Payload {
  readonly consistencyToken: string | null;
  readonly userErrors: readonly { readonly message: string }[];
}

/** The idempotency keys of unanswered actions. An action that is sent again has the same key, so it is done once. */
const keys = new Map<string, string>();

/** Sends a mutation, and throws its refusal. */
export async function mutate(name: string, input: object): Promise<void> {
  const action = JSON.stringify([name, input]);
  if (!keys.has(action)) keys.set(action, createKey());
  const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
  const query = `mutation ($input: ${type}!) { done: ${name}(input: $input) { consistencyToken userErrors { message } } }`;
  const { done } = await send<{ done: Payload }>(query, { input: { ...input, idempotencyKey: keys.get(action) } });
  keys.delete(action);
  consistencyToken = done.consistencyToken ?? consistencyToken;
  if (done.userErrors[0]) throw new Error(done.userErrors[0].message);
}

/** The server closes the socket with 4403 when the token or the session ends. A refresh shows which of the two. */
let isRefused = false;
const socket = createClient({
  url: `${api.replace(/^http/, 'ws')}/graphql`,
  connectionParams: async () => ({ authorization: await authorization({ isRefused }) }),
  on: { closed: (event) => void (isRefused = (event as CloseEvent).code === 4403) },
  shouldRetry: () => true,
  retryAttempts: Infinity,
  retryWait: () => new Promise((done) => setTimeout(done, 1_000 + Math.random() * 4_000)),
});

/** Calls `next` whenever the subscription's answer changes, and after each lost connection. */
export const listen = (query: string, variables: Record<string, unknown>, next: () => void) =>
  socket.subscribe({ query, variables }, { next, error: next, complete: next });

/** Calls `show` with the subscription's data: at once, after each change, and after each lost connection. */
export const watch = <Data>(
  query: string,
  variables: Record<string, unknown>,
  show: (data: Data) => void,
  fail: (message: string) => void,
) =>
  socket.subscribe<Data>(
    { query, variables },
    {
      next: ({ data }) => data && show(data),
      // The server's refusals come as a list. Anything else is a fault of the connection.
      error: (cause) =>
        fail(Array.isArray(cause) ? (cause as [Error])[0].message : 'The connection was lost. Reload the page.'),
      complete: () => {},
    },
  );
