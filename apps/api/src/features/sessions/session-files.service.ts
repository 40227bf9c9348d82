import { Inject, Injectable } from '@nestjs/common';
import type { Instant } from '@jointly/kernel';
import { sessionsFileName } from '@jointly/papers';
import { unwrap, wrap, type SharedFiles } from '@jointly/privacy';
import type { Installation } from '@jointly/installation';
import { INSTALLATION } from '../../core/installation/tokens';
import type { Session } from './codes.service';
import type { Device } from './device';

export type Owner = Pick<Session, 'association' | 'person'>;

export interface ListedSession extends Session, Device {
  readonly usedAt: Instant;
  /** The number of the newest refresh token that was used. They are numbered from 1. */
  readonly rotation?: number;
}

/**
 * Keeps the sessions of each person in one encrypted file that all servers share. They change with every refresh, so
 * they are not in the log. The files contain no token.
 */
@Injectable()
export class SessionFiles {
  private readonly files: SharedFiles;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.files = installation.filesOf('sign-in');
  }

  async read(owner: Owner): Promise<ListedSession[]> {
    const name = this.fileName(owner);
    return this.decrypt(name, await this.files.read(name));
  }

  /**
   * Replaces a person's list of sessions with the result of `change`.
   * @param change is called again with the newer list if another server has changed the file meanwhile
   * @returns the sessions just before the change
   */
  async change(owner: Owner, change: (before: ListedSession[]) => ListedSession[]): Promise<ListedSession[]> {
    const name = this.fileName(owner);
    let before: ListedSession[] = [];
    await this.files.change(name, (bytes) => {
      before = this.decrypt(name, bytes);
      return wrap(this.installation.keys.secrets.session, Buffer.from(JSON.stringify(change(before))), name);
    });
    return before;
  }

  /** A damaged file counts as empty. Otherwise its owner could never sign in again. */
  private decrypt(name: string, bytes: Buffer | undefined): ListedSession[] {
    if (!bytes) return [];
    try {
      return JSON.parse(unwrap(this.installation.keys.secrets.session, bytes, name).toString()) as ListedSession[];
    } catch {
      return [];
    }
  }

  private fileName({ association, person }: Owner): string {
    return sessionsFileName(this.installation.keys.secrets, association, person);
  }
}
