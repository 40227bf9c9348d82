// Approves the proposals of a story, and finds what each of them listed and what its approval recorded.
import { parseStreamId, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { allAggregates, allCommands, allProposals } from '../catalogue/catalogue';
import { changesOf } from '../catalogue/changes';
import type { FieldChange } from '../framework/changes';
import { lookUp } from '../framework/proposals';
import { confirmedPaperCommandId } from '../parties/proposals';
import { officers } from './cast';
import { identityOf } from './parties';
import type { World } from './world';

export interface Approval {
  /** The event that opened the proposal. */
  readonly opening: RecordedEvent;
  /** The list just before the approval. */
  readonly changes: readonly FieldChange[];
  /** The events of the command that approved it. */
  readonly effects: readonly RecordedEvent[];
}

/** All approved proposals, after the officers have approved what they can. */
export function approvalsIn(world: World): Approval[] {
  const openings = world.log.filter((event) => lookUp(allProposals.opened, event));
  for (const opening of openings) if (!approvalOf(opening, world)) approve(opening, world);
  return openings.flatMap((opening) => {
    const approval = approvalOf(opening, world);
    if (!approval) return [];
    const effects = world.log.filter(({ metadata }) => metadata.commandId === approval.metadata.commandId);
    const present = { state: stateBefore(effects[0]!, opening, world), now: approval.recordedAt };
    return [{ opening, changes: changesOf(opening, present), effects }];
  });
}

function approvalOf(opening: RecordedEvent, { log }: World): RecordedEvent | undefined {
  const { id } = lookUp(allProposals.opened, opening)!;
  const approves = (event: RecordedEvent) => [lookUp(allProposals.approved, event), confirmedPaperCommandId(event)];
  return log.slice(log.indexOf(opening)).find((event) => approves(event).flat().includes(id));
}

function approve(opening: RecordedEvent, world: World): void {
  const { approve: type, data, personId } = lookUp(allProposals.opened, opening)!;
  const definition = allCommands.find((one) => one.type === type)!;
  const given: JsonObject = { ...data, identity: identityOf(personId ?? officers[0]![0]) };
  const input = Object.fromEntries(Object.entries(given).filter(([field]) => field in definition.input.properties));
  officers.some(([person]) => !world.ask(definition, input, person).refusal);
}

function stateBefore(event: RecordedEvent, { stream }: RecordedEvent, { log }: World): unknown {
  const { initial, evolve } = allAggregates.find(({ category }) => category === parseStreamId(stream).category)!;
  return log
    .slice(0, log.indexOf(event))
    .filter((earlier) => earlier.stream === stream)
    .reduce((state, earlier) => evolve(state, earlier), initial);
}
