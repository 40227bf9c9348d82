// Commands that wait for a second person. Such a command is kept in the stream that it is meant for, and is decided
// only when it is approved. `needsSecondPerson` makes any command wait in this way.
import { Type } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  defineEvent,
  optional,
  personal,
  type EventOf,
  type JsonObject,
  type DomainEvent,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { idSchema, reasonSchema } from './schemas';

/** `said` is the command's input without its reason, which may name a person. */
export const changeFields = {
  changeId: idSchema,
  said: Type.Unsafe<JsonObject>(Type.Object({}, { additionalProperties: true })),
};

export const changeEvents = [
  defineEvent('ChangeProposed', 'Somebody proposed a change that takes effect once another person has approved it.', {
    ...changeFields,
    /** The name of the command, such as SetTariff. */
    command: Type.String({ pattern: '^[A-Z][A-Za-z]{1,79}$' }),
    /** The person or the enterprise that the reason is about. */
    subjectId: optional(idSchema),
    reason: optional(personal(reasonSchema, 'subjectId')),
  }),
  defineEvent('ChangeApproved', 'Another person approved a change. The next events carry it out.', changeFields),
  defineEvent('ChangeRejected', 'A proposed change was rejected or taken back. It never took effect.', changeFields),
];
export type ChangeEvent = EventOf<typeof changeEvents>;

type Proposed = RecordedEventOfType<ChangeEvent, 'ChangeProposed'>;

/** A change that waits, with the sender, the time and the id of its command. */
const toWaiting = ({ data: { command, said }, metadata: { actor, commandId }, recordedAt }: Proposed) => ({
  command,
  said,
  by: actor,
  at: recordedAt,
  id: commandId!,
});

export interface HasChanges {
  readonly changes?: Readonly<Record<string, ReturnType<typeof toWaiting>>>;
}

const withoutChange = (state: HasChanges, { data }: ChangeEvent) => ({
  ...state,
  changes: omit(state.changes!, [data.changeId]),
});

/** Part of every table of folds, since a change can wait in any stream. */
export const changeFolds = {
  ChangeProposed: (state: HasChanges, event: Proposed) => ({
    ...state,
    changes: { ...state.changes, [event.data.changeId]: toWaiting(event) },
  }),
  ChangeApproved: withoutChange,
  ChangeRejected: withoutChange,
};

/** Such an event changes nothing that people look at, except the list of proposals. */
export const isAboutChange = ({ type }: DomainEvent): boolean => type in changeFolds;
