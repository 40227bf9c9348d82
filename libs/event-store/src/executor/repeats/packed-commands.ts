import { ifSet, type CommandId, type Refusal } from '@jointly/kernel';

/** What a stream remembers of a command that left events. */
export interface RememberedCommand {
  readonly fingerprint: string;
  /** The revision of its last event. */
  readonly revision: number;
  readonly refusal?: Refusal;
}

/** `at` is the time of its last event in milliseconds. */
export type DatedCommand = RememberedCommand & { readonly at: number };

/** The bytes of id, fingerprint, revision and time. */
const width = 16 + 32 + 6 + 6;
const fingerprintAt = 16;
const revisionAt = 48;
const timeAt = 54;

/**
 * Commands in the form of a snapshot, in the order of their last events. Each takes 60 bytes and is read in place, so
 * that loading ten thousand of them takes no time.
 */
export class PackedCommands {
  static readonly none = new PackedCommands(Buffer.alloc(0), {});
  /** A hash table. Each slot has the index of a command plus 1, or 0 if it is empty. */
  private slots: Int32Array | undefined;

  /** @param refusals the refusals by the revision of their command */
  constructor(
    readonly records: Buffer,
    readonly refusals: Readonly<Record<number, Refusal>>,
  ) {}

  get size(): number {
    return this.records.length / width;
  }

  get(id: CommandId): RememberedCommand | undefined {
    const index = this.find(idBytes(id));
    if (index < 0) return undefined;
    const at = index * width;
    const revision = this.records.readUIntBE(at + revisionAt, 6);
    const fingerprint = this.records.toString('base64url', at + fingerprintAt, at + revisionAt);
    const refusal = this.refusals[revision];
    return { fingerprint, revision, ...ifSet({ refusal }) };
  }

  /** Adds later commands. @throws RangeError for an invalid fingerprint */
  withLater(later: ReadonlyMap<CommandId, DatedCommand>): PackedCommands {
    const records = Buffer.alloc(later.size * width);
    const refusals: Record<number, Refusal> = { ...this.refusals };
    let at = 0;
    for (const [id, { fingerprint, revision, at: time, refusal }] of later) {
      idBytes(id).copy(records, at);
      fingerprintBytes(fingerprint).copy(records, at + fingerprintAt);
      records.writeUIntBE(revision, at + revisionAt, 6);
      records.writeUIntBE(time, at + timeAt, 6);
      if (refusal) refusals[revision] = refusal;
      at += width;
    }
    return new PackedCommands(Buffer.concat([this.records, records]), refusals);
  }

  /**
   * Removes commands that are older than `keepFor` and not among the last `keepAtLeast`. The age is measured from the
   * last command.
   */
  recent(keepAtLeast: number, keepFor: number): PackedCommands {
    const limit = this.size > 0 ? this.timeOf(this.size - 1) - keepFor : 0;
    let removedCount = 0;
    while (this.size - removedCount > keepAtLeast && this.timeOf(removedCount) < limit) removedCount++;
    if (removedCount === 0) return this;
    const records = this.records.subarray(removedCount * width);
    const first = records.readUIntBE(revisionAt, 6);
    const keptRefusals = Object.entries(this.refusals).filter(([revision]) => Number(revision) >= first);
    return new PackedCommands(records, Object.fromEntries(keptRefusals));
  }

  private timeOf(index: number): number {
    return this.records.readUIntBE(index * width + timeAt, 6);
  }

  /**
   * The index of a command, or -1 if there is none. The table uses open addressing. The ids are hashes already, so
   * their first bytes are used.
   */
  private find(id: Buffer): number {
    const slots = (this.slots ??= this.index());
    for (let slot = id.readUInt32BE() % slots.length; ; slot = (slot + 1) % slots.length) {
      const index = slots[slot]! - 1;
      if (index < 0 || id.compare(this.records, index * width, index * width + id.length) === 0) return index;
    }
  }

  /** The last commands are inserted first. If an id occurs twice, its last event is found. */
  private index(): Int32Array {
    const slots = new Int32Array(2 * this.size + 1);
    for (let index = this.size - 1; index >= 0; index--) {
      let slot = this.records.readUInt32BE(index * width) % slots.length;
      while (slots[slot] !== 0) slot = (slot + 1) % slots.length;
      slots[slot] = index + 1;
    }
    return slots;
  }
}

const idBytes = (id: CommandId): Buffer => Buffer.from(id.replaceAll('-', ''), 'hex');

function fingerprintBytes(fingerprint: string): Buffer {
  const bytes = Buffer.from(fingerprint, 'base64url');
  if (bytes.length !== 32) throw new RangeError(`"${fingerprint.slice(0, 80)}" is not the fingerprint of a command.`);
  return bytes;
}
