// Lists what a proposal changes, from the event that opened it and the declaration of its kind.
import type { TObject } from '@sinclair/typebox';
import { isIdOf, orThrow, parseStreamId, type Instant, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { listChanges, type FieldChange, type Schemas, type Values } from '../framework/changes';
import { lookUp } from '../framework/proposals';
import { allCommands, allEvents, allProposals } from './catalogue';

/** Fields that only say that the proposal waits and how it was recorded. They are not listed as changes. */
const recordingFields = [
  'awaitsApproval',
  'awaitsConfirmation',
  'consent',
  'evidence',
  'movedDays',
  'proposedBy',
  'tradedAt',
];

/** Ids of parties are listed as changes, with their names, even if the proposal is about that party. */
const isShownByName = (id: string): boolean =>
  /^(person|enterprise|supplier|cluster|network)_/.test(id) || isIdOf(id, 'consortium');

/** The present situation of a proposal that still waits. The old values are read from it. */
interface Present {
  /** The state of the event's stream. */
  readonly state: unknown;
  readonly now: Instant;
  /** Old values that this state does not keep. */
  readonly formerValues?: Values;
}

/**
 * Lists the fields that an approval would change, each with its old and its new value.
 * @param event the event that opened the proposal
 * @param present what holds while the proposal waits. Without it, there are no old values.
 */
export function listProposalChanges(event: RecordedEvent, present?: Present): FieldChange[] {
  const { data } = event;
  // Some events record a whole command: `command` is its type, and `said` is its input.
  const changesOfCommand = allProposals.changesOfPapers[data['command'] as string];
  // The kind declares how the list differs from the event's fields: `leftOut` hides fields, `adds` gives more values
  // from the event, `effects` gives more values from the state, and `before` gives the old values.
  const { leftOut = [], adds, effects, before } = { ...allProposals.changes[event.type], ...changesOfCommand };

  function readFromState(read: typeof before): Values {
    if (!present || !read) return {};
    const commandInput = changesOfCommand && (data['said'] as JsonObject);
    return read({ ...data, ...commandInput }, present.state, present.now) ?? {};
  }

  const fields = Object.entries(data).filter(([field]) => !leftOut.includes(field) && !recordingFields.includes(field));
  const newValues = { ...Object.fromEntries(fields), ...adds?.(data), ...readFromState(effects) };
  const hiddenIds = collectHiddenIds(event);
  const oldValues = { ...readFromState(before), ...present?.formerValues };
  const isHidden = ({ after: [value] }: FieldChange) => value?.type === 'REFERENCE' && hiddenIds.has(value.value);
  return listChanges(oldValues, newValues, collectFieldSchemas(event)).filter((change) => !isHidden(change));
}

/** Collects the ids that are not listed as changes, because they only identify the proposal and its joint action. */
function collectHiddenIds(event: RecordedEvent): ReadonlySet<unknown> {
  const proposal = orThrow(lookUp(allProposals.opened, event), 'the proposal that the event opened');
  const values = [proposal.id, parseStreamId(event.stream).id, ...Object.values(proposal.data)];
  return new Set(values.filter((value) => typeof value === 'string' && !isShownByName(value)));
}

/** The schemas of the fields of the event, of its inner objects, and of the command that it recorded. */
function collectFieldSchemas({ type, data }: RecordedEvent): Schemas {
  const eventDefinition = allEvents.find((definition) => definition.type === type);
  const eventFields = (orThrow(eventDefinition, 'the definition of the event').schema as TObject).properties;
  const innerFields = Object.values(eventFields).map((schema) => schema.properties as Schemas | undefined);
  const commandFields = allCommands.find((definition) => definition.type === data['command'])?.input.properties;
  return Object.assign({}, ...innerFields, commandFields, eventFields) as Schemas;
}
