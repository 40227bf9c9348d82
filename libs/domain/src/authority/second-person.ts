// Makes a command wait for a second person. The command is stored as a `ChangeProposed` event, and gets two further
// commands, its "steps": `Approve…` decides the stored command, and `Reject…` drops it.
// Personal fields of the input, such as a reason, are stored sealed: encrypted with the key of the person or firm that
// they are about (the "subject"). Decisions can't decrypt, so the approving command carries these fields in plain text.
import { isEqual, omit, pickBy } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  ifSet,
  optional,
  orThrow,
  parseStreamId,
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
import { restoreInput } from '../framework/personal-input';
import { everMandated } from '../party-states/enterprise/state';
import type { AssociationLookups, MemberLookups } from './parties';
import { proposeChange } from './proposing';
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
  waitsIf: isNeeded,
  decide: (command, state, known) =>
    isNeeded(state, command, known)
      ? propose(definition, command as Command, state as HasChanges, () => definition.decide(command, state, known))
      : definition.decide(command, state, known),
});

/** Proposes the command. Its personal texts are sealed with the key that would seal them in its own events. */
function propose(definition: AnyCommandDefinition, command: Command, state: HasChanges, decide: () => Decision) {
  const { personId, enterpriseId, assetId, party } = command.data;
  const namedId = personId ?? enterpriseId ?? assetId ?? (party as JsonObject | undefined)?.['id'];
  // A text needs some key to be sealed with, even if the input names no person, firm or asset.
  const [firstId] = Object.values(pickBy(command.data, (_value, field) => `${field}`.endsWith('Id')));
  const fallbackId = namedId ?? firstId ?? parseStreamId(definition.stream(command)).id;
  return proposeChange(definition, command, state, {
    findSubject: () => personId ?? findSubjectOfText(decide().events) ?? fallbackId,
    fields: ifSet({ subjectId: namedId }),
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
    const { said, opened, reason = 'reason' in said ? undefined : fallbackReason } = data;
    return { ...step, data: restoreInput(input, { ...said }, { ...opened, ...ifSet({ reason }) }) };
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
        const decision = definition.decide({ ...withProposedInput(command), id, actor: change.by }, state, known);
        if (decision.refusal) return decision;
        return accept({ type: 'ChangeApproved', data: omit(command.data, ['reason', 'opened']) }, ...decision.events);
      },
    },
    reject: {
      type: `Reject${type}`,
      description: 'Another person rejects a proposed change, or its proposer takes it back.',
      decide: recordAs('ChangeRejected'),
    },
  });
}
