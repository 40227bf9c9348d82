// Checks that people had the right to do what the log says they did. It collects the events of each command, rebuilds
// the command from them, and runs its rules on the state of the log at that time.
import {
  getOrAdd,
  readSentInput,
  systemActor,
  type AssociationId,
  type RecordedEvent,
  type StoredEvent,
} from '@jointly/kernel';
import type { ParsedEntry } from '../../entry';
import type { History } from '../../history';
import { fault, harmless, type Finding, type Remark } from '../check';
import { withFormerInterests } from '../former-interests';
import { wasAllowedFormerly } from '../former-rules';
import { BatchProposals } from './batch-proposals';
import { areDue } from './deadlines';
import { rebuildInput } from './input';
import { commandsByType, type EventGroup, type LoggedCommand } from './logged-command';
import { findContradiction, findUnequalField } from './origin';
import { RecentStates } from './recent-states';
import { findRefusalsOfSender } from './refusals';
import { Replay, type LoadStream } from './replay';
import { Upgrades } from './upgrades';

/**
 * Whether the event belongs to the group's command or deadline. The events of a deadline have no command id. They are
 * named "closes", "closes#1" and so on.
 */
function continues({ events }: EventGroup, { stream, metadata }: StoredEvent): boolean {
  const [first] = events;
  if (stream !== first.stream || metadata.commandId !== first.metadata.commandId) return false;
  return metadata.commandId !== undefined || metadata.deadline === `${first.metadata.deadline}#${events.length}`;
}

export class Rights {
  /** The latest command or deadline of each association. It is judged once all its events are read. */
  private readonly openGroups = new Map<AssociationId, EventGroup>();
  private readonly unchecked = new Map<AssociationId, { sequence: number; count: number; types: Set<string> }>();
  /** One note for each association that has commands without their input's ids after its upgrade. */
  private readonly olderServerNotes = new Map<AssociationId, Finding & Remark>();
  private readonly batchProposals = new BatchProposals();
  private readonly upgrades = new Upgrades();
  private readonly recentStates: RecentStates;

  constructor(private readonly history: History) {
    this.recentStates = new RecentStates(history);
  }

  /** Judges the previous command, unless the entry belongs to it. The history must not have the entry yet. */
  judgeBefore({ place, event }: ParsedEntry): (Finding & Remark)[] {
    const group = this.openGroups.get(place.association);
    return !group || (event && continues(group, event)) ? [] : this.close(group);
  }

  /** Takes an event that is about to be added to the history. */
  take(sequence: number, event: RecordedEvent): void {
    const { state } = this.history.at(event.stream);
    const group = this.openGroups.get(event.association);
    const proposedInput = this.batchProposals.take(event);
    if (group) group.events.push(event);
    else this.openGroups.set(event.association, { sequence, events: [event], state, proposedInput });
    this.recentStates.keepBefore(event);
  }

  noteUnchecked(sequence: number, { association, type }: RecordedEvent): void {
    const tally = getOrAdd(this.unchecked, association, () => ({ sequence, count: 0, types: new Set<string>() }));
    tally.count++;
    tally.types.add(type);
  }

  /** Judges the last commands, and adds one note for each association in which rules were skipped. */
  finish(): (Finding & Remark)[] {
    const findings = [...this.openGroups.values()].flatMap((group) => this.close(group));
    const notes = [...this.unchecked].map(([association, { sequence, count, types }]) => {
      const events = count === 1 ? 'this event' : `this event and ${count - 1} more`;
      const examples = [...types].slice(0, 5).join(', ');
      const says = `some rights were not checked for ${events} (such as ${examples}), because the rules need data that is hidden or was not recorded`;
      return { association, sequence, ...harmless(says) };
    });
    return [...findings, ...notes, ...this.olderServerNotes.values()];
  }

