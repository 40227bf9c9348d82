import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { EndCopiedSession, EndSession, hasSessionEnded, type PersonState } from '@jointly/domain';
import { daysAfter, type Instant } from '@jointly/kernel';
import type { Installation } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import { INSTALLATION } from '../../core/installation/tokens';
import { loadPerson } from '../../core/queries/states';
import type { Session } from './codes.service';
import type { Device } from './device';
import { SessionFiles, type ListedSession, type Owner } from './session-files.service';

/** Returns the time at which a session expires if it is not used again after `usedAt`. */
export const idleUntil = (usedAt: Instant): Instant => daysAfter(usedAt, 180);

/** The most sessions of one person. A further sign-in ends the session that has been unused for the longest time. */
const mostSessions = 100;

type SessionKey = Owner & Pick<Session, 'id'>;

/** The sessions of pages and apps. Shared files say which ones there are, and the log says which ones were ended. */
@Injectable()
export class Sessions {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly files: SessionFiles,
  ) {}

  /** The active sessions of a person, the one used last first. */
  async of(owner: Owner): Promise<ListedSession[]> {
    const [listed, isActive] = await Promise.all([this.files.read(owner), this.loadIsActive(owner)]);
    return listed.filter(isActive);
  }

  async hasEnded(session: Session): Promise<boolean> {
    return (
      this.installation.models.isErased(session.association) || hasSessionEnded(await this.loadPerson(session), session)
    );
  }

  /** Whether the person has this session, or had it until they ended it. */
  async isKnown({ id, ...owner }: SessionKey): Promise<boolean> {
    const { endedSessions = [] } = await this.loadPerson(owner);
    return endedSessions.includes(id) || (await this.of(owner)).some((session) => session.id === id);
  }

  /** Records that a session is in use now, and lists it if it is new. */
  async noteUse(session: Session, device: Device): Promise<ListedSession> {
    const { id, association, person, subject, since } = session;
    const isActive = await this.loadIsActive(session);
    const usedAt = this.installation.time.now();
    const markUsed = (sessions: readonly ListedSession[]): ListedSession => {
      const existing = sessions.find((listed) => listed.id === id);
      return { ...(existing ?? { id, association, person, subject, since, ...device }), usedAt };
    };
    const listOthers = (sessions: readonly ListedSession[]) =>
      sessions.filter((listed) => listed.id !== id && isActive(listed));
    // The session moves to the front of the list, so the ones beyond the limit are those that were used longest ago.
    // `files.change` stores the new list, and returns the list from before the change.
    const sessionsBefore = await this.files.change(session, (sessions) => [
      markUsed(sessions),
      ...listOthers(sessions),
    ]);
    const surplusSessions = listOthers(sessionsBefore).slice(mostSessions - 1);
    for (const surplus of surplusSessions) await this.end(surplus);
    return markUsed(sessionsBefore);
  }

  /**
   * Records the use of the refresh token with the serial number `rotation`, and returns the outcome:
   * - ROTATED: the token is valid. It stays valid until a newer token of the session is used.
   * - COPIED: a newer token was used already, so two parties have tokens of this session. The session is ended.
   * - ENDED: the session is not listed any more.
   * The check and the write are one change of the file, so requests to several servers can't overtake each other.
   */
  async rotate(session: Session, rotation: number): Promise<'ROTATED' | 'COPIED' | 'ENDED'> {
    const usedAt = this.installation.time.now();
    const isThisSession = ({ id }: Session): boolean => id === session.id;
    const usedNewerToken = (listed: ListedSession): boolean => (listed.rotation ?? 0) > rotation;
    const sessionsBefore = await this.files.change(session, (sessions) => {
      const stored = sessions.find(isThisSession);
      const otherSessions = sessions.filter((listed) => !isThisSession(listed));
      // A session whose token was copied is dropped. Otherwise it moves to the front of the list.
      if (!stored || usedNewerToken(stored)) return otherSessions;
      return [{ ...stored, rotation, usedAt }, ...otherSessions];
    });
    const storedBefore = sessionsBefore.find(isThisSession);
    if (!storedBefore) return 'ENDED';
    if (!usedNewerToken(storedBefore)) return 'ROTATED';
    const { association, person: personId, id: sessionId } = session;
    await sendAsSystem(EndCopiedSession, { personId, sessionId }, this.installation.models.of(association));
    return 'COPIED';
  }

  /** Ends a session for the person who has it. */
  async end(session: SessionKey): Promise<void> {
    const { association, person: actor, id: sessionId } = session;
    if (this.installation.models.isErased(association)) return;
    const request = { association, actor, idempotencyKey: randomUUID(), data: { sessionId } };
    await this.installation.executor.execute({ type: EndSession.type, ...request });
    await this.unlist(session);
  }

  /** Removes a session that has ended. Its refresh token then stays invalid even if an older log is restored. */
  async unlist({ id, ...owner }: SessionKey): Promise<void> {
    await this.files.change(owner, (sessions) => sessions.filter((session) => session.id !== id));
  }

  /** Returns the test whether a session of this person has neither expired nor been ended. */
  private async loadIsActive(owner: Owner): Promise<(session: ListedSession) => boolean> {
    const person = await this.loadPerson(owner);
    const now = this.installation.time.now();
    return (session) => now < idleUntil(session.usedAt) && !hasSessionEnded(person, session);
  }

  private loadPerson({ association, person }: Owner): Promise<PersonState> {
    return loadPerson(person, this.installation.models.of(association));
  }
}
