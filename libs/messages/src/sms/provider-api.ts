// Requests to a provider of text messages.
import { request as plainRequest, type IncomingMessage } from 'node:http';
import { request as secureRequest } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt } from 'es-toolkit';
import { patience, type Channel, type Readiness, type Receipt } from '../channel';
import { findReason, readText, redact, withReason } from '../reasons';

/** An account with a provider. */
export interface Account {
  readonly url: string;
  readonly name: string;
  readonly secret: string;
  readonly from: string | undefined;
}

export interface Provider extends Pick<Channel, 'fetchReport'> {
  send(to: string, text: string): Promise<Receipt>;
  check(): Promise<Readiness>;
}

export interface Answer<Body> {
  readonly status: number;
  /** Undefined if the answer is not JSON. */
  readonly body: Partial<Body> | undefined;
  readonly text: string;
  readonly retryAfterMs: number;
}

/** The provider may have carried the request out. */
export class OutcomeUnknown extends Error {}

const maxTries = 3;
const maxPauseMs = 5_000;

export class ProviderApi {
  constructor(
    private readonly provider: string,
    private readonly account: Account,
    private readonly headers: Readonly<Record<string, string>>,
  ) {}

  /**
   * Posts a form, or sends a GET if there is none. A request that hit the provider's rate limit (429) was not carried
   * out, and is repeated.
   * @throws OutcomeUnknown, or another error if the request is to be repeated later
   */
  async ask<Body>(path: string, form?: Record<string, string>): Promise<Answer<Body>> {
    for (let tries = 1; ; tries++) {
      const answer = await this.exchange<Body>(path, form);
      const { status, retryAfterMs } = answer;
      if (status === 401)
        throw this.fault(
          this.explain('refuses the sign-in', answer),
          'Check JOINTLY_SMS_ACCOUNT and JOINTLY_SMS_SECRET.',
        );
      // After a server error the message may have gone out. It is still sent again later, since otherwise every warning
      // would be lost during an outage.
      if (status >= 500)
        throw this.fault(this.explain(`is out of service (${status})`, answer), 'Wait until it is back.');
      if (status !== 429) return answer;
      // Unless the provider names a time, the pause is 0.5 to 1 s after the first try, and doubles with each try.
      const shortestPause = 250 * 2 ** tries;
      const pause = retryAfterMs || shortestPause * (1 + Math.random());
      if (tries === maxTries || pause > maxPauseMs)
        throw this.fault(this.explain('gets too many requests (429)', answer), 'Wait a minute.');
      await sleep(pause);
    }
  }

  /** The provider's words, fit for a log: without the secret, and without a person's number. */
  quote(words: unknown): string {
    const { name, secret } = this.account;
    const secrets = [`${name}:${secret}`, secret, ...secret.split(':')];
    return redact(String(words), secrets);
  }

  /** Adds the provider's own reason to a problem, if its answer has one. */
  explain(problem: string, { text }: Answer<unknown>): string {
    return withReason(problem, this.quote(findReason(text)));
  }

  fault(problem: string, advice: string): Error {
    return new Error(`${this.provider} ${problem}. ${advice}`);
  }

  unknown(problem: string): OutcomeUnknown {
    return new OutcomeUnknown(`${this.provider} ${problem}. Look at its status page and its list of sent messages.`);
  }

  /**
   * Sends one request over a new connection, and does not follow redirects. After a failure before the connection was
   * made, the provider can't have got the request. After a later failure, the outcome is unknown.
   */
  private exchange<Body>(path: string, form?: Record<string, string>): Promise<Answer<Body>> {
    const url = new URL(this.account.url.replace(/\/+$/, '') + path);
    const isSecure = url.protocol === 'https:';
    const contentTypeHeader = form && { 'content-type': 'application/x-www-form-urlencoded' };
    const headers = { ...this.headers, ...contentTypeHeader, accept: 'application/json' };
    const options = { method: form ? 'POST' : 'GET', headers, agent: false, signal: AbortSignal.timeout(patience) };
    return new Promise((resolve, reject) => {
      let isConnected = false;
      const fail = ({ code }: NodeJS.ErrnoException): void => {
        const reason = code === 'ABORT_ERR' ? 'timed out' : (code ?? 'unreadable');
        const advice = 'Check this machine’s network, and JOINTLY_SMS_URL if it is set.';
        reject(
          isConnected ? this.unknown(`gave no answer (${reason})`) : this.fault(`can’t be reached (${reason})`, advice),
        );
      };
      const sendRequest = isSecure ? secureRequest : plainRequest;
      const connectEvent = isSecure ? 'secureConnect' : 'connect';
      const noteConnection = (): void => {
        isConnected = true;
      };
      sendRequest(url, options)
        .on('socket', (socket) => socket.once(connectEvent, noteConnection))
        .on('response', (response) => void readAnswer<Body>(response).then(resolve, fail))
        .on('error', fail)
        .end(form && new URLSearchParams(form).toString());
    });
  }
}

async function readAnswer<Body>(response: IncomingMessage): Promise<Answer<Body>> {
  const text = await readText(response);
  const [, body] = attempt(() => JSON.parse(text) as Partial<Body> | null);
  const retryAfterMs = 1_000 * (Number(response.headers['retry-after']) || 0);
  return { status: response.statusCode ?? 0, body: body ?? undefined, text, retryAfterMs };
}
