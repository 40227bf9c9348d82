import { Inject, Injectable } from '@nestjs/common';
import type { SharedFiles } from '@jointly/privacy';
import type { Installation } from '@jointly/installation';
import { addTo } from '@jointly/kernel';
import { INSTALLATION } from '../../core/installation/tokens';

/** The most tries per half. If one half is known, ten guesses of the other succeed once in three million times. */
const maxTries = 10;

/**
 * Limits the guessing of sign-in codes. A code has two halves, and two officers each know one. This counts the wrong
 * codes in which one half was right. All servers count together: each try adds a byte to a shared file for that half.
 * There are at most two such files for each code that was ever given to a person.
 */
@Injectable()
export class WrongCodes {
  /** The tries on this server. They count at once, even while their bytes are not written yet. */
  private readonly localTries = new Map<string, number>();
  private readonly files: SharedFiles;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.files = installation.filesOf('sign-in');
  }

  async add(half: string): Promise<void> {
    addTo(this.localTries, half, 1);
    await this.files.change(this.fileName(half), (before = Buffer.alloc(0)) =>
      Buffer.concat([before, Buffer.from('.')]),
    );
  }

  /** Whether a code with this half was guessed too often to be accepted. */
  async isSpent(half: string): Promise<boolean> {
    const triesOnThisServer = this.localTries.get(half) ?? 0;
    if (triesOnThisServer >= maxTries) return true;
    const file = await this.files.read(this.fileName(half));
    const triesOnAllServers = file?.length ?? 0;
    return triesOnAllServers >= maxTries;
  }

  private fileName(half: string): string {
    return this.installation.keys.secrets.fingerprint(`sign-in code ${half}`);
  }
}
