import { Inject, Injectable } from '@nestjs/common';
import type { Instant } from '@jointly/kernel';
import { sessionsFileName } from '@jointly/papers';
import type { Installation } from '@jointly/installation';
import { EncryptedLists } from '../../core/installation/encrypted-lists';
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
  private readonly lists: EncryptedLists<ListedSession>;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.lists = new EncryptedLists(installation);
  }

  read(owner: Owner): Promise<ListedSession[]> {
    return this.lists.read(this.fileName(owner));
  }

  /** Replaces a person's list of sessions with the result of `change`, and returns the sessions just before that. */
  change(owner: Owner, change: (before: ListedSession[]) => ListedSession[]): Promise<ListedSession[]> {
    return this.lists.change(this.fileName(owner), change);
  }

  private fileName({ association, person }: Owner): string {
    return sessionsFileName(this.installation.keys.secrets, association, person);
  }
}
