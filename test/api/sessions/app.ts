// The requests with which an app signs in, refreshes its tokens and uses them.
import type { Client } from '../../support/harness/client';

interface Address {
  readonly url: string;
}

/** The status of an answer of `/oauth/…`, beside the fields of its body. */
export type OAuthAnswer = { readonly status: number } & Readonly<
  Record<'access_token' | 'refresh_token' | 'error' | 'error_description' | 'reason', string>
>;

export async function post(
  { url }: Address,
  path: string,
  fields: Record<string, string>,
  headers = {},
): Promise<OAuthAnswer> {
  const answer = await fetch(`${url}/oauth/${path}`, { method: 'POST', headers, body: new URLSearchParams(fields) });
  return { ...((await answer.json()) as OAuthAnswer), status: answer.status };
}

export const exchange = (server: Address, code: string, otherFields = {}, headers = {}): Promise<OAuthAnswer> =>
  post(server, 'token', { grant_type: 'authorization_code', code, ...otherFields }, headers);

export const refresh = (server: Address, { refresh_token }: Pick<OAuthAnswer, 'refresh_token'>): Promise<OAuthAnswer> =>
  post(server, 'token', { grant_type: 'refresh_token', refresh_token });

/** The body of a GraphQL answer. The request does not name the association. */
export async function ask({ url }: Address, { access_token }: Pick<OAuthAnswer, 'access_token'>, query: string) {
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${access_token}` };
  const answer = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query }) });
  return answer.json();
}

/** The name of the person behind an access token, or the code of the error. */
export async function whoHas(server: Address, tokens: Pick<OAuthAnswer, 'access_token'>): Promise<string> {
  const { data, errors } = await ask(server, tokens, '{ me { person { name } } }');
  return errors?.[0].extensions.code ?? data.me.person.name;
}

/** Gets a sign-in code for the client's own person. Such a code is not split, so its `half` is all of it. */
export const ownCode = async (client: Client): Promise<string> =>
  (await client.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }'))['signInSheets'].at(-1).codes[0].half;
