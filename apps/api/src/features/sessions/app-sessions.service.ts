import { timingSafeEqual } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { refusal } from '@jointly/domain';
import { instant, type AssociationId, type PersonId, type Refusal } from '@jointly/kernel';
import { accessTokens, type SessionGrant } from '@jointly/privacy';
import { accessTokenPrefix, codeIssuer, holderOfSession, type Installation } from '@jointly/installation';
import { Viewers } from '../../core/auth/viewers.service';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { INSTALLATION } from '../../core/installation/tokens';
import { Codes, type Session } from './codes.service';
import type { Device } from './device';
import { Sessions } from './sessions.service';

/** The answer of OAuth 2.0's token endpoint. */
export interface Tokens {
  readonly access_token: string;
  readonly token_type: 'Bearer';
  readonly expires_in: number;
  readonly refresh_token: string;
  /** The id of the association in which the person is signed in. */
  readonly association: string;
}

/** Why a code or a refresh token gives no tokens. */
type NoTokens = Pick<Refusal, 'code' | 'message'>;

const accessSeconds = 15 * 60;
const refreshTokenPrefix = 'jointly_refresh';

/** A refresh is costly in the work budget, since it writes a shared file, which only one server can do at a time. */
const costOfRefresh = 50 * costOfMillisecond;

const refreshRefusals = {
  UNKNOWN: {
    code: 'REFRESH_TOKEN_UNKNOWN',
    message: 'This is not a refresh token of this server. Sign in with a code.',
  },
  ENDED: { code: 'SESSION_ENDED', message: 'This session has ended. Sign in again with a new code.' },
  COPIED: {
    code: 'REFRESH_TOKEN_REUSED',
    message: 'A newer refresh token was used already, so this session has been ended. Sign in again with a new code.',
  },
};

/**
 * Sessions of people who signed in to an app. A refresh token consists of the session's ids, a serial number
 * (`rotation`) and a signature. Each refresh returns the token with the next number. So every server computes the same
 * next token, and no token has to be stored.
 */
@Injectable()
export class AppSessions {
  private readonly accessTokens;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly budget: WorkBudget,
    private readonly codes: Codes,
    private readonly sessions: Sessions,
    private readonly viewers: Viewers,
  ) {
    this.accessTokens = accessTokens(installation.keys.secrets.session);
  }

  /**
   * Exchanges a one-time code for the first tokens of a new session.
   * @param key lets an app repeat the request if the answer was lost, until it has used the first refresh token
   * @throws Fault RATE_LIMITED
   */
  async enter(code: string, device: Device, key?: string): Promise<Tokens | NoTokens> {
    const session = await this.codes.use(code, key);
    // Only a refusal has the field `code`.
    if ('code' in session) return session;
    if (await this.sessions.hasEnded(session)) return refusal('CODE_USED');
    const listedSession = await this.sessions.noteUse(session, device);
    // A repeated request gets the tokens again only until the first refresh token was used.
    const wasRefreshed = Boolean(listedSession.rotation);
    if (wasRefreshed) return refusal('CODE_USED');
    const firstRotation = 1;
    return this.issueTokens(listedSession, firstRotation);
  }

  /** Exchanges a refresh token for a new access token and the next refresh token. @throws Fault RATE_LIMITED */
  async refresh(token: string): Promise<Tokens | NoTokens> {
    const claims = this.readRefreshToken(token);
    if (!claims) return refreshRefusals.UNKNOWN;
    this.chargeBudget(claims);
    const activeSessions = await this.sessions.of(claims);
    const session = activeSessions.find(({ id }) => id === claims.id);
    if (!session) return refreshRefusals.ENDED;
    // If the log was restored from a backup, it may lack the sign-in that began this session.
    const person = await this.viewers.personOf(holderOfSession(accessGrant(session)), session.association);
    if (!person) return refreshRefusals.ENDED;
    const outcome = await this.sessions.rotate(session, claims.rotation);
    return outcome === 'ROTATED' ? this.issueTokens(session, claims.rotation + 1) : refreshRefusals[outcome];
  }

  /** Ends the session of a refresh token, or of an access token that has not expired. Any other text has no effect. */
  async revoke(token: string): Promise<void> {
    const claims = this.readRefreshToken(token) ?? this.readAccessToken(token);
    if (!claims) return;
    this.chargeBudget(claims);
    await this.sessions.end(claims);
  }

  /**
   * Charges a refresh or a revocation to a work budget that only this session's tokens use. Neither the session's
   * queries nor other people's wrong codes can use that budget up, which would sign the person out.
   */
  private chargeBudget({ id }: Pick<Session, 'id'>): void {
    this.budget.spend({ issuer: codeIssuer, subject: id }, costOfRefresh);
  }

  private issueTokens(session: Session, rotation: number): Tokens {
    const unsigned = [refreshTokenPrefix, session.association, session.person, session.id, rotation].join('.');
    return {
      access_token: accessTokenPrefix + this.accessTokens.encode(accessGrant(session)),
      token_type: 'Bearer',
      expires_in: accessSeconds,
      refresh_token: this.withProof(unsigned),
      association: session.association,
    };
  }

  private withProof(text: string): string {
    return `${text}.${this.installation.keys.secrets.refreshProof(text)}`;
  }

  /** Returns what a refresh token says, or undefined if its signature, the last of its parts, is wrong. */
  private readRefreshToken(token: string) {
    const parts = token.split('.').slice(0, -1);
    const sentToken = Buffer.from(token);
    const expectedToken = Buffer.from(this.withProof(parts.join('.')));
    if (sentToken.length !== expectedToken.length || !timingSafeEqual(sentToken, expectedToken)) return undefined;
    const [, association, person, id, rotation] = parts as [string, AssociationId, PersonId, string, string];
    return { association, person, id, rotation: Number(rotation) };
  }

  private readAccessToken(token: string): SessionGrant | undefined {
    const grant = this.accessTokens.decode(token.replace(accessTokenPrefix, ''));
    return grant && Date.parse(grant.expiresAt) > Date.now() ? grant : undefined;
  }
}

/**
 * Returns what an access token for the session says. Like all bearer tokens, it expires by the real time, even if the
 * log's clock is set by hand.
 */
const accessGrant = ({ id, association, person, subject, since }: Session): SessionGrant => ({
  id,
  association,
  person,
  subject,
  since,
  expiresAt: instant(Date.now() + accessSeconds * 1_000),
});
