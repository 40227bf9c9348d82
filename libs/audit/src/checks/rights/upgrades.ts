// Today's servers record the ids in each command's input, which `readSentInput` returns. Commands of earlier releases
// lack them, and are judged more mildly. So a forger must not be able to pass a command off as an old one.
import { clamp } from 'es-toolkit';
import { rulesNote } from '@jointly/domain';
import { days, getOrAdd, later, readSentInput, systemActor } from '@jointly/kernel';
import type { AssociationId, Instant, RecordedEvent } from '@jointly/kernel';

/** Servers are upgraded one after the other. For this long, the commands of an older one keep their former rights. */
const longestUpgrade = days(7);

/** Releases up to 0.6 noted no version of their rules. */
const unnotedRules = 6;

export class Upgrades {
  /** When each association's log got its first command with recorded ids. */
  private readonly times = new Map<AssociationId, Instant>();
  /** Whether any log began with commands without ids. If none did, there was no older server that could run on. */
  private hasOlderCommands = false;
  /** When each association's log got its first command with each version of the rules. */
  private readonly timesOfRules = new Map<AssociationId, Map<number, Instant>>();

  /**
   * Finds the oldest version of the rules by which a server may have decided the command that begins with this event.
   * That is the version which the event notes, unless a later one has been in use for more than `longestUpgrade`.
   */
  findOldestRules({ association, recordedAt, metadata }: RecordedEvent): number {
    const note = metadata.lookups?.['rulesVersion'];
    const notedVersion = clamp(Math.floor(Number(note)) || unnotedRules, unnotedRules, rulesNote.rulesVersion);
    const times = getOrAdd(this.timesOfRules, association, () => new Map<number, Instant>());
    getOrAdd(times, notedVersion, () => recordedAt);
    const established = [...times].filter(([, since]) => recordedAt > later(since, longestUpgrade));
    return Math.max(notedVersion, ...established.map(([version]) => version));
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
