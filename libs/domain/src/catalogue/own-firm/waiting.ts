// A command that favours its sender's firm waits as a proposed change. One pair of commands approves and rejects all
// such changes. In their events, `said` is the input of the waiting command without its personal fields.
// The personal fields are stored encrypted. Decisions can't decrypt, so the approval carries these fields in `opened`.
import { isEqual } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  ifSet,
  optional,
  orThrow,
  type AnyCommandDefinition,
  type Command,
  type DomainEvent,
  type JsonObject,
} from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { changeFields, commandNameSchema, type HasChanges } from '../../framework/proposed-changes';
import { noSuch, refusal } from '../../framework/refusals';
import { restoreInput } from '../../framework/personal-input';
import { digestOfAccounts } from './accounts';
import { tryOut } from './gains';
import { billingCommands, lookUpFor, type Known } from './trial';

type StepInput = {
  readonly changeId: string;
  /** The type of the waiting command. */
  readonly command: string;
  readonly said: JsonObject;
  /** The personal fields of its input, decrypted. */
  readonly opened?: JsonObject;
};

function getDefinition(type: string): AnyCommandDefinition {
  const definition = billingCommands.get(type);
  if (!definition) throw new RangeError(`No command of a joint action is called ${type}.`);
  return definition;
}

/**
 * Finds the waiting change that the input names. Changes that wait for other reasons are ignored. Only own-firm changes
 * have `withheld`, which holds placeholders for their personal fields.
 */
function findChange({ changes }: HasChanges, { changeId, said }: StepInput) {
  const change = changes?.[changeId];
  return change?.withheld && isEqual(change.said, said) ? change : undefined;
}

/** Rebuilds the command as its proposer sent it. A personal field that the approval lacks keeps its placeholder. */
function restoreProposedCommand(approval: Command<StepInput>, state: HasChanges, known: Known) {
  const change = findChange(state, approval.data);
  if (!change) throw new RangeError(`The change ${approval.data.changeId} does not wait.`);
  const { by: actor, command: type, said, withheld, happenedAt: occurredAt = approval.occurredAt } = change;
  const id = orThrow(change.id, 'the id of the proposed command');
  const definition = getDefinition(type);
  const data = restoreInput(definition.input, said, { ...withheld, ...approval.data.opened });
  const command = { ...approval, type, id, actor, occurredAt, data };
  return { definition, command, change, lookups: lookUpFor(definition, command, state, known) };
}

/**
 * The approval must post the amounts that the proposal shows. Otherwise the sender or the approver could change them
 * afterwards, by changing what a bill is made from.
 */
function amountsAreAsShown(approvalCommand: Command<StepInput>, state: HasChanges, known: Known) {
  const { definition, command, change, lookups } = restoreProposedCommand(approvalCommand, state, known);
  if (!change.accountsDigest) return undefined;
  const effects = tryOut(definition, command, state, known, definition.decide(command, state, lookups));
  return digestOfAccounts(effects) === change.accountsDigest ? undefined : refusal('AMOUNTS_CHANGED');
}

const withProposedInput = (command: Command<StepInput>): Command => ({ ...command, data: command.data.said });

const { approval } = commandsIn<HasChanges, DomainEvent, AssociationLookups, StepInput>({
  stream: (command) => getDefinition(command.data.command).stream(withProposedInput(command)),
  lookups: (command) => withAssociation(withProposedInput(command)),
  allowed: [
    // The proposer is refused for having an interest. That code lets a member's delegate stand in as the second
    // person, if there is no other officer.
    ({ actor, data }, state) => (findChange(state, data)?.by === actor ? refusal('OWN_MATTER') : undefined),
    (command, state, known) => firstRefusal(mayKeepBooks, withProposedInput(command), state, known),
  ],
});

const toEventData = ({ changeId, said }: StepInput) => ({ changeId, said });

export const [ApproveOwnFirmChange, RejectOwnFirmChange]: readonly [AnyCommandDefinition, AnyCommandDefinition] =
  approval({
    fields: { ...changeFields, command: commandNameSchema },
    findProposal: (state, data) => findChange(state, data) ?? noSuch('proposal'),
    approve: {
      type: 'ApproveOwnFirmChange',
      description: 'Another person approves what favours the firm of the officer who entered it. It takes effect.',
      fields: { opened: optional(changeFields.said, 'The personal fields of the input.') },
      rules: [
        // The proposed command must pass its rules in the present state. It is checked with its original time, so that
        // a deadline that passed during the wait does not refuse it.
        (approvalCommand, state, known) => {
          const { definition, command, change, lookups } = restoreProposedCommand(approvalCommand, state, known);
          const asProposed = { ...command, now: change.at, occurredAt: change.happenedAt ?? change.at };
          return firstRefusal(definition.policies, asProposed, state, lookups);
        },
        amountsAreAsShown,
      ],
      decide(approvalCommand, state, known) {
        const { definition, command, change, lookups } = restoreProposedCommand(approvalCommand, state, known);
        const decision = definition.decide(command, state, lookups);
        if (decision.refusal) return { events: [], refusal: decision.refusal };
        const time = ifSet({ occurredAt: change.happenedAt });
        const events = decision.events.map(({ type, data }) => ({ type, data, ...time }));
        return {
          ...decision,
          events: [{ type: 'ChangeApproved', data: toEventData(approvalCommand.data) }, ...events],
        };
      },
    },
    reject: {
      type: 'RejectOwnFirmChange',
      description: 'Another person rejects what favours an officer’s own firm, or that officer takes it back.',
      decide: ({ data }) => accept({ type: 'ChangeRejected', data: toEventData(data) }),
    },
  });
