// A setup link lets whoever opens it create one association: the server's first, or a "further" one beside others. The
// link ends in a random secret. Its state is kept in a file that all servers share.
import { createSecretKey, hash, randomBytes } from 'node:crypto';
import type { Founded, SetupVisitor } from '@jointly/console-contract';
import { daysAfter, later, type AssociationId, type Clock, type Instant } from '@jointly/kernel';
import { unwrap, wrap, type SharedFiles } from '@jointly/privacy';

interface StoredLink {
  readonly hash?: string;
  readonly expiresAt?: Instant;
  /** Set while a server creates the association. If that server is killed, the link ends at this time. */
  readonly claimedUntil?: Instant | undefined;
  /** Set after a fault left it unclear whether this association was created. The link can then create no other one. */
  readonly boundId?: AssociationId | undefined;
}

const claimMs = 60_000;
const anHour = 3_600_000;
const furtherPrefix = 'new';

/** Whether a secret is from a link for a further association. Other secrets have only hexadecimal digits. */
export const isFurther = (secret: string): boolean => secret.startsWith(furtherPrefix);

export const digest = (text: string): string => hash('sha256', text);

/** The links for the first association share one file, so that the newest ends the others. */
const fileOf = (secret: string): string => (isFurther(secret) ? `setup-links/${digest(secret)}` : 'setup-link');

const resultFileOf = ({ secret, browser }: SetupVisitor): string => `setup-results/${digest(secret + browser)}`;

/**
 * The key that encrypts a result, which has the officers' sign-in codes. It is derived from the link and the browser's
 * cookie, and no server stores either.
 */
const keyOf = ({ secret, browser }: SetupVisitor) => createSecretKey(digest(`key ${secret} ${browser}`), 'hex');

const parse = (bytes: Buffer | undefined): StoredLink => (bytes ? (JSON.parse(bytes.toString()) as StoredLink) : {});
const toBytes = (stored: object): Buffer => Buffer.from(JSON.stringify(stored));

/** Creates, reserves and ends setup links. Only the hash of a secret is stored. */
export class SetupLinks {
  constructor(
    private readonly files: SharedFiles,
    private readonly clock: Clock,
  ) {}

  /** Returns the secret of a new link. It is valid for a day, or for a week if it is for a further association. */
  async create(isForFurther = false): Promise<string> {
    const secret = (isForFurther ? furtherPrefix : '') + randomBytes(16).toString('hex');
    const link = { hash: digest(secret), expiresAt: daysAfter(this.clock.now(), isForFurther ? 7 : 1) };
    await this.files.write(fileOf(secret), toBytes(link));
    return secret;
  }

  async statusOf(secret: string) {
    return this.judge(secret, parse(await this.files.read(fileOf(secret))));
  }

  /** Reserves an open link for one form. Returns false if it is not open. */
  async claim(secret: string): Promise<boolean> {
    let isOpen = false;
    await this.update(secret, (stored) => {
      isOpen = this.judge(secret, stored) === 'OPEN';
      return isOpen ? { claimedUntil: later(this.clock.now(), claimMs) } : {};
    });
    return isOpen;
  }

  /** Opens a claimed link again, so that the form can be sent once more. */
  release(secret: string, boundId?: AssociationId): Promise<void> {
    return this.update(secret, () => ({ claimedUntil: undefined, boundId }));
  }

  async findBoundId(secret: string): Promise<AssociationId | undefined> {
    return parse(await this.files.read(fileOf(secret))).boundId;
  }

  end(secret: string): Promise<void> {
    return this.files.remove(fileOf(secret));
  }

  /** For an hour, the browser that sent the form gets the same result from every server, as after a reload. */
  keepResult(visitor: SetupVisitor, founded: Founded): Promise<void> {
    const result = toBytes({ founded, until: later(this.clock.now(), anHour) });
    return this.files.write(resultFileOf(visitor), wrap(keyOf(visitor), result, ''));
  }

  async findResult(visitor: SetupVisitor): Promise<Founded | undefined> {
    const sealed = await this.files.read(resultFileOf(visitor));
    if (!sealed) return undefined;
    const { founded, until } = JSON.parse(unwrap(keyOf(visitor), sealed, '').toString()) as {
      founded: Founded;
      until: Instant;
    };
    return this.clock.now() < until ? founded : undefined;
  }

  /** A link is OPEN until a form claims it. It has ENDED if it is unknown, or if it or its claim has expired. */
  private judge(secret: string, stored: StoredLink) {
    const end = stored.claimedUntil ?? stored.expiresAt ?? '';
    if (stored.hash !== digest(secret) || this.clock.now() >= end) return 'ENDED';
    return stored.claimedUntil ? 'CLAIMED' : 'OPEN';
  }

  private update(secret: string, changesTo: (stored: StoredLink) => StoredLink): Promise<void> {
    return this.files.change(fileOf(secret), (bytes) => {
      const stored = parse(bytes);
      return toBytes({ ...stored, ...changesTo(stored) });
    });
  }
}
