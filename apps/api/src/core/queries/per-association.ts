import { mapAsync, Mutex } from 'es-toolkit';
import type { Position } from '@jointly/event-store';
import type { Installation } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { skipIfStopped } from '../http/fault';

/**
 * Keeps a value for each association in memory, and reads it again only after that association has got new events. So
 * work on all associations costs little for those in which nothing happens. It follows what other servers write too.
 */
export class PerAssociation<Value> {
  private readonly values = new Map<AssociationId, Value>();
  /** An association stays here until its value was read, so a failed read is repeated. */
  private readonly outdated = new Set<AssociationId>();
  /** The position up to which the log was searched for new events. Undefined before the first call. */
  private position: Position | undefined;
  private readonly lock = new Mutex();

  /** @param read returns undefined to leave an association out */
  constructor(
    private readonly installation: Pick<Installation, 'models'>,
    private readonly read: (association: AssociationId, head: Position) => Promise<Value | undefined>,
  ) {}

  /**
   * Returns the values of all associations, after reading those again that have new events.
   * @param head the end of the log. The caller waits until the read models that `read` needs have reached it.
   */
  async at(head: Position): Promise<Map<AssociationId, Value>> {
    await this.lock.acquire();
    try {
      if (head !== this.position) await this.findOutdated(head);
      await mapAsync([...this.outdated], (association) => this.renew(association, head).catch(skipIfStopped));
      return new Map(this.values);
    } finally {
      this.lock.release();
    }
  }

  /** Has an association's value read again at the next call of `at`, although it has no new event. */
  markOutdated(association: AssociationId): void {
    this.outdated.add(association);
  }

  /**
   * Marks the associations with new events. At the first call, or if the log can't say which they are, it marks all.
   */
  private async findOutdated(head: Position): Promise<void> {
    const { log, status, acrossAssociations } = this.installation.models;
    const changed = this.position === undefined ? undefined : log.changedAssociations(this.position, head);
    // The directory may lag behind the log. The next call then finds the associations that it does not list yet.
    const listedUpTo = changed ? head : status.position(directory.name);
    for (const association of changed ?? (await acrossAssociations.associationIds())) this.outdated.add(association);
    this.position = listedUpTo < head ? listedUpTo : head;
  }

  private async renew(association: AssociationId, head: Position): Promise<void> {
    const value = await this.read(association, head);
    this.outdated.delete(association);
    if (value === undefined) this.values.delete(association);
    else this.values.set(association, value);
  }
}
