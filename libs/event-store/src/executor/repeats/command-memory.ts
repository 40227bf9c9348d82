import { days, ifSet, type CommandId, type RecordedEvent } from '@jointly/kernel';
import { PackedCommands, type DatedCommand, type RememberedCommand } from './packed-commands';

const keepAtLeast = 10_000;
const keepFor = days(90);
/** The number of new commands after which they are packed. */
const packAfter = 1_000;
/** What a command takes until it is packed. */
const bytesEach = 300;

/**
 * The ids of a stream's commands: those of the last 90 days, and at least the last 10,000. A repeated command is
 * recognised by them.
 */
export class CommandMemory {
  /** The commands since the last call of `pack`. */
  private readonly remembered = new Map<CommandId, DatedCommand>();

  constructor(private packed = PackedCommands.none) {}

  /** About how many bytes it takes in memory. */
  get weight(): number {
    return this.remembered.size * bytesEach + this.packed.records.length;
  }

  get(id: CommandId): RememberedCommand | undefined {
    return this.remembered.get(id) ?? this.packed.get(id);
  }

  /** Called for every event of the stream, in order. */
  remember(event: RecordedEvent): void {
    const { commandId, commandFingerprint, refusal } = event.metadata;
    if (commandId === undefined || commandFingerprint === undefined) return;
    // Deleted and inserted again, so that the commands are in the order of their last events.
    this.remembered.delete(commandId);
    this.remembered.set(commandId, {
      fingerprint: commandFingerprint,
      revision: event.revision,
      at: Date.parse(event.recordedAt),
      ...ifSet({ refusal }),
    });
    if (this.remembered.size >= packAfter) this.pack();
  }

  /** All commands in the form of a snapshot. The memory keeps this form too, since it is smaller. */
  pack(): PackedCommands {
    this.packed = this.packed.withLater(this.remembered).recent(keepAtLeast, keepFor);
    this.remembered.clear();
    return this.packed;
  }
}
