// The system needs no role and no second person, so a forger could name it as the actor of a posting. But the system
// changes an account only because of an earlier event. This checks that there is such an event, and that it is used once.
import { allAggregates, allProcesses } from '@jointly/domain';
import {
  indexBy,
  systemActor,
  type AssociationId,
  type Command,
  type RecordedEvent,
  type StreamId,
} from '@jointly/kernel';
import { fault, type Remark } from './check';

/** The commands that need a cause if the system sends them: those on accounts, and the start of a fair's funding. */
const causedCommands = indexBy(
  allAggregates.flatMap(({ category, commands }) =>
    commands.filter(({ type }) => category === 'account' || type === 'FundFair'),
  ),
  'type',
);

export class Causes {
  /** How many commands may still follow, by their cause, type and account. */
  private readonly awaited = new Map<string, number>();
  private readonly lastCommandIds = new Map<StreamId, string>();
  private readonly incompleteLogs = new Set<AssociationId>();

  /** After a hidden event, any command may have its cause there. */
  noteGap(association: AssociationId): void {
    this.incompleteLogs.add(association);
  }

  check(event: RecordedEvent): Remark[] {
    const { association, stream, metadata } = event;
    const { actor, command, commandId, causationId } = metadata;
    if (this.incompleteLogs.has(association)) return [];
    this.awaitConsequences(event);
    if (actor !== systemActor || !commandId || !(stream.startsWith('account-') || command === 'FundFair')) return [];
    // One command can record several events. Only the first uses up the cause.
    if (this.lastCommandIds.get(stream) === commandId) return [];
    this.lastCommandIds.set(stream, commandId);
    const key = `${causationId} ${command} ${stream}`;
    const count = this.awaited.get(key) ?? 0;
    if (count > 1) this.awaited.set(key, count - 1);
    else this.awaited.delete(key);
    return count > 0 ? [] : [fault(`no earlier event made the system send ${command}`)];
  }

  private awaitConsequences(event: RecordedEvent): void {
    const consequences = [];
    for (const { react } of allProcesses) for (const consequence of react(event)) consequences.push(consequence);
    for (const consequence of consequences) {
      const stream = causedCommands.get(consequence.type)?.stream(consequence as Command);
      const key = `${event.eventId} ${consequence.type} ${stream}`;
      if (stream) this.awaited.set(key, (this.awaited.get(key) ?? 0) + 1);
    }
  }
}
