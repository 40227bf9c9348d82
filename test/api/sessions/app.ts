// What an app sends to sign in, and with its tokens.
import type { Client } from '../../support/harness/client';

interface At {
  readonly url: string;
}

/** The status of an answer of `/oauth/…`, beside the fields of its body. */
export type OAuthAnswer = { readonly status: number } & Readonly<
  Record<'access_token' | 'refresh_token' | 'error' | 'error_description' | 'reason', string>
>;

export async function post(
  { url }: At,
  path: string,
  fields: Record<string, string>,
  headers = {},
): Promise<OAuthAnswer> {
  const answer = await fetch(`${url}/oauth/${path}`, { method: 'POST', headers, body: new URLSearchParams(fields) });
  return { ...((await answer.json()) as OAuthAnswer), status: answer.status };
}

export const exchange = (server: At, code: string, more = {}, headers = {}): Promise<OAuthAnswer> =>
  post(server, 'token', { grant_type: 'authorization_code', code, ...more }, headers);

export const refresh = (server: At, { refresh_token }: Pick<OAuthAnswer, 'refresh_token'>): Promise<OAuthAnswer> =>
  post(server, 'token', { grant_type: 'refresh_token', refresh_token });

/** The body of a GraphQL answer. The request does not name the association. */
export async function ask({ url }: At, { access_token }: Pick<OAuthAnswer, 'access_token'>, query: string) {
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${access_token}` };
  const answer = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query }) });
  return answer.json();
}

/** The name of the person behind an access token, or the code of the error. */
export async function whoHas(server: At, tokens: Pick<OAuthAnswer, 'access_token'>): Promise<string> {
  const { data, errors } = await ask(server, tokens, '{ me { person { name } } }');
  return errors?.[0].extensions.code ?? data.me.person.name;
}

/** A whole code for the holder of a token. */
export const ownCode = async (who: Client): Promise<string> =>
  (await who.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }'))['signInSheets'].at(-1).codes[0].half;
