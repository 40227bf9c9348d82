// Approves the proposals of a story, and finds what each of them listed and what its approval recorded.
import { parseStreamId, type JsonObject, type RecordedEvent, type StreamId } from '@jointly/kernel';
import { allAggregates, allCommands, allProposals } from '../catalogue/catalogue';
import { listProposalChanges } from '../catalogue/changes';
import type { FieldChange } from '../framework/changes';
import { lookUp, type Proposal } from '../framework/proposals';
import { confirmedPaperCommandId } from '../parties/proposals';
import { officers } from './cast';
import { identityOf } from './parties';
import type { World } from './world';

export interface Approval {
  /** The event that opened the proposal. */
  readonly opening: RecordedEvent;
  /** The changes that the proposal listed just before its approval. */
  readonly changes: readonly FieldChange[];
  /** The state of its stream at that time. */
  readonly state: unknown;
  /** The events of the command that approved it. */
  readonly effects: readonly RecordedEvent[];
}

/** Lets the officers approve every proposal that they can, and then lists all approved proposals. */
export function approvalsIn(world: World): Approval[] {
  const openings = world.log.filter((event) => lookUp(allProposals.opened, event));
  for (const opening of openings) if (!findApprovalEvent(opening, world)) approve(opening, world);
  return openings.flatMap((opening) => {
    const approval = findApprovalEvent(opening, world);
    if (!approval) return [];
    const effects = world.log.filter(({ metadata }) => metadata.commandId === approval.metadata.commandId);
    const present = {
      state: stateAfter(world.log.slice(0, world.log.indexOf(effects[0]!)), opening.stream),
      now: approval.recordedAt,
    };
    return [{ opening, changes: listProposalChanges(opening, present), state: present.state, effects }];
  });
}

function findApprovalEvent(opening: RecordedEvent, { log }: World): RecordedEvent | undefined {
  const { id } = lookUp(allProposals.opened, opening)!;
  const approves = (event: RecordedEvent) => [lookUp(allProposals.approved, event), confirmedPaperCommandId(event)];
  return log.slice(log.indexOf(opening)).find((event) => approves(event).flat().includes(id));
}

function approve(opening: RecordedEvent, world: World): void {
  const proposal = lookUp(allProposals.opened, opening)!;
  const { definition, input } = decidingCommand(proposal.approve, proposal);
  for (const [person] of officers) {
    const { refusal } = world.ask(definition, input, person);
    if (!refusal) return;
  }
}

/** Returns the command of this type, and the input with which it decides on the proposal. */
export function decidingCommand(type: string, { data, personId }: Proposal) {
  const definition = allCommands.find((command) => command.type === type)!;
  const reason = type.startsWith('Approve') ? {} : { reason: 'The paper says something else.' };
  const availableFields: JsonObject = { ...data, ...reason, identity: identityOf(personId ?? officers[0]![0]) };
  const input = Object.fromEntries(
    Object.entries(availableFields).filter(([field]) => field in definition.input.properties),
  );
  return { definition, input };
}

export function stateAfter(log: readonly RecordedEvent[], stream: StreamId): unknown {
  const { initial, evolve } = allAggregates.find(({ category }) => category === parseStreamId(stream).category)!;
  return log.filter((event) => event.stream === stream).reduce((state, event) => evolve(state, event), initial);
}
