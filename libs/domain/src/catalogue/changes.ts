// Lists what a proposal changes, from the event that opened it and the declaration of its kind.
import type { TObject } from '@sinclair/typebox';
import { parseStreamId, type Instant, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { listChanges, type FieldChange, type Schemas, type Values } from '../framework/changes';
import { lookUp } from '../framework/proposals';
import { allCommands, allEvents, allProposals } from './catalogue';

/** Fields that only say that the proposal waits and how it was recorded. They are not listed as changes. */
const recordingFields = ['awaitsApproval', 'awaitsConfirmation', 'consent', 'evidence', 'proposedBy'];

/** Ids of parties are listed as changes, with their names, even if the proposal is about that party. */
const isShownByName = (id: string): boolean => /^(person|enterprise|supplier|cluster|network|consortium)_/.test(id);

interface Present {
  /** The state of the event's stream. */
  readonly state: unknown;
  readonly now: Instant;
  /** Old values that this state does not keep. */
  readonly formerValues?: Values;
}

/**
 * What the approval of the proposal that this event opened changes.
 * @param present what holds while the proposal waits. Without it, there are no old values.
 */
export function listProposalChanges(event: RecordedEvent, present?: Present): FieldChange[] {
  const { data } = event;
  const paperChanges = allProposals.changesOfPapers[data['command'] as string];
  const { leftOut = [], adds, effects, before } = { ...allProposals.changes[event.type], ...paperChanges };
  const fields = Object.entries(data).filter(([field]) => !leftOut.includes(field) && !recordingFields.includes(field));
  const readFromState = (values: typeof before): Values =>
    (present && values?.({ ...data, ...(paperChanges && (data['said'] as JsonObject)) }, present.state, present.now)) ??
    {};
  const after = { ...Object.fromEntries(fields), ...adds?.(data), ...readFromState(effects) };
  const hiddenIds = proposalIds(event);
  return listChanges({ ...readFromState(before), ...present?.formerValues }, after, fieldSchemas(event)).filter(
    ({ after: [first] }) => first?.type !== 'REFERENCE' || !hiddenIds.has(first.value),
  );
}

/** The ids that only say which proposal it is, and in which joint action. */
function proposalIds(event: RecordedEvent): ReadonlySet<unknown> {
  const { id, data } = lookUp(allProposals.opened, event)!;
  const ids = [id, parseStreamId(event.stream).id, ...Object.values(data)];
  return new Set(ids.filter((one) => typeof one === 'string' && !isShownByName(one)));
}

/** The fields of the event, of its inner objects, and of the command that it recorded from a paper. */
function fieldSchemas({ type, data }: RecordedEvent): Schemas {
  const { properties } = allEvents.find((one) => one.type === type)!.schema as TObject;
  const inner = Object.values(properties).map((schema) => schema.properties as Schemas | undefined);
  const recorded = allCommands.find((one) => one.type === data['command'])?.input.properties;
  return Object.assign({}, ...inner, recorded, properties) as Schemas;
}
