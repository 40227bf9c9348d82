import { errors, jwtVerify, type JWTPayload, type JWTVerifyGetKey, type JWTVerifyOptions } from 'jose';
import { LRUCache } from 'lru-cache';
import { localIssuerName, type GrantTokens, type LocalIssuer, type SessionGrant } from '@jointly/privacy';
import { NamedError, ifSet } from '@jointly/kernel';
import type { TokenSettings } from '../settings';
import { ProviderKeys } from './provider-keys';

/**
 * The holder of a bearer token, named by the token's issuer and subject. An association links this pair to a person.
 * The token says nothing about what that person may do.
 */
export interface TokenHolder {
  readonly issuer: string;
  readonly subject: string;
  /** When the token was issued, in milliseconds since 1970. Absent if it does not say. */
  readonly issuedAt?: number;
  /** Set for a person who signed in by a code, in a browser or an app. */
  readonly session?: SessionGrant;
}

/** The issuer of people who signed in by a code. */
export const codeIssuer = 'urn:jointly:code';

export const holderOfSession = (session: SessionGrant): TokenHolder => ({
  issuer: codeIssuer,
  subject: session.subject,
  session,
});

/** The access tokens of apps begin with this. They are valid beside those of an identity provider. */
export const accessTokenPrefix = 'jointly_access.';

/** A token that is not valid, or not any more. The message tells the person what to do. */
export class BadToken extends NamedError {}

/** The cache limits the number of tokens and their total length, since a token can be kilobytes long. */
const cacheOptions = {
  max: 10_000,
  maxSize: 64 * 1_048_576,
  sizeCalculation: (_: TokenHolder, token: string) => token.length,
};

/**
 * Verifies bearer tokens, each once: what was verified is remembered until it expires. Expiry is judged by the real
 * time, even if the log uses a clock that is set by hand.
 */
export class TokenVerifier {
  private readonly holdersByToken = new LRUCache<string, TokenHolder>(cacheOptions);

  constructor(
    private readonly key: JWTVerifyGetKey,
    private readonly options: JWTVerifyOptions,
    /** Why the identity provider can't be reached; undefined if it can, or if there is none. */
    readonly providerFault: () => string | undefined = () => undefined,
    private readonly accessTokens?: GrantTokens<SessionGrant>,
  ) {}

  /** The holder of a token that was verified before and is still good; undefined when that is not known. */
  known(token: string): TokenHolder | undefined {
    return this.holdersByToken.get(token);
  }

  /** @throws BadToken */
  async verify(token: string): Promise<TokenHolder> {
    const knownHolder = this.known(token);
    if (knownHolder) return knownHolder;
    if (token.startsWith(accessTokenPrefix)) return this.verifyAccessToken(token);
    const payload = await this.verifyJwt(token).catch((error: unknown) => {
      throw explainError(error);
    });
    const { iss, sub, exp } = payload;
    if (!iss || !sub || !exp) throw new BadToken('The bearer token lacks iss, sub or exp. Get one that has them.');
    const issuedAt = readIssuedAt(payload);
    const holder = { issuer: iss, subject: sub, ...ifSet({ issuedAt }) };
    const ttl = exp * 1_000 - Date.now();
    if (ttl > 0) this.holdersByToken.set(token, holder, { ttl });
    return holder;
  }

  private verifyAccessToken(token: string): TokenHolder {
    const session = this.accessTokens?.decode(token.slice(accessTokenPrefix.length));
    if (!session) throw new BadToken('The bearer token is not valid here. Get a new one.');
    const ttl = Date.parse(session.expiresAt) - Date.now();
    if (ttl <= 0) throw new BadToken('The access token has expired. Get a new one with the refresh token.');
    const holder = holderOfSession(session);
    this.holdersByToken.set(token, holder, { ttl });
    return holder;
  }

  private async verifyJwt(token: string): Promise<JWTPayload> {
    try {
      return (await jwtVerify(token, this.key, this.options)).payload;
    } catch (error) {
      if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
      return this.verifyWithAnyKey(error, token);
    }
  }

  /**
   * Tries each key that may have signed the token. A provider may publish several keys without a key id (`kid`). The
   * library jose then throws an error that can be iterated to get these keys.
   */
  private async verifyWithAnyKey(keys: errors.JWKSMultipleMatchingKeys, token: string): Promise<JWTPayload> {
    for await (const key of keys) {
      const verified = await jwtVerify(token, key, this.options).catch((error: unknown) => {
        if (!(error instanceof errors.JWSSignatureVerificationFailed)) throw error;
      });
      if (verified) return verified.payload;
    }
    throw new errors.JWSSignatureVerificationFailed();
  }
}

/**
 * Returns when a token was issued, in milliseconds since 1970. The standard claim `iat` has whole seconds. The
 * installation's own tokens also have milliseconds.
 */
function readIssuedAt({ iat: seconds, iat_ms: milliseconds }: JWTPayload): number | undefined {
  if (typeof milliseconds === 'number') return milliseconds;
  return seconds === undefined ? undefined : seconds * 1_000;
}

/** The clocks of an identity provider and of this server may differ by so much. */
const clockToleranceSeconds = 60;

/** A verifier for the identity provider that the settings name, or else for the installation's own tokens. */
export function tokenVerifier(
  settings: TokenSettings,
  local: LocalIssuer,
  accessTokens?: GrantTokens<SessionGrant>,
): TokenVerifier {
  const { authJwksUrl, authIssuer, authAudience: audience } = settings;
  if (authJwksUrl === undefined || authIssuer === undefined) {
    const options = { issuer: localIssuerName, audience, algorithms: ['EdDSA'] };
    const findLocalKey = () => Promise.resolve(local.publicKey);
    const noProviderFault = () => undefined;
    return new TokenVerifier(findLocalKey, options, noProviderFault, accessTokens);
  }
  const algorithms = ['EdDSA', 'ES256', 'ES384', 'RS256', 'PS256'];
  const options = { issuer: authIssuer, audience, algorithms, clockTolerance: clockToleranceSeconds };
  const keys = new ProviderKeys(new URL(authJwksUrl));
  return new TokenVerifier(keys.find, options, () => keys.fault(), accessTokens);
}

/** The `aud` of the tokens by which `jointly setup` and `jointly sign-in` prove that they have the server's keys. */
export const commandLineAudience = 'urn:jointly:command-line';

/** Verifies only tokens for `commandLineAudience`. Neither an identity provider nor `jointly token` issues those. */
export const commandLineVerifier = (local: LocalIssuer): TokenVerifier =>
  tokenVerifier({ authAudience: commandLineAudience }, local);

function explainError(error: unknown): unknown {
  if (error instanceof errors.JWTExpired) return new BadToken('The bearer token has expired. Get a new one.');
  if (error instanceof errors.JWTClaimValidationFailed)
    return new BadToken(`The bearer token is not for this installation (${error.claim}). Get one that is.`);
  const tokenErrors = [
    errors.JWTInvalid,
    errors.JWSInvalid,
    errors.JWSSignatureVerificationFailed,
    errors.JOSEAlgNotAllowed,
    errors.JOSENotSupported,
  ];
  if (tokenErrors.some((errorClass) => error instanceof errorClass))
    return new BadToken('The bearer token is not valid here. Get a new one.');
  if (error instanceof errors.JWKSNoMatchingKey)
    return new BadToken('The bearer token is signed with a key that its issuer does not publish.');
  return error;
}