  /** Judges a command or a deadline by the present history. */
  judge(group: EventGroup): Remark[] {
    const [event] = group.events;
    const { actor, command, commandId } = event.metadata;
    const uncheckable = (why: string) => [fault(`nobody can check whether ${actor} was allowed to do this: ${why}`)];
    const unequalField = findUnequalField(group);
    if (unequalField) return [fault(`the events that were recorded with it differ in their ${unequalField}`)];
    if (!commandId && actor === systemActor)
      return areDue(group) ? [] : uncheckable('it names no command, and no deadline that was due');
    if (!commandId || !command) return uncheckable('it names no command');
    const definition = commandsByType.get(command);
    if (!definition) return uncheckable(`this build does not know the command ${command}`);
    // Today's servers record the ids in a command's input. A command without them has the wider rights of earlier
    // releases, but only until a week after the log's first command with them.
    const lacksIdsAfterUpgrade = this.upgrades.lacksSentInput(event);
    if (lacksIdsAfterUpgrade) this.noteOlderServer(group);
    const hasFormerRights = !lacksIdsAfterUpgrade && !readSentInput(event.metadata);
    try {
      return this.judgeCommand({ definition, hasFormerRights, ...group });
    } catch (error) {
      return uncheckable((error as Error).message);
    }
  }

  private noteOlderServer({ sequence, events: [{ association }] }: EventGroup): void {
    const says =
      'from here on, some commands lack their ids, and were judged by today’s rules. Ask the operator whether a server of an earlier release was still running';
    getOrAdd(this.olderServerNotes, association, () => ({ association, sequence, ...harmless(says) }));
  }

  private close(group: EventGroup): (Finding & Remark)[] {
    const [{ association, stream }] = group.events;
    this.openGroups.delete(association);
    return this.judge(group).map((remark) => ({ association, stream, sequence: group.sequence, ...remark }));
  }

  private judgeCommand(command: LoggedCommand): Remark[] {
    const [event] = command.events;
    const { actor } = event.metadata;
    const formerRules = this.upgrades.findOldestRules(event);
    const input = rebuildInput(command);
    const replay = new Replay(command, input, this.recentStates.loadWith([]));
    const contradiction = findContradiction(command, input, replay);
    if (contradiction) return [fault(contradiction)];

    const { refusals, isComplete } = findRefusalsOfSender(command, replay);
    if (!isComplete) this.noteUnchecked(command.sequence, event);
    if (!refusals[0]) return [];
    // Today's rules refuse the command. That is no fault if the rules of its own release allowed it.
    // A rule that was narrowed after 0.6 reads `formerRules` itself. `wasAllowedFormerly` knows the older changes.
    const formerly = findRefusalsOfSender(command, replay, { ...replay.command, formerRules });
    const refusal = formerly.refusals.find((candidate) => !wasAllowedFormerly(command, candidate, this.history));
    if (!refusal || this.stoodInFormerly(command))
      return [harmless(`${actor} did what only earlier releases allowed: ${refusals[0].message}`)];
    return [this.explainByRace(command) ?? fault(`${actor} was not allowed to do this: ${refusal.message}`)];
  }

  /**
   * Whether the actor could stand in for an officer under an earlier release. An unconfirmed appointment as a delegate
   * then already gave an officer a conflict of interest.
   */
  private stoodInFormerly(command: LoggedCommand): boolean {
    if (!command.hasFormerRights) return false;
    const state = withFormerInterests(command.events[0].stream, command.state);
    return isAllowedOn({ ...command, state }, (stream) => {
      const known = this.history.at(stream);
      return { ...known, state: withFormerInterests(stream, known.state) };
    });
  }

  /** Returns a note if the actor had the right, and lost it while the command was being decided. */
  private explainByRace(command: LoggedCommand): Remark | undefined {
    const [event] = command.events;
    const outdatedReads = this.recentStates.listOutdatedReads(event);
    if (!outdatedReads[0] || !isAllowedOn(command, this.recentStates.loadWith(outdatedReads))) return undefined;
    const { stream, revision } = outdatedReads[0];
    return harmless(
      `${event.metadata.actor} relied on event ${revision} of ${stream}, and a later one ended this right at the same time`,
    );
  }
}

/** Whether the actor passes all rules if the other streams have these states. */
function isAllowedOn(command: LoggedCommand, loadStream: LoadStream): boolean {
  const { refusals, isComplete } = findRefusalsOfSender(
    command,
    new Replay(command, rebuildInput(command), loadStream),
  );
  return isComplete && refusals.length === 0;
}
