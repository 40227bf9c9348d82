import { hash, randomBytes } from 'node:crypto';
import { daysAfter, later, type Clock, type Instant } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';

interface StoredLink {
  readonly hash?: string;
  readonly expiresAt?: Instant;
  /** Set while a server creates the association. It runs out, since that server may be killed. */
  readonly claimedUntil?: Instant | undefined;
}

const fileName = 'setup-link';
const claimMs = 60_000;

const parse = (bytes: Buffer | undefined): StoredLink => (bytes ? (JSON.parse(bytes.toString()) as StoredLink) : {});
const toBytes = (stored: StoredLink): Buffer => Buffer.from(JSON.stringify(stored));

/** The one link to the form for the first association. All servers share its hash, and the link is stored nowhere. */
export class SetupLink {
  constructor(
    private readonly files: SharedFiles,
    private readonly clock: Clock,
  ) {}

  /** Returns the secret of a new link, which is valid for a day. An earlier link ends. */
  async renew(): Promise<string> {
    const secret = randomBytes(16).toString('hex');
    const link = { hash: hash('sha256', secret), expiresAt: daysAfter(this.clock.now(), 1) };
    await this.update(() => link);
    return secret;
  }

  async isValid(secret: string): Promise<boolean> {
    const stored = parse(await this.files.read(fileName));
    return stored.hash === hash('sha256', secret) && this.clock.now() < (stored.expiresAt ?? '');
  }

  /** Reserves the link for this server, for a minute at most. Returns false while another server uses it. */
  async claim(): Promise<boolean> {
    const now = this.clock.now();
    let isFree = false;
    await this.update(({ claimedUntil = now }) => {
      isFree = claimedUntil <= now;
      return isFree ? { claimedUntil: later(now, claimMs) } : {};
    });
    return isFree;
  }

  release(): Promise<void> {
    return this.update(() => ({ claimedUntil: undefined }));
  }

  private update(changesTo: (stored: StoredLink) => StoredLink): Promise<void> {
    return this.files.change(fileName, (bytes) => {
      const stored = parse(bytes);
      return toBytes({ ...stored, ...changesTo(stored) });
    });
  }
}
