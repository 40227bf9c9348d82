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
 * Sessions of people who signed in to the pages. The browser keeps an encrypted cookie. Pages go on working while the
 * shared files can't be written: the session is then listed when its cookie is next renewed.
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

  /** @throws Fault RATE_LIMITED */
  async enter(
    code: string,
    userAgent?: string,
  ): Promise<{ readonly cookie: string; readonly association: string } | Refusal> {
    const session = await this.codes.use(code);
    if ('code' in session) return session;
    await this.noteUse(session, userAgent);
    return { cookie: this.encodeCookie(session), association: session.association };
  }

  /** Returns undefined for a person who is not signed in here, or not any more. */
  async holderOf(cookie: string | undefined, association: string): Promise<SessionGrant | undefined> {
    const decoded = cookie ? this.cookies.decode(cookie) : undefined;
    if (!decoded || decoded.association !== association) return undefined;
    if (this.installation.time.now() >= decoded.expiresAt) return undefined;
    // The cookies of earlier versions have no id.
    const grant = { ...decoded, id: decoded.id ?? deriveSessionId(decoded.subject, decoded.since) };
    return (await this.sessions.hasEnded(grant)) ? undefined : grant;
  }

  /** Returns a new cookie once a day, so that a session in use does not expire. No page waits for the shared files. */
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

  /** The browser forgets its cookie in any case, so a person can sign out while the log can't be written. */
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
