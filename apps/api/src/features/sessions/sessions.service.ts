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

/** A session ends if it is not used for this long. */
export const idleUntil = (usedAt: Instant): Instant => daysAfter(usedAt, 180);

/** The most sessions of one person. A further one ends the one that was not used for the longest time. */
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
    return hasSessionEnded(await this.loadPerson(session), session);
  }

  /** Whether the person has this session, or had it until they ended it. */
  async isKnown({ id, ...owner }: SessionKey): Promise<boolean> {
    const { endedSessions = [] } = await this.loadPerson(owner);
    return endedSessions.includes(id) || (await this.of(owner)).some((one) => one.id === id);
  }

  /** Records that a session is in use now, and lists it if it is new. */
  async noteUse(session: Session, device: Device): Promise<ListedSession> {
    const { id, association, person, subject, since } = session;
    const isActive = await this.loadIsActive(session);
    const usedAt = this.installation.time.now();
    const markUsed = (listed: readonly ListedSession[]): ListedSession => ({
      ...(listed.find((one) => one.id === id) ?? { id, association, person, subject, since, ...device }),
      usedAt,
    });
    const others = (listed: readonly ListedSession[]) => listed.filter((one) => one.id !== id && isActive(one));
    const before = await this.files.change(session, (listed) => [markUsed(listed), ...others(listed)]);
    for (const oldest of others(before).slice(mostSessions - 1)) await this.end(oldest);
    return markUsed(before);
  }

  /**
   * Records the use of a refresh token. One step decides and writes, so requests to several servers can't overtake each
   * other. A token is valid until its successor is used. If it comes again after that, two parties have it, and
   * nobody knows which one is its owner.
   */
  async rotate(session: Session, rotation: number): Promise<'ROTATED' | 'COPIED' | 'ENDED'> {
    const usedAt = this.installation.time.now();
    const isThisSession = ({ id }: Session): boolean => id === session.id;
    const usedNewerToken = (one: ListedSession): boolean => (one.rotation ?? 0) > rotation;
    const before = await this.files.change(session, (listed) => [
      // The session moves to the front of the list. If its token was copied, it is dropped instead.
      ...listed
        .filter((one) => isThisSession(one) && !usedNewerToken(one))
        .map((one) => ({ ...one, rotation, usedAt })),
      ...listed.filter((one) => !isThisSession(one)),
    ]);
    const found = before.find(isThisSession);
    if (!found) return 'ENDED';
    if (!usedNewerToken(found)) return 'ROTATED';
    const { association, person: personId, id: sessionId } = session;
    await sendAsSystem(EndCopiedSession, { personId, sessionId }, this.installation.models.of(association));
    return 'COPIED';
  }

  /** Ends a session for the person who has it. */
  async end(session: SessionKey): Promise<void> {
    const { association, person: actor, id: sessionId } = session;
    const request = { association, actor, idempotencyKey: randomUUID(), data: { sessionId } };
    await this.installation.executor.execute({ type: EndSession.type, ...request });
    await this.unlist(session);
  }

  /** Removes a session that has ended. Its refresh token then stays invalid even if an older log is restored. */
  async unlist({ id, ...owner }: SessionKey): Promise<void> {
    await this.files.change(owner, (listed) => listed.filter((one) => one.id !== id));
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
