import { Inject, Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { Logger } from 'pino';
import { days, later, type Instant, type Refusal } from '@jointly/kernel';
import { sessionTokens, type SessionGrant } from '@jointly/privacy';
import type { Installation } from '@jointly/installation';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { Codes, deriveSessionId, type Session } from './codes.service';
import { describeDevice } from './device';
import { idleUntil, Sessions } from './sessions.service';

const renewedAfter = days(1);

/**
 * Sessions of people who signed in to the pages. The browser keeps its session in an encrypted cookie. Each session is
 * also noted in the person's list of sessions, a file that all servers share. If that file can't be written, the pages
 * still work, and the session is noted when its cookie is next renewed.
 */
@Injectable()
export class BrowserSessions {
  private readonly cookies;
  /**
   * When this server last renewed each session. Without it, a client that keeps sending its old cookie would cause a
   * write to the shared files with every page.
   */
  private readonly renewedAt = new LRUCache<string, Instant>({ max: 10_000 });

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly codes: Codes,
    private readonly sessions: Sessions,
  ) {
    this.cookies = sessionTokens(installation.keys.secrets.session);
  }

  /** Exchanges a one-time code for the cookie of a new session. @throws Fault RATE_LIMITED */
  async enter(
    code: string,
    userAgent?: string,
    key?: string,
  ): Promise<{ readonly cookie: string; readonly association: string } | Refusal> {
    const session = await this.codes.use(code, key);
    // Only a refusal has the field `code`.
    if ('code' in session) return session;
    await this.noteUse(session, userAgent);
    return { cookie: this.encodeCookie(session), association: session.association };
  }

  /**
   * Returns the session in the cookie. Returns undefined if it is for another association, has expired or was ended.
   */
  async holderOf(cookie: string | undefined, association: string): Promise<SessionGrant | undefined> {
    const decoded = cookie ? this.cookies.decode(cookie) : undefined;
    if (!decoded || decoded.association !== association) return undefined;
    if (this.installation.time.now() >= decoded.expiresAt) return undefined;
    // The cookies of earlier versions have no id.
    const grant = { ...decoded, id: decoded.id ?? deriveSessionId(decoded.subject, decoded.since) };
    return (await this.sessions.hasEnded(grant)) ? undefined : grant;
  }

  /**
   * Returns a new cookie once a day, so that a session in use does not expire, and otherwise undefined. The list of
   * sessions is updated in the background.
   */
  renewed(grant: SessionGrant, userAgent?: string): string | undefined {
    const now = this.installation.time.now();
    // A new cookie is due if it would expire more than a day after the present one.
    const isDue = idleUntil(now) > later(grant.expiresAt, renewedAfter);
    if (!isDue) return undefined;
    const lastRenewal = this.renewedAt.get(grant.id);
    if (!lastRenewal || now > later(lastRenewal, renewedAfter)) {
      this.renewedAt.set(grant.id, now);
      void this.noteUse(grant, userAgent);
    }
    return this.encodeCookie(grant);
  }

  /**
   * Ends the session. A failure is only logged: the browser forgets its cookie in any case, so a person can sign out
   * while the event log can't be written.
   */
  leave(grant: SessionGrant): Promise<void> {
    return this.sessions.end(grant).catch((err: unknown) => this.log.warn({ err }, 'a session could not be ended'));
  }

  private encodeCookie(session: Session): string {
    return this.cookies.encode({ ...session, expiresAt: idleUntil(this.installation.time.now()) });
  }

  private noteUse(session: Session, userAgent?: string): Promise<unknown> {
    return this.sessions
      .noteUse(session, describeDevice('BROWSER', userAgent))
      .catch((err: unknown) => this.log.warn({ err }, 'a session could not be listed'));
  }
}
