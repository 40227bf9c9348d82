// A command that favours its sender's firm waits as a proposed change. One pair of steps decides on all of them.
import { isEqual, omit, pick } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  ifSet,
  newIdOf,
  optional,
  type AnyCommandDefinition,
  type Command,
  type Decision,
  type DomainEvent,
  type JsonObject,
} from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { changeFields, commandNameSchema, personalInput, type HasChanges } from '../../framework/proposed-changes';
import { noSuch, refusal } from '../../framework/refusals';
import { digestOfAccounts } from './accounts';
import { tryOut } from './gains';
import { billingCommands, lookUpFor, type Known } from './trial';

/** A change replaces one with the same input that its proposer entered before. */
export function proposeOwnFirmChange(
  { mayBeRecordedLater }: AnyCommandDefinition,
  { id, actor, type: command, data, occurredAt }: Command,
  { changes = {} }: HasChanges,
  effects: JsonObject,
): Decision {
  const said = omit(data, personalInput);
  const replaced = Object.entries(changes).filter(
    ([, change]) => change.by === actor && change.command === command && isEqual(change.said, said),
  );
  const details = { ...pick(data, personalInput), ...effects, ...(mayBeRecordedLater && { happenedAt: occurredAt }) };
  return accept<DomainEvent>(...replaced.map(([changeId]) => ({ type: 'ChangeRejected', data: { changeId, said } })), {
    type: 'ChangeProposed',
    data: { changeId: newIdOf('change')(id), command, said, ...details },
  });
}

type Deciding = {
  readonly changeId: string;
  readonly command: string;
  readonly said: JsonObject;
  readonly opened?: JsonObject;
};

function getDefinition(type: string): AnyCommandDefinition {
  const definition = billingCommands.get(type);
  if (!definition) throw new RangeError(`No command of a joint action is called ${type}.`);
  return definition;
}

function findChange({ changes }: HasChanges, { changeId, said }: Deciding) {
  const change = changes?.[changeId];
  return change?.withheld && isEqual(change.said, said) ? change : undefined;
}

/** The command as its proposer sent it. No decision can open its personal fields, so the approval brings them along. */
function asSent(approval: Command<Deciding>, state: HasChanges, known: Known) {
  const change = findChange(state, approval.data);
  if (!change) throw new RangeError(`The change ${approval.data.changeId} does not wait.`);
  const { id, by: actor, command: type, said, withheld, happenedAt: occurredAt = approval.occurredAt } = change;
  const definition = getDefinition(type);
  const opened = pick(approval.data.opened ?? {}, Object.keys(withheld ?? {}));
  const command = { ...approval, type, id, actor, occurredAt, data: { ...said, ...withheld, ...opened } };
  return { definition, command, change, lookups: lookUpFor(definition, command, state, known) };
}

/** The sender or the approver could change the amounts afterwards, by changing what a bill is made from. */
function amountsAreAsShown(approving: Command<Deciding>, state: HasChanges, known: Known) {
  const { definition, command, change, lookups } = asSent(approving, state, known);
  if (!change.accountsDigest) return undefined;
  const effects = tryOut(definition, command, state, known, definition.decide(command, state, lookups));
  return digestOfAccounts(effects) === change.accountsDigest ? undefined : refusal('AMOUNTS_CHANGED');
}

const withSaid = (command: Command<Deciding>): Command => ({ ...command, data: command.data.said });

const { approval } = commandsIn<HasChanges, DomainEvent, AssociationLookups, Deciding>({
  stream: (command) => getDefinition(command.data.command).stream(withSaid(command)),
  lookups: (command) => withAssociation(withSaid(command)),
  allowed: [
    // This refusal lets a member's delegate stand in where there is no other officer.
    ({ actor, data }, state) => (findChange(state, data)?.by === actor ? refusal('OWN_MATTER') : undefined),
    (command, state, known) => firstRefusal(mayKeepBooks, withSaid(command), state, known),
  ],
});

const recorded = ({ changeId, said }: Deciding) => ({ changeId, said });

export const [ApproveOwnFirmChange, RejectOwnFirmChange]: readonly [AnyCommandDefinition, AnyCommandDefinition] =
  approval({
    fields: { ...changeFields, command: commandNameSchema },
    findProposal: (state, data) => findChange(state, data) ?? noSuch('proposal'),
    approve: {
      type: 'ApproveOwnFirmChange',
      description: 'Another person approves what favours the firm of the officer who entered it. It takes effect.',
      fields: { opened: optional(changeFields.said, 'The personal fields of the input.') },
      rules: [
        // The change must still be possible. Time alone does not make it impossible.
        (approving, state, known) => {
          const { definition, command, change, lookups } = asSent(approving, state, known);
          const asProposed = { ...command, now: change.at, occurredAt: change.happenedAt ?? change.at };
          return firstRefusal(definition.policies, asProposed, state, lookups);
        },
        amountsAreAsShown,
      ],
      decide(approving, state, known) {
        const { definition, command, change, lookups } = asSent(approving, state, known);
        const decision = definition.decide(command, state, lookups);
        if (decision.refusal) return { events: [], refusal: decision.refusal };
        const time = ifSet({ occurredAt: change.happenedAt });
        const events = decision.events.map(({ type, data }) => ({ type, data, ...time }));
        return { ...decision, events: [{ type: 'ChangeApproved', data: recorded(approving.data) }, ...events] };
      },
    },
    reject: {
      type: 'RejectOwnFirmChange',
      description: 'Another person rejects what favours an officer’s own firm, or that officer takes it back.',
      decide: ({ data }) => accept({ type: 'ChangeRejected', data: recorded(data) }),
    },
  });
