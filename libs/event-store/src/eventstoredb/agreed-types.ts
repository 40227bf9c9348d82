import { setTimeout as sleep } from 'node:timers/promises';
import { sumBy } from 'es-toolkit';
import { leafBody, type StoredEvent } from '@jointly/kernel';
import { appendLimit } from '../append-size';
import { LogStopped, NotReadableYet } from '../errors';

/**
 * Names of event types with their versions. The record after a proposal decides it. A server that can't read one of the
 * types rejects the proposal, in `rejectUnreadable`. If none does so for some time, the proposal is agreed.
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

/** Earlier versions can't read a compressed append, so servers agree on this name as on a type. */
export const compression = 'compression';

/** The milliseconds between two looks at an open proposal. */
const pause = 200;
/** The most milliseconds between two proposals of the same types. */
const longestRest = 3_600_000;

/**
 * Lets events be written only if every running server can read them. An event type that is new on this log is proposed
 * first. A server that has ended rejects nothing, so it holds nobody up.
 */
export class AgreedTypes {
  private readonly records: TypesRecord[] = [];
  private readonly agreed = new Set<string>();
  private turn: Promise<unknown> = Promise.resolve();
  private refusedUntil = 0;

  /**
   * @param there the records that all servers share
   * @param patience the milliseconds in which running servers reject what they can't read
   */
  constructor(
    private readonly there: TypesRecords,
    private readonly patience: number,
  ) {}

  /** The types of the first server on a log need no agreement. */
  async begin(readable: readonly string[]): Promise<void> {
    for (await this.read(); this.records.length === 0; await this.read())
      await this.there.append(0, { type: 'TypesAgreed', names: readable });
  }

  /** Undefined if the types of these events are agreed already. @throws NotReadableYet */
  require(events: readonly StoredEvent[]): Promise<void> | undefined {
    const names = events.map(({ type, schemaVersion }) => `${type}.v${schemaVersion}`);
    if (!this.agreed.has(compression) && sumBy(events, (event) => Buffer.byteLength(leafBody(event))) > appendLimit)
      names.push(compression);
    return this.missing(names).length === 0 ? undefined : this.propose(names);
  }

  /**
   * Proposes all these types, so that the first command that needs one does not wait. In a rolling update, older
   * servers end only after newer ones have started. So this repeats until the types are agreed or the log is closed.
   */
  async prepare(readable: readonly string[]): Promise<void> {
    for (let rest = this.patience; ; rest = Math.min(rest * 2, longestRest)) {
      try {
        return await this.propose(readable);
      } catch (fault) {
        if (fault instanceof LogStopped) return;
        await sleep(rest, undefined, { ref: false });
      }
    }
  }

  private async propose(all: readonly string[]): Promise<void> {
    const names = this.missing(all);
    if (names.length === 0) return;
    const turn = this.turn.then(() => this.agreeOn(names));
    this.turn = turn.catch(() => undefined);
    await turn;
  }

  private async agreeOn(names: readonly string[]): Promise<void> {
    if (Date.now() < this.refusedUntil) throw new NotReadableYet(this.patience);
    for (;;) {
      await this.read();
      const missing = this.missing(names);
      if (missing.length === 0) return;
      const next = this.records.length;
      const isOpen = this.records[next - 1]!.type === 'TypesProposed';
      if (isOpen) await this.waitForDecision(next - 1);
      else if (await this.there.append(next, { type: 'TypesProposed', names: missing })) {
        if ((await this.waitForDecision(next)) === 'TypesAgreed') continue;
        this.refusedUntil = Date.now() + this.patience;
        throw new NotReadableYet(this.patience);
      }
    }
  }

  /** Waits until a proposal is decided. If no server rejects it in time, it is agreed. */
  private async waitForDecision(proposal: number): Promise<TypesRecord['type']> {
    for (const until = Date.now() + this.patience; ; await sleep(pause)) {
      await this.read();
      const decision = this.records[proposal + 1];
      if (decision) return decision.type;
      const { names } = this.records[proposal]!;
      if (Date.now() > until) await this.there.append(proposal + 1, { type: 'TypesAgreed', names });
    }
  }

  private missing(names: readonly string[]): string[] {
    return [...new Set(names)].filter((name) => !this.agreed.has(name));
  }

  private async read(): Promise<void> {
    for (let page: readonly TypesRecord[]; (page = await this.there.read(this.records.length)).length > 0;) {
      this.records.push(...page);
      for (const { type, names } of page) if (type === 'TypesAgreed') for (const name of names) this.agreed.add(name);
    }
  }
}
