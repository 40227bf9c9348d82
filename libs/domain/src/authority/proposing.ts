// Stores a command as a proposed change, whether it takes two people or favours its sender's firm.
import {
  accept,
  defineIdKind,
  type AnyCommandDefinition,
  type Command,
  type Decision,
  type DomainEvent,
  type JsonObject,
  type JsonValue,
} from '@jointly/kernel';
import { splitInput } from '../framework/personal-input';
import type { HasChanges } from '../framework/proposed-changes';
import { withSameInput } from '../framework/replacing';

interface Details {
  /** Finds the id whose key seals the personal texts. It is called only if the input has any. */
  readonly findSubject: () => JsonValue;
  /** Further fields of the event. */
  readonly fields: JsonObject;
}

/** Proposes the command, and rejects those of its sender's waiting changes that it replaces. */
export function proposeChange(
  { input, replacesWaiting = withSameInput }: AnyCommandDefinition,
  { id, actor, type: command, data }: Command,
  { changes = {} }: HasChanges,
  { findSubject, fields }: Details,
): Decision {
  const { said, personal } = splitInput(input, data, findSubject);
  const rejections = Object.entries(changes)
    .filter(([, change]) => change.by === actor && change.command === command)
    .filter(([changeId, change]) => replacesWaiting(change.said, said, changeId))
    .map(([changeId, change]) => ({ type: 'ChangeRejected', data: { changeId, said: change.said } }));
  return accept<DomainEvent>(...rejections, {
    type: 'ChangeProposed',
    data: { changeId: defineIdKind('change')(id), command, said, ...fields, ...personal },
  });
}
