import { setTimeout as sleep } from 'node:timers/promises';
import { sumBy } from 'es-toolkit';
import { leafBody, orThrow, type StoredEvent } from '@jointly/kernel';
import { appendLimit } from '../append-size';
import { LogStopped, NotReadableYet } from '../errors';

// Several servers share one log, and during an update they run different versions. A newer server must not write events
// that an older one can't read. So the servers first agree on each new event type, by writing records to a shared list.

/**
 * One step in the agreement on event types, which are named with their versions: `DemandRegistered.v1`. A proposal
 * is decided by the record that follows it. A server that can't read one of the types writes a rejection, in
 * `rejectUnreadable`. If no server does so in time, a server that waits for the decision writes the agreement.
 */
export interface TypesRecord {
  readonly type: 'TypesProposed' | 'TypesAgreed' | 'TypesRejected';
  readonly names: readonly string[];
}

/** The place beside the log in which servers agree on event types. */
export interface TypesRecords {
  read(from: number): Promise<readonly TypesRecord[]>;
  /** Resolves to false if another server has written the record with this number. */
  append(next: number, record: TypesRecord): Promise<boolean>;
}

/** Earlier versions can't read a compressed append, so this name is agreed on like an event type. */
export const compression = 'compression';

/** Whether the events are too large for one uncompressed append. `leafBody` is the text of an event as it is stored. */
function needsCompression(events: readonly StoredEvent[]): boolean {
  const bytes = sumBy(events, (event) => Buffer.byteLength(leafBody(event)));
  return bytes > appendLimit;
}

/** The milliseconds between two looks at an open proposal. */
const pollEveryMs = 200;
/** The most milliseconds between two proposals of the same types. */
const longestPauseMs = 3_600_000;

/**
 * Lets events be written only if every running server can read them. An event type that is new on this log is proposed
 * first. A server that has ended rejects nothing, so it holds nobody up.
 */
export class AgreedTypes {
  private readonly records: TypesRecord[] = [];
  private readonly agreed = new Set<string>();
  /** This server makes one proposal at a time. The next one waits for this promise. */
  private turn: Promise<unknown> = Promise.resolve();
  /** After a rejection, nothing is proposed until this time. */
  private refusedUntil = 0;

  /**
   * @param sharedRecords the records that all servers share
   * @param patience the milliseconds in which running servers reject what they can't read
   */
  constructor(
    private readonly sharedRecords: TypesRecords,
    private readonly patience: number,
    private readonly listImpliedTypes: (event: StoredEvent) => readonly string[],
  ) {}

  /** Reads the shared records. The first server on a log finds none, and records its own types as agreed. */
  async begin(readableTypes: readonly string[]): Promise<void> {
    await this.readNewRecords();
    while (this.records.length === 0) {
      await this.sharedRecords.append(0, { type: 'TypesAgreed', names: readableTypes });
      await this.readNewRecords();
    }
  }

  /**
   * Gets the types of these events agreed. Returns undefined instead of a promise if they are agreed already.
   * @throws NotReadableYet
   */
  require(events: readonly StoredEvent[]): Promise<void> | undefined {
    const names = events.flatMap((event) => [`${event.type}.v${event.schemaVersion}`, ...this.listImpliedTypes(event)]);
    if (!this.agreed.has(compression) && needsCompression(events)) names.push(compression);
    return this.notYetAgreed(names).length === 0 ? undefined : this.propose(names);
  }

  /**
   * Proposes all these types, so that the first command that needs one does not wait. In a rolling update, older
   * servers end only after newer ones have started. So this repeats until the types are agreed or the log is closed.
   */
  async prepare(readableTypes: readonly string[]): Promise<void> {
    for (let pauseMs = this.patience; ; pauseMs = Math.min(pauseMs * 2, longestPauseMs)) {
      try {
        return await this.propose(readableTypes);
      } catch (fault) {
        if (fault instanceof LogStopped) return;
        // With `ref: false`, the pause does not keep the process alive.
        await sleep(pauseMs, undefined, { ref: false });
      }
    }
  }

  private async propose(requiredNames: readonly string[]): Promise<void> {
    const names = this.notYetAgreed(requiredNames);
    if (names.length === 0) return;
    const turn = this.turn.then(() => this.agreeOn(names));
    this.turn = turn.catch(() => undefined);
    await turn;
  }

  private async agreeOn(names: readonly string[]): Promise<void> {
    if (Date.now() < this.refusedUntil) throw new NotReadableYet(this.patience);
    for (;;) {
      await this.readNewRecords();
      const missingNames = this.notYetAgreed(names);
      if (missingNames.length === 0) return;
      const next = this.records.length;
      const isProposalOpen = orThrow(this.records.at(-1), 'the last record of event types').type === 'TypesProposed';
      if (isProposalOpen) {
        await this.waitForDecision(next - 1);
        continue;
      }
      const wasProposed = await this.sharedRecords.append(next, { type: 'TypesProposed', names: missingNames });
      if (!wasProposed) continue; // another server has written a record first
      const decision = await this.waitForDecision(next);
      if (decision !== 'TypesAgreed') {
        this.refusedUntil = Date.now() + this.patience;
        throw new NotReadableYet(this.patience);
      }
    }
  }

  /** Waits until the proposal with this record number is decided. If no server rejects it in time, it is agreed. */
  private async waitForDecision(proposal: number): Promise<TypesRecord['type']> {
    const deadline = Date.now() + this.patience;
    for (;;) {
      await this.readNewRecords();
      const decision = this.records[proposal + 1];
      if (decision) return decision.type;
      const { names } = orThrow(this.records[proposal], 'the proposal of event types');
      if (Date.now() > deadline) await this.sharedRecords.append(proposal + 1, { type: 'TypesAgreed', names });
      await sleep(pollEveryMs);
    }
  }

  private notYetAgreed(names: readonly string[]): string[] {
    return [...new Set(names)].filter((name) => !this.agreed.has(name));
  }

  /** Reads the records that are new, and notes the types that they agree on. */
  private async readNewRecords(): Promise<void> {
    for (;;) {
      const page = await this.sharedRecords.read(this.records.length);
      if (page.length === 0) return;
      this.records.push(...page);
      const agreements = page.filter(({ type }) => type === 'TypesAgreed');
      for (const name of agreements.flatMap(({ names }) => names)) this.agreed.add(name);
    }
  }
}
