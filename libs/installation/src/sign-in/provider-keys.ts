import { createRemoteJWKSet, errors, type JWTVerifyGetKey } from 'jose';
import { NamedError } from '@jointly/kernel';

/** No key of the identity provider is known, and none can be fetched. */
class ProviderUnreachable extends NamedError {}

/** The keys are fetched again after 10 minutes: a provider withdraws a key by no longer publishing it. */
const renewAfterMs = 10 * 60_000;

/** After a failure, the keys are fetched again when this time is over. */
const retryAfterMs = 60_000;

/** While the provider can't be reached, the keys fetched last are used for a day. */
const keepForMs = 24 * 3_600_000;

/** These errors mean that the token fits no single published key. They don't mean that the provider is unreachable. */
const faultsOfTheToken = [errors.JWKSNoMatchingKey, errors.JWKSMultipleMatchingKeys, errors.JOSENotSupported];

/** The keys that an identity provider publishes, fetched when they are needed. */
export class ProviderKeys {
  private readonly keys;
  private renewAt = 0;
  private fetchedAt: number | undefined;
  private lastError: string | undefined;

  constructor(url: URL) {
    this.keys = createRemoteJWKSet(url, { cacheMaxAge: keepForMs });
  }

  /** Finds the key of a token. @throws ProviderUnreachable */
  readonly find: JWTVerifyGetKey = async (header, token) => {
    this.renewIfDue();
    try {
      return await this.keys(header, token);
    } catch (error) {
      if (faultsOfTheToken.some((errorClass) => error instanceof errorClass)) throw error;
      throw new ProviderUnreachable('The identity provider can not be reached. Try again in a minute.');
    }
  };

  /** Why the provider's keys could not be fetched lately, and what follows from it; undefined if they could. */
  fault(): string | undefined {
    this.renewIfDue();
    if (this.lastError === undefined) return undefined;
    const consequence =
      this.fetchedAt === undefined
        ? 'Nobody can sign in until it answers.'
        : `Its last known keys are used until ${new Date(this.fetchedAt + keepForMs).toISOString()}.`;
    return `The identity provider can't be reached at JOINTLY_AUTH_JWKS_URL: ${this.lastError}. ${consequence}`;
  }

  private renewIfDue(): void {
    if (Date.now() < this.renewAt) return;
    this.renewAt = Date.now() + renewAfterMs;
    this.keys.reload().then(
      () => {
        this.fetchedAt = Date.now();
        this.lastError = undefined;
      },
      ({ message }: Error) => {
        this.renewAt = Date.now() + retryAfterMs;
        this.lastError = message;
      },
    );
  }
}
