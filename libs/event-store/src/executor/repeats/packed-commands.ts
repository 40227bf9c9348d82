import { ifSet, orThrow, type CommandId, type Refusal } from '@jointly/kernel';

/** What a stream remembers of a command that left events, so that a repeat of the command gets the same answer. */
export interface RememberedCommand {
  /** A keyed hash of the command's input, as base64url. It shows whether a repeat has the same input. */
  readonly fingerprint: string;
  /** The revision of its last event. */
  readonly revision: number;
  readonly refusal?: Refusal;
}

export interface DatedCommand extends RememberedCommand {
  /** The time of its last event, in milliseconds since 1970. */
  readonly recordedAtMs: number;
}

// A command is a record of 60 bytes: id (16), fingerprint (32), revision (6) and time (6).
const idLength = 16;
const fingerprintLength = 32;
const numberLength = 6;
const fingerprintOffset = idLength;
const revisionOffset = fingerprintOffset + fingerprintLength;
const timeOffset = revisionOffset + numberLength;
const recordLength = timeOffset + numberLength;

const emptySlot = -1;

/**
 * The commands that a stream remembers, packed into one buffer in the order of their last events. A snapshot stores
 * this buffer as it is. Commands are read in place, so that loading ten thousand of them needs no parsing.
 */
export class PackedCommands {
  static readonly none = new PackedCommands(Buffer.alloc(0), {});
  /** Finds records by their id. Each slot holds the index of a record, or `emptySlot`. It is built at first use. */
  private hashTable: Int32Array | undefined;

  /** @param refusals the refusals of refused commands, by the revision of the command's last event */
  constructor(
    readonly records: Buffer,
    readonly refusals: Readonly<Record<number, Refusal>>,
  ) {}

  get size(): number {
    return this.records.length / recordLength;
  }

  get(id: CommandId): RememberedCommand | undefined {
    const index = this.findIndex(encodeId(id));
    if (index === undefined) return undefined;
    const start = index * recordLength;
    const fingerprint = this.records.toString('base64url', start + fingerprintOffset, start + revisionOffset);
    const revision = this.readRevision(index);
    const refusal = this.refusals[revision];
    return { fingerprint, revision, ...ifSet({ refusal }) };
  }

  /**
   * Returns a copy with these commands at its end.
   * @throws RangeError for an invalid fingerprint
   */
  append(commands: ReadonlyMap<CommandId, DatedCommand>): PackedCommands {
    const newRecords = Buffer.alloc(commands.size * recordLength);
    const refusals: Record<number, Refusal> = { ...this.refusals };
    let start = 0;
    for (const [id, { fingerprint, revision, recordedAtMs, refusal }] of commands) {
      encodeId(id).copy(newRecords, start);
      encodeFingerprint(fingerprint).copy(newRecords, start + fingerprintOffset);
      newRecords.writeUIntBE(revision, start + revisionOffset, numberLength);
      newRecords.writeUIntBE(recordedAtMs, start + timeOffset, numberLength);
      if (refusal) refusals[revision] = refusal;
      start += recordLength;
    }
    return new PackedCommands(Buffer.concat([this.records, newRecords]), refusals);
  }

  /**
   * Returns the commands without those that are older than `keepForMs` and not among the last `keepAtLeast`. The age is
   * measured from the last command.
   */
  dropOld(keepAtLeast: number, keepForMs: number): PackedCommands {
    if (this.size === 0) return this;
    const oldestTimeToKeep = this.readTime(this.size - 1) - keepForMs;
    const maxDropCount = this.size - keepAtLeast;
    let dropCount = 0;
    while (dropCount < maxDropCount && this.readTime(dropCount) < oldestTimeToKeep) dropCount++;
    if (dropCount === 0) return this;
    const firstKeptRevision = this.readRevision(dropCount);
    const keptRefusals = Object.entries(this.refusals).filter(([revision]) => Number(revision) >= firstKeptRevision);
    return new PackedCommands(this.records.subarray(dropCount * recordLength), Object.fromEntries(keptRefusals));
  }

  private readRevision(index: number): number {
    return this.records.readUIntBE(index * recordLength + revisionOffset, numberLength);
  }

  private readTime(index: number): number {
    return this.records.readUIntBE(index * recordLength + timeOffset, numberLength);
  }

  /**
   * Finds the record with an id. Ids are hashes already, so their first four bytes choose the slot. If that slot holds
   * another record, the following slots are tried until one is empty (open addressing).
   */
  private findIndex(id: Buffer): number | undefined {
    this.hashTable ??= this.buildHashTable();
    const slots = this.hashTable;
    for (let slot = id.readUInt32BE() % slots.length; ; slot = (slot + 1) % slots.length) {
      const index = orThrow(slots[slot], 'a slot of the hash table');
      if (index === emptySlot) return undefined;
      const start = index * recordLength;
      if (id.compare(this.records, start, start + id.length) === 0) return index;
    }
  }

  /** Inserts the last records first. So if an id occurs twice, a search finds its later record. */
  private buildHashTable(): Int32Array {
    // More than half of the slots stay empty, so that every search ends soon.
    const slots = new Int32Array(2 * this.size + 1).fill(emptySlot);
    for (let index = this.size - 1; index >= 0; index--) {
      let slot = this.records.readUInt32BE(index * recordLength) % slots.length;
      while (slots[slot] !== emptySlot) slot = (slot + 1) % slots.length;
      slots[slot] = index;
    }
    return slots;
  }
}

const encodeId = (id: CommandId): Buffer => Buffer.from(id.replaceAll('-', ''), 'hex');

function encodeFingerprint(fingerprint: string): Buffer {
  const bytes = Buffer.from(fingerprint, 'base64url');
  if (bytes.length !== fingerprintLength)
    throw new RangeError(`"${fingerprint.slice(0, 80)}" is not the fingerprint of a command.`);
  return bytes;
}
