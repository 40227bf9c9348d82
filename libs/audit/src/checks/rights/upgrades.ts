// Today's servers record the ids in each command's input, which `readSentInput` returns. Commands of earlier releases
// lack them, and are judged more mildly. So a forger must not be able to pass a command off as an old one.
import { days, getOrAdd, later, readSentInput, systemActor } from '@jointly/kernel';
import type { AssociationId, Instant, RecordedEvent } from '@jointly/kernel';

/** Servers are upgraded one after the other. For this long, the commands of an older one keep their former rights. */
const longestUpgrade = days(7);

export class Upgrades {
  /** When each association's log got its first command with recorded ids. */
  private readonly times = new Map<AssociationId, Instant>();
  /** Whether any log began with commands without ids. If none did, there was no older server that could run on. */
  private hasOlderCommands = false;
  /** When each association's log got its first command from a later version than 0.6. */
  private readonly timesAfter06 = new Map<AssociationId, Instant>();

  /**
   * Whether a server of release 0.6 or earlier may have decided the command that begins with this event. Later releases
   * note a `rulesVersion` in every event. After the first such note, an old server may run on for `longestUpgrade`.
   */
  mayBeOfVersion06({ association, recordedAt, metadata }: RecordedEvent): boolean {
    if (metadata.lookups?.['rulesVersion']) {
      getOrAdd(this.timesAfter06, association, () => recordedAt);
      return false;
    }
    return recordedAt <= later(this.timesAfter06.get(association) ?? recordedAt, longestUpgrade);
  }

  /** Notes the first event of a command, and returns whether it lacks recorded ids although the upgrade is over. */
  lacksSentInput({ association, recordedAt, metadata }: RecordedEvent): boolean {
    if (metadata.actor === systemActor) return false;
    if (readSentInput(metadata)) {
      getOrAdd(this.times, association, () => recordedAt);
      return false;
    }
    const upgradedAt = this.times.get(association);
    if (upgradedAt) return !this.hasOlderCommands || recordedAt > later(upgradedAt, longestUpgrade);
    this.hasOlderCommands = true;
    return false;
  }
}
