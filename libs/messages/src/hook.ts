// Posts messages for telephones to a gateway, signed as Standard Webhooks says.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { attempt } from 'es-toolkit';
import { Webhook } from 'standardwebhooks';
import { AddressRefused, patience, type Channel, type Letter, type Readiness, type Receipt } from './channel';
import { post } from './post';
import { findReason, redact, withReason } from './reasons';

/** A secret is "whsec_" and at least 32 characters of base64. */
export function isHookSecret(secret: string): boolean {
  if (!/^whsec_[A-Za-z0-9+/]{32,}=*$/.test(secret)) return false;
  const [error] = attempt(() => new Webhook(secret));
  return error === null;
}

export function createHookChannel(address: string, secret: string): Channel {
  // The library signs in JavaScript, which is slower.
  const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  const { url, login, secrets } = splitLogin(address);
  const send = async (to: string, id: string, { type, language, short: text, parts }: Letter): Promise<Receipt> => {
    const now = new Date();
    const body = JSON.stringify({ type, timestamp: now.toISOString(), data: { to, language, text, parts } });
    const timestamp = String(Math.floor(now.getTime() / 1_000));
    const signature = createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64');
    const headers = {
      ...login,
      'content-type': 'application/json',
      accept: '*/*',
      'user-agent': 'node',
      'webhook-id': id,
      'webhook-timestamp': timestamp,
      'webhook-signature': `v1,${signature}`,
    };
    const { status, text: answer } = await post(url, headers, body);
    if (status >= 200 && status < 300) return {};
    // The gateway may repeat the letter, which has names and codes.
    const reason = redact(findReason(answer), [text, ...Object.values(parts), secret, ...secrets]);
    const message = `The message hook ${withReason(`answered with ${status}`, reason)}.`;
    throw status === 422 ? new AddressRefused(message) : new Error(message);
  };
  return Object.assign(send, { check: () => checkConnection(url) });
}

/** Splits an address into a URL without the login, which an error could show, and an Authorization header. */
function splitLogin(address: string) {
  const { origin, pathname, search, searchParams, username, password } = new URL(address);
  const encodedLogin = `${username}:${password}`;
  // `attempt` returns an error or a result. A login that can't be decoded is sent as it is.
  const [, decodedLogin] = attempt(() => decodeURIComponent(encodedLogin));
  const authorization = `Basic ${Buffer.from(decodedLogin ?? encodedLogin).toString('base64')}`;
  const hasLogin = username !== '' || password !== '';
  const secrets = [decodedLogin ?? '', password, ...searchParams.values()].filter((secret) => secret.length > 1);
  return { secrets, url: new URL(origin + pathname + search), login: hasLogin ? { authorization } : {} };
}

/** Checks that the gateway accepts a connection. Nothing is sent, since a gateway takes every request for a message. */
async function checkConnection({ protocol, hostname, host, port }: URL): Promise<Readiness> {
  const isSecure = protocol === 'https:';
  // A URL has an IPv6 address in square brackets, which `connect` does not take.
  const name = hostname.replace(/^\[|\]$/g, '');
  const defaultPort = isSecure ? 443 : 80;
  const target = { host: name, port: Number(port) || defaultPort };
  // TLS takes no IP address as the name of a server. A domain name ends in a letter.
  const serverName = /[a-z]$/.test(name) ? { servername: name } : {};
  const socket = isSecure ? connectSecurely({ ...target, ...serverName }) : connect(target);
  try {
    await once(socket, isSecure ? 'secureConnect' : 'connect', { signal: AbortSignal.timeout(patience) });
    return { found: `The gateway at ${host} accepts connections. Only a test message tries its secret.` };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const reason = code === 'ABORT_ERR' ? 'no answer' : code;
    throw new Error(
      `The gateway at ${host} can't be reached (${reason}). Start it, or correct JOINTLY_MESSAGE_HOOK_URL.`,
      { cause: error },
    );
  } finally {
    socket.destroy();
  }
}
