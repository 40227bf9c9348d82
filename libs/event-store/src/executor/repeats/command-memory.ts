import { days, ifSet, type CommandId, type RecordedEvent } from '@jointly/kernel';
import { PackedCommands, type DatedCommand, type RememberedCommand } from './packed-commands';

const keepAtLeast = 10_000;
const keepForMs = days(90);
/** When this many commands are unpacked, they are packed. */
const packAfter = 1_000;

const bytesPerUnpackedCommand = 300;

/**
 * Remembers the commands that have left events in a stream, so that a repeated command is recognised. It keeps those of
 * the last 90 days, and at least the last 10,000. New commands are kept in a map, and later packed into a buffer.
 */
export class CommandMemory {
  /** The commands since the last call of `pack`. */
  private readonly unpacked = new Map<CommandId, DatedCommand>();

  constructor(private packed = PackedCommands.none) {}

  /** About how many bytes the remembered commands take in memory. */
  get weight(): number {
    return this.unpacked.size * bytesPerUnpackedCommand + this.packed.records.length;
  }

  get(id: CommandId): RememberedCommand | undefined {
    return this.unpacked.get(id) ?? this.packed.get(id);
  }

  /** Notes the command of an event. Call this for every event of the stream, in order. */
  remember(event: RecordedEvent): void {
    const { commandId, commandFingerprint, refusal } = event.metadata;
    if (commandId === undefined || commandFingerprint === undefined) return;
    // The command is deleted and inserted again, so that the commands stay in the order of their last events.
    this.unpacked.delete(commandId);
    this.unpacked.set(commandId, {
      fingerprint: commandFingerprint,
      revision: event.revision,
      recordedAtMs: Date.parse(event.recordedAt),
      ...ifSet({ refusal }),
    });
    if (this.unpacked.size >= packAfter) this.pack();
  }

  /** Packs the new commands, forgets old ones, and returns all that remain in the form that a snapshot stores. */
  pack(): PackedCommands {
    this.packed = this.packed.append(this.unpacked).dropOld(keepAtLeast, keepForMs);
    this.unpacked.clear();
    return this.packed;
  }
}
