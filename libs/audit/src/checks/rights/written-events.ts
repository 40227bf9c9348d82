// Checks that a command can write its events. scripts/command-events.mjs generates the table from the domain's source.
// It leaves out the commands that decide on a stored command, since their events follow from that command's.
import { difference } from 'es-toolkit';
import type { UnconfirmedCommands } from '@jointly/domain';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';
import table from './command-events.json';
import { findChange, type LoggedCommand } from './logged-command';

const eventsByCommand = new Map<string | undefined, readonly string[]>(Object.entries(table));
export const listEventsOf = (command: string | undefined) => eventsByCommand.get(command) ?? [];

const approvals = ['ChangeApproved', 'RecordPartlyApproved'];

function listPossibleEvents({ definition, events, state }: LoggedCommand, input: JsonObject): readonly string[] {
  const { type, isStep, findProposer } = definition;
  const ownEvents = listEventsOf(type);
  if (!isStep) return difference(ownEvents, approvals);
  const isRejection = findProposer !== undefined;
  if ('wordId' in definition.input.properties) {
    const paper = (state as { words?: UnconfirmedCommands }).words?.get(input['wordId'] as string);
    return ['WordTurnedDown', ...ownEvents, ...(isRejection ? [] : listEventsOf(paper?.command))];
  }
  if (!('said' in definition.input.properties)) return ownEvents;
  if (isRejection) return ['ChangeRejected'];
  const isApproved = events.some((event) => event.type === 'ChangeApproved');
  return isApproved ? [...approvals, ...ownEvents, ...listEventsOf(findChange(state, input)?.command)] : approvals;
}

/** A command that opens a joint action can also propose its first step. Both need the same role. */
const firstSteps: Readonly<Record<string, string>> = { RegisterAsset: 'CommissionAsset' };

/** Any command may have to wait. It then stores itself, and may replace an earlier proposal of its sender. */
function isOwnProposal({ type, data, metadata }: RecordedEvent, state: unknown): boolean {
  if (type === 'ChangeProposed') return data['command'] === (firstSteps[metadata.command ?? ''] ?? metadata.command);
  return type === 'ChangeRejected' && findChange(state, data)?.by === metadata.actor;
}

/** Finds an event that the command can't have written. */
export function findForeignEvent(command: LoggedCommand, input: JsonObject): RecordedEvent | undefined {
  const possibleTypes = listPossibleEvents(command, input);
  const isPossible = ({ type, data }: RecordedEvent) =>
    possibleTypes.includes(type) &&
    type !== 'ChangeProposed' &&
    (!approvals.includes(type) || data['changeId'] === input['changeId']);
  return command.events.find((event) => !isPossible(event) && !isOwnProposal(event, command.state));
}
