// Signs visitors in to the console, also while the stories move the clock by weeks in a second.
import type { KeyObject } from 'node:crypto';
import { sessionTokens } from '@jointly/privacy';
import type { Actor } from '../actor';
import { afterDays, type ServerClock } from '../clock';
import { requestOwnSignInCode } from '../sign-in';

/** This is longer than all stories together. */
const sessionDays = 5 * 365;

export class Entrance {
  constructor(
    private readonly clock: ServerClock,
    private readonly sessionKey: KeyObject,
  ) {}

  /**
   * Signs a person in with a new code, and returns the headers that lead a browser to `path`. Cookies belong to a host
   * and not to a port, so the browser sends them to the console too.
   */
  async signIn(person: Actor, path = '') {
    const { url } = this.clock;
    // A code expires after three days of the server's clock.
    const { headers } = await this.clock.holdDuring(async () => {
      const body = new URLSearchParams({ code: await requestOwnSignInCode(person) });
      return fetch(`${url}/enter`, { method: 'POST', redirect: 'manual', headers: { origin: url }, body });
    });
    const cookies = headers.getSetCookie().map((cookie) => this.prolong(cookie));
    return { location: `${url}/${person.association}${path}`, 'set-cookie': cookies };
  }

  /** A session expires after half a year without use, which would pass while the visitor reads one page. */
  private prolong(cookie: string): string {
    const tokens = sessionTokens(this.sessionKey);
    const [, value = ''] = cookie.split(/[=;]/);
    const session = tokens.decode(value);
    if (!session) return cookie;
    return cookie.replace(value, tokens.encode({ ...session, expiresAt: afterDays(session.since, sessionDays) }));
  }
}
