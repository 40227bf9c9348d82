// Makes a command wait for a second person. The command is stored as a `ChangeProposed` event, and gets two further
// commands, its "steps": `Approve…` decides the stored command, and `Reject…` drops it.
// Personal fields of the input, such as a reason, are stored sealed: encrypted with the key of the person or firm that
// they are about (the "subject"). Decisions can't decrypt, so the approving command carries these fields in plain text.
import { isEqual, omit, pick, pickBy } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  ifSet,
  defineIdKind,
  optional,
  orThrow,
  recordAs,
  type AnyCommandDefinition,
  type Command,
  type CommandDefinition,
  type Decision,
  type DomainEvent,
  type EnterpriseId,
  type JsonObject,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { commandsIn } from '../framework/commands-in';
import { withAssociation, withEnterprise } from '../framework/lookups';
import { changeFields, findSubjectOfText, requireWaitingChange, type HasChanges } from '../framework/proposed-changes';
import { noSuch, refusal } from '../framework/refusals';
import { reasonSchema } from '../framework/schemas';
import { everMandated } from '../party-states/enterprise/state';
import type { AssociationLookups, MemberLookups } from './parties';
import { requiresBookkeeperRole } from './roles';

/** The input of the approving and of the rejecting command. */
type StepInput = {
  readonly changeId: string;
  /** The input of the proposed command, without its personal fields. */
  readonly said: JsonObject;
  readonly reason?: string;
  /** The other personal fields of the proposed command, decrypted. */
  readonly opened?: JsonObject;
};
type Lookups = AssociationLookups & Partial<MemberLookups>;

/**
 * Wraps a command, so that it is only proposed whenever `isNeeded` returns a truthy value.
 * @param mayDecide the rule that the second person must pass. Nobody decides about themselves or their own enterprise.
 */
export const needsSecondPerson = <Data, State, Known extends Record<string, StreamState>, E extends DomainEvent>(
  definition: CommandDefinition<Data, State, Known, E>,
  isNeeded: (state: State, command: Command<Data>, known: Known) => unknown = () => true,
  mayDecide: Policy<Data, State, Known & AssociationLookups> = requiresBookkeeperRole,
): CommandDefinition<Data, State, Known> => ({
  ...definition,
  steps: defineSteps(definition, mayDecide),
  decide: (command, state, known) =>
    isNeeded(state, command, known)
      ? propose(command as Command, state as HasChanges, () => definition.decide(command, state, known))
      : definition.decide(command, state, known),
});

/**
 * Picks the fields that say what a change is about: all ids, and `article`, `role`, `startsAt` and `shares`. Prices
 * that begin at different times are different matters. So are different numbers of shares, since shares add up.
 */
const pickMatter = (input: JsonObject) =>
  pickBy(input, (_value, field) => /Id$|^(article|role|startsAt|shares)$/.test(`${field}`));

/**
 * Finds the id of the person, firm or asset that an input is about. If the input names none but has a personal text,
 * the first id in the input is returned, because the text needs some key to be sealed with.
 */
function findSubjectInInput(input: JsonObject, personalText: unknown) {
  const partyId = (input['party'] as JsonObject | undefined)?.['id'];
  const namedId = input['personId'] ?? input['enterpriseId'] ?? input['assetId'] ?? partyId;
  if (personalText === undefined) return namedId;
  const [firstId] = Object.values(pickBy(input, (_value, field) => `${field}`.endsWith('Id')));
  return namedId ?? firstId;
}

/** Picks a grantor's name and letter from an input. They are sealed like a reason, since a grantor may be a person. */
const pickGrantorFields = (data: JsonObject = {}): JsonObject =>
  'grantor' in data ? pick(data, ['grantor', 'evidence']) : {};

