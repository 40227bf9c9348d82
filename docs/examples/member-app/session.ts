// Signs in and out, and keeps the access token fresh.
declare const API: string;
export const api = API;

interface Tokens {
  readonly access_token: string;
  readonly refresh_token: string;
  readonly expiresAt: number;
}

interface OAuthAnswer extends Omit<Tokens, 'expiresAt'> {
  readonly expires_in: number;
  readonly error?: string;
  readonly error_description?: string;
}

export const stored = () => JSON.parse(localStorage.getItem('tokens') ?? 'null') as Tokens | null;

function requireTokens(): Tokens {
  const tokens = stored();
  if (!tokens) throw new Error('You are signed out. Reload the page and sign in again.');
  return tokens;
}

export function forget(): void {
  localStorage.removeItem('tokens');
  location.reload();
}

async function oauth(path: string, fields: Record<string, string>) {
  const answer = await fetch(`${api}/oauth/${path}`, { method: 'POST', body: new URLSearchParams(fields) });
  const body = (await answer.json()) as OAuthAnswer;
  // Only this error ends a session. After any other one, the same refresh token is sent again later.
  if (body.error === 'invalid_grant' && stored()) forget();
  if (!answer.ok) throw new Error(body.error_description);
  return body;
}

async function getTokens(fields: Record<string, string>): Promise<void> {
  const { expires_in, ...tokens } = await oauth('token', { client_id: 'Members’ app', ...fields });
  localStorage.setItem('tokens', JSON.stringify({ ...tokens, expiresAt: Date.now() + (expires_in - 30) * 1_000 }));
}

/** A random idempotency key. Older phones lack `randomUUID`. */
export const createKey = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** With the same key, a sign-in whose answer was lost can be repeated. */
const idempotency_key = createKey();

export const sendCode = (to: string) => oauth('code', { to });
export const signIn = (code: string) => getTokens({ grant_type: 'authorization_code', code, idempotency_key });
export const signOut = () => oauth('revoke', { token: requireTokens().refresh_token }).then(forget);

let lastTurn = Promise.resolve('');

/** Tabs take turns, so that a slow one never stores an older token over a newer one. */
function takeTurn(task: () => Promise<string>): Promise<string> {
  // Before Safari 15.4, there are no locks. Only the requests of one tab take turns there.
  lastTurn = navigator.locks?.request('tokens', task) ?? lastTurn.then(task, task);
  return lastTurn;
}

/** The header for a request. */
export const authorization = ({ isRefused = false } = {}) =>
  takeTurn(async () => {
    const { refresh_token = '', expiresAt = 0 } = stored() ?? {};
    if (isRefused || expiresAt <= Date.now()) await getTokens({ grant_type: 'refresh_token', refresh_token });
    return `Bearer ${requireTokens().access_token}`;
  });
