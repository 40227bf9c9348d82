// Makes a command wait for a second person.
import { isEqual, omit, pick, pickBy } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  ifSet,
  newIdOf,
  optional,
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
import { changeFields, findSubjectOfText, type HasChanges } from '../framework/proposed-changes';
import { noSuch, refusal } from '../framework/refusals';
import { reasonSchema } from '../framework/schemas';
import { everMandated } from '../party-states/enterprise/state';
import type { AssociationLookups, MemberLookups } from './parties';
import { isBookkeeper } from './roles';

type Deciding = {
  readonly changeId: string;
  readonly said: JsonObject;
  readonly reason?: string;
  readonly opened?: JsonObject;
};
type Lookups = AssociationLookups & Partial<MemberLookups>;

/**
 * Where `isNeeded`, the command is only proposed. Its `steps` approve and reject it.
 * @param mayDecide who can be the second person, unless the change is about them or their enterprise
 */
export const needsSecondPerson = <Data, State, Known extends Record<string, StreamState>, E extends DomainEvent>(
  definition: CommandDefinition<Data, State, Known, E>,
  isNeeded: (state: State, command: Command<Data>, known: Known) => unknown = () => true,
  mayDecide: Policy<Data, State, Known & AssociationLookups> = isBookkeeper,
): CommandDefinition<Data, State, Known> => ({
  ...definition,
  steps: stepsOf(definition, mayDecide),
  decide: (command, state, known) =>
    isNeeded(state, command, known)
      ? propose(command as Command, state as HasChanges, () => definition.decide(command, state, known))
      : definition.decide(command, state, known),
});

/**
 * What a change is about. Prices that begin at different times are different things. So are different numbers of
 * shares, since shares add up.
 */
const matterOf = (said: JsonObject) => pickBy(said, (_value, field) => /Id$|^(role|startsAt|shares)$/.test(`${field}`));

/** Whom a change is about. A reason is sealed for somebody or something, so any other id serves where it names nobody. */
function subjectOf(said: JsonObject, text: unknown) {
  const partyId = (said['party'] as JsonObject | undefined)?.['id'];
  const [anyId] = text === undefined ? [] : Object.values(pickBy(said, (_value, field) => `${field}`.endsWith('Id')));
  return said['personId'] ?? said['enterpriseId'] ?? said['assetId'] ?? partyId ?? anyId;
}

/** A grantor may be a person. So its name and its letter are sealed beside the rest of the input, like a reason. */
const grantorIn = (data: JsonObject = {}): JsonObject => ('grantor' in data ? pick(data, ['grantor', 'evidence']) : {});

/** A change replaces those about the same thing that its proposer entered before, and that still wait. */
function propose(sent: Command, { changes = {} }: HasChanges, decide: () => Decision) {
  const { id, actor, type: command, data } = sent;
  const { reason } = data;
  const sealed = { ...ifSet({ reason }), ...grantorIn(data) };
  const said: JsonObject = omit(data, Object.keys(sealed));
  const subjectId = reason === undefined ? undefined : findSubjectOfText(decide().events);
  const about = ifSet({ subjectId: said['personId'] ?? subjectId ?? subjectOf(said, reason ?? data['grantor']) });
  const replaced = Object.entries(changes).filter(
    ([, change]) => change.by === actor && change.command === command && isEqual(matterOf(change.said), matterOf(said)),
  );
  return accept<DomainEvent>(
    ...replaced.map(([changeId, change]) => ({ type: 'ChangeRejected', data: { changeId, said: change.said } })),
    { type: 'ChangeProposed', data: { changeId: newIdOf('change')(id), command, said, ...about, ...sealed } },
  );
}

function stepsOf(definition: AnyCommandDefinition, mayDecide: AnyCommandDefinition['policies'][number]) {
  const { type, input, policies, lookupsOf } = definition;
  // The reason is sealed into the proposal, and no decision can open it. So the approval brings it along.
  const noReason = input.required?.includes('reason') ? 'The reason was erased.' : undefined;
  const asSent = ({ data: { said, reason = noReason, opened }, ...command }: Command<Deciding>) => ({
    ...command,
    data: { ...said, ...ifSet({ reason }), ...grantorIn(opened) },
  });
  const { approval } = commandsIn<HasChanges, DomainEvent, Lookups, Deciding>({
    stream: (command) => definition.stream(asSent(command)),
    lookups(command) {
      const sent = asSent(command) as Command<{ enterpriseId: EnterpriseId }>;
      return { ...(sent.data.enterpriseId ? withEnterprise : withAssociation)(sent), ...definition.lookups?.(sent) };
    },
    lookupsOf,
    allowed: [
      ({ actor, data }, _state, { enterprise }) =>
        actor === data.said['personId'] || (enterprise && everMandated(enterprise.state, actor))
          ? refusal('OWN_MATTER')
          : undefined,
      (command, state, known) => mayDecide(asSent(command), state, known),
    ],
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
        // The change must still be possible. Time alone does not make it impossible.
        (command, state, known) => {
          const { by: actor, at: now } = state.changes![command.data.changeId]!;
          return firstRefusal(policies, { ...asSent(command), actor, now }, state, known);
        },
      ],
      decide(command, state, known) {
        // What it creates gets the id that its proposer was told.
        const { id, by: actor } = state.changes![command.data.changeId]!;
        const { events } = definition.decide({ ...asSent(command), id, actor }, state, known);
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