/** Proposes the command. It replaces the waiting changes about the same matter that its proposer entered before. */
function propose(sentCommand: Command, { changes = {} }: HasChanges, decide: () => Decision) {
  const { id, actor, type: command, data } = sentCommand;
  const { reason } = data;
  const personalFields = { ...ifSet({ reason }), ...pickGrantorFields(data) };
  const plainInput: JsonObject = omit(data, Object.keys(personalFields));

  // The personal fields are sealed with the key of the subject.
  const subjectOfReason = reason === undefined ? undefined : findSubjectOfText(decide().events);
  const personalText = reason ?? data['grantor'];
  const subjectId = plainInput['personId'] ?? subjectOfReason ?? findSubjectInInput(plainInput, personalText);

  const isAboutSameMatter = (earlierInput: JsonObject) => isEqual(pickMatter(earlierInput), pickMatter(plainInput));
  const replacedChanges = Object.entries(changes).filter(
    ([, change]) => change.by === actor && change.command === command && isAboutSameMatter(change.said),
  );
  const rejections = replacedChanges.map(([changeId, change]) => ({
    type: 'ChangeRejected',
    data: { changeId, said: change.said },
  }));
  return accept<DomainEvent>(...rejections, {
    type: 'ChangeProposed',
    data: {
      changeId: defineIdKind('change')(id),
      command,
      said: plainInput,
      ...ifSet({ subjectId }),
      ...personalFields,
    },
  });
}

/** Nobody decides on a change that is about themselves, or about an enterprise that they ever acted for. */
const isNotOwnMatter: Policy<StepInput, HasChanges, Lookups> = ({ actor, data }, _state, { enterprise }) => {
  const isAboutActor = actor === data.said['personId'];
  if (isAboutActor) return refusal('OWN_MATTER');
  const isAboutActorsFirm = enterprise !== undefined && everMandated(enterprise.state, actor);
  return isAboutActorsFirm ? refusal('OWN_MATTER') : undefined;
};

/** Defines the two commands that approve and reject a proposed command of this definition. */
function defineSteps(definition: AnyCommandDefinition, mayDecide: AnyCommandDefinition['policies'][number]) {
  const { type, input, policies, lookupsOf } = definition;
  // The approval carries the decrypted reason, unless it was erased meanwhile. A command that needs one gets this text.
  const fallbackReason = input.required?.includes('reason') ? 'The reason was erased.' : undefined;
  /** Returns the step with the input of the proposed command in place of the step's own input. */
  const withProposedInput = ({ data, ...step }: Command<StepInput>) => {
    const { said, reason = fallbackReason, opened } = data;
    return { ...step, data: { ...said, ...ifSet({ reason }), ...pickGrantorFields(opened) } };
  };
  const { approval } = commandsIn<HasChanges, DomainEvent, Lookups, StepInput>({
    stream: (command) => definition.stream(withProposedInput(command)),
    lookups(command) {
      const sentCommand = withProposedInput(command) as Command<{ enterpriseId: EnterpriseId }>;
      const parties = sentCommand.data.enterpriseId ? withEnterprise(sentCommand) : withAssociation(sentCommand);
      return { ...parties, ...definition.lookups?.(sentCommand) };
    },
    lookupsOf,
    allowed: [isNotOwnMatter, (command, state, known) => mayDecide(withProposedInput(command), state, known)],
  });
  return approval({
    fields: changeFields,
    findProposal({ changes }, { changeId, said }) {
      const change = changes?.[changeId];
      return change?.command === type && isEqual(change.said, said) ? change : noSuch('proposal');
    },
    approve: {
      type: `Approve${type}`,
      description: 'Another person approves a proposed change. It takes effect.',
      fields: {
        reason: optional(reasonSchema, 'The reason that the proposer gave.'),
        opened: optional(changeFields.said, 'The other personal fields of the input.'),
      },
      rules: [
        // The proposed command must pass its rules in the present state. It is checked with its proposer and its
        // original time, so that a deadline that passed during the wait does not refuse it.
        (command, state, known) => {
          const { by: actor, at: now } = requireWaitingChange(state, command.data.changeId);
          return firstRefusal(policies, { ...withProposedInput(command), actor, now }, state, known);
        },
      ],
      decide(command, state, known) {
        // New ids are derived from the command's id. With the original id, they are the ids that the proposer was told.
        const change = requireWaitingChange(state, command.data.changeId);
        const id = orThrow(change.id, 'the id of the proposed command');
        const { events } = definition.decide({ ...withProposedInput(command), id, actor: change.by }, state, known);
        return accept({ type: 'ChangeApproved', data: omit(command.data, ['reason', 'opened']) }, ...events);
      },
    },
    reject: {
      type: `Reject${type}`,
      description: 'Another person rejects a proposed change, or its proposer takes it back.',
      decide: recordAs('ChangeRejected'),
    },
  });
}
