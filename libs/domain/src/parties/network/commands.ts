// Networks of enterprises that act through an elected leader. A second person must confirm an election, and members
// who joined on a signed list. Until then, `awaits` maps the id of the election or member to whoever recorded it.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  described,
  ifSet,
  newId,
  defineIdKind,
  optional,
  recordWithId,
  type Aggregate,
  type Command,
  type PersonId,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import {
  isClusterAgent,
  personIsKnown,
  requiresMembership,
  requiresOffice,
  requiresRole,
  hasThisLogin,
  loginHashField,
  needsSecondPerson,
  type AssociationLookups,
  type PersonLookups,
} from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { requireExisting } from '../../framework/existing';
import { withAssociation, withPerson } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import { idSchema, nameSchema, personIdSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { networkStream, personStream } from '../../framework/streams';
import { commandsOn, type ActionRule } from '../../joint-action/commands-on';
import { moneyRefusal } from '../../joint-action/amounts';
import { evidenceSchema } from '../../parts/evidence';
import { branchFollowedEvents, confirmedLeader, FollowBranch, waitingElection } from './branches';
import { confirmationEvents, dismissalEvents } from './confirmation';
import {
  coveredByConfirmation,
  isLastToConfirm,
  listsRejectedEvent,
  parentIdField,
  waitingEnterprises,
} from './signed-lists';
import { evolveNetwork, type Network, type NetworkState } from './state';
import { leadershipFields, maxEnterprisesOfLeader, type Leadership, type NetworkEvent } from './events';

const formNetworkInput = objectSchema({
  name: nameSchema,
  parentId: optional(idSchema, 'The larger network that it belongs to, if any.'),
});
type ParentLookups = AssociationLookups & { readonly parent: StreamState<NetworkState> };

/** The id of the network that this command forms. */
export const newNetworkId = defineIdKind('network');

export const FormNetwork = defineCommand<Static<typeof formNetworkInput>, NetworkState, ParentLookups, NetworkEvent>({
  type: 'FormNetwork',
  description:
    'A coordinator enters a network of enterprises or of other networks. One person is enough: it changes no money, rights or evidence.',
  stream: ({ association, id }) => networkStream(association, newNetworkId(id)),
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    // A lookup needs an id. No network has the id "none".
    parent: networkStream(association, data.parentId ?? 'none'),
  }),
  input: formNetworkInput,
  policies: [
    requiresRole('COORDINATOR'),
    ({ data }, _state, { parent }) =>
      data.parentId !== undefined && parent.state.status === 'ABSENT' ? noSuch('network', 'parentId') : undefined,
  ],
  decide: recordWithId('NetworkFormed', 'networkId', newNetworkId),
});

const { command: networkCommand, memberCommand: memberNetworkCommand } = commandsOn<Network, NetworkEvent, 'networkId'>(
  {
    id: 'networkId',
    idDescription: 'The network, as `networks` lists it.',
    stream: networkStream,
    notFound: noSuch('network', 'networkId'),
    // A network never ends.
    isUnderway: () => undefined,
  },
);

export const JoinNetwork = memberNetworkCommand({
  type: 'JoinNetwork',
  description:
    'A member joins a network. The network’s present and later leaders can act for the member within their mandate, and so can leaders of the larger networks that it belongs to. It takes two people unless the enterprise’s own delegate does it.',
  mandate: 'COMMIT',
  allowed: [requiresMembership],
  rules: [
    ({ enterprises }, { data }) => (enterprises.has(data.enterpriseId) ? refusal('IN_NETWORK_ALREADY') : undefined),
    ({ enterprises }) =>
      enterprises.size < maxEnterprisesOfLeader ? undefined : refusal('NETWORK_FULL', { most: maxEnterprisesOfLeader }),
  ],
  decide: ({ data }, network) => {
    // The leader gets a mandate at once. If the member joined by a signed list, that list must be confirmed first.
    const leadership = data.consent.how === 'DELEGATE' ? confirmedLeader(network) : undefined;
    return accept({
      type: 'NetworkJoined',
      data: { ...data, ...parentIdField(network), ...ifSet({ leadership }) },
    });
  },
});

export const LeaveNetwork = memberNetworkCommand({
  type: 'LeaveNetwork',
  description:
    'A member leaves a network. Its leader can no longer act for the member. One person is enough: it is the member’s own affair.',
  mandate: 'COMMIT',
  rules: [({ enterprises }, { data }) => (enterprises.has(data.enterpriseId) ? undefined : refusal('NOT_IN_NETWORK'))],
  decide: ({ data }, network) => {
    // The leader has no mandate of a member whose signed list still waits for confirmation.
    const leadership = network.awaits.has(data.enterpriseId) ? undefined : confirmedLeader(network);
    return accept({
      type: 'NetworkLeft',
      data: {
        ...data,
        ...parentIdField(network),
        ...ifSet({ electionId: leadership?.electionId }),
        ...(isLastToConfirm(network, data.enterpriseId) && { nothingToConfirm: true }),
      },
    });
  },
});

type ElectionTerms = Omit<Leadership, 'electionId' | 'start'>;
type LeaderLookups = AssociationLookups & PersonLookups;

/** A cluster development agent (CDA) must be impartial, and so can't lead a network. */
const leaderIsNoAgent: ActionRule<Network, ElectionTerms, LeaderLookups> = (_network, { data, now }, { association }) =>
  isClusterAgent(association.state, { actor: data.personId, now }) ? refusal('CDA_IS_IMPARTIAL') : undefined;

const endsInTheFuture: ActionRule<Network, ElectionTerms> = (_network, { data, now }) =>
  data.end > now ? undefined : refusal('ENDS_IN_THE_PAST');

/** `most` is the largest amount that the leader can commit an enterprise to at once. */
const isValidAmount: ActionRule<Network, ElectionTerms, LeaderLookups> = (_network, { data }, { association }) =>
  moneyRefusal(requireExisting(association.state), data.most, 'most');

/** The person who records the election can't be the one who was elected. */
const recorderIsNotElected: ActionRule<Network, ElectionTerms> = (_network, { data, actor }) =>
  data.personId === actor ? refusal('SAME_PERSON') : undefined;

export const ElectLeader = networkCommand({
  type: 'ElectLeader',
  description:
    'A coordinator records whom a network elected as its leader, by the signed minutes. Once another person has confirmed it, the new leader replaces the previous one.',
  fields: { ...leadershipFields, evidence: described(evidenceSchema, 'The signed minutes of the election.') },
  lookups: withPerson,
  allowed: [requiresRole('COORDINATOR'), personIsKnown],
  rules: [recorderIsNotElected, leaderIsNoAgent, endsInTheFuture, isValidAmount],
  decide: ({ id, now: start, data: { evidence, networkId, ...terms } }, network, _known: LeaderLookups) => {
    const leadership = { electionId: newId('election', id), start, ...terms };
    const { personId } = terms;
    // An earlier election that nobody has confirmed yet is replaced by this one.
    const replacedElectionEvents = dismissalEvents(network, waitingElection(network));
    return accept<NetworkEvent>(...replacedElectionEvents, {
      type: 'LeaderElected',
      data: { networkId, leadership, personId, evidence },
    });
  },
});

const confirmationFields = {
  personId: optional(personIdSchema, 'Whom it elected, if that is confirmed too.'),
  identity: loginHashField,
};
type Confirming = FieldValues<typeof confirmationFields>;

/**
 * Refuses an actor who recorded the election. Without an election to confirm, somebody other than the actor must have
 * recorded at least one of the waiting enterprises.
 */
const isProposedByAnother: ActionRule<Network, Confirming> = (network, { actor, data }) => {
  const recordersById = coveredByConfirmation(network, data);
  const electionRecorder = recordersById.get(network.leadership?.electionId ?? '');
  const otherRecorder = recordersById.find((recorder) => recorder !== actor);
  const anyRecorder = recordersById.first();
  const by = electionRecorder ?? otherRecorder ?? anyRecorder;
  return secondPersonRefusal(actor, by ? { by } : nothingWaits);
};
const nothingWaits = noSuch('proposal');

/** Confirms at once all waiting enterprises that others recorded, and the election if `personId` names its winner. */
export const ConfirmNetwork = networkCommand({
  type: 'ConfirmNetwork',
  description: 'Another person confirms signed lists: the enterprises of a network, and whom it elected.',
  isStep: true,
  fields: confirmationFields,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    // A lookup needs an id. No person has the id "none".
    person: personStream(association, data.personId ?? ('none' as PersonId)),
  }),
  allowed: [requiresOffice],
  rules: [isProposedByAnother, (network, command, known: LeaderLookups) => hasThisLogin(command, network, known)],
  decide: ({ data, actor }, network) => accept(...confirmationEvents(network, actor, data)),
});

export const RejectNetworkLists = networkCommand({
  type: 'RejectNetworkLists',
  description:
    'Another person rejects the enterprises that were recorded from signed lists. Somebody who recorded some of them withdraws only those.',
  isStep: true,
  allowed: [requiresOffice],
  rules: [(network) => (waitingEnterprises(network).isEmpty() ? nothingWaits : undefined)],
  decide: ({ actor }, network) => accept(listsRejectedEvent(network, actor)),
});

const byCoordinator = requiresRole('COORDINATOR');

/** An unconfirmed election can be rejected by everybody who could confirm it. */
const mayDismiss: Policy<{ readonly electionId?: string }, unknown, AssociationLookups> = (command, state, known) =>
  command.data.electionId === undefined ? byCoordinator(command, state, known) : requiresOffice(command, state, known);

export const findLeaderId = (network: NetworkState) =>
  network.status === 'ABSENT' ? undefined : confirmedLeader(network)?.personId;

function dismissesAnotherPerson(network: NetworkState, { actor, data }: Command<{ readonly electionId?: string }>) {
  const leaderId = findLeaderId(network);
  const onlyRejectsElection = Boolean(data.electionId);
  const isLedByAnother = leaderId !== undefined && leaderId !== actor;
  return !onlyRejectsElection && isLedByAnother;
}

/** The last two arguments say when a second person is needed, and who that can be: any officer but the leader. */
export const DismissLeader = needsSecondPerson(
  networkCommand({
    type: 'DismissLeader',
    description:
      'A coordinator records that a network has no leader any more. Everybody who could confirm an election can also reject it here. It takes two people if it dismisses somebody else whose election was confirmed.',
    fields: {
      electionId: optional(
        idSchema,
        'The election to reject. The present leader then stays. Absent to have no leader.',
      ),
    },
    allowed: [mayDismiss],
    rules: [
      ({ leadership }) => (leadership ? undefined : refusal('NO_LEADER')),
      (network, { data: { electionId } }) =>
        electionId === undefined || waitingElection(network)?.electionId === electionId ? undefined : nothingWaits,
    ],
    decide: ({ data: { electionId } }, network) => {
      const electionRejections = dismissalEvents(network, waitingElection(network));
      if (electionId !== undefined) return accept(...electionRejections);
      // Without a leader, the mandates of enterprises in its smaller networks end too.
      const leaderDismissals = dismissalEvents(network, confirmedLeader(network));
      const noLeader = undefined;
      return accept(...electionRejections, ...leaderDismissals, ...branchFollowedEvents(network, noLeader));
    },
  }),
  dismissesAnotherPerson,
  (command, network, known) =>
    findLeaderId(network) === command.actor ? refusal('OWN_MATTER') : requiresOffice(command, network, known),
);

export const network: Aggregate<NetworkState, NetworkEvent> = {
  category: 'network',
  initial: { status: 'ABSENT' },
  evolve: evolveNetwork,
  commands: [
    FormNetwork,
    JoinNetwork,
    LeaveNetwork,
    ElectLeader,
    ConfirmNetwork,
    RejectNetworkLists,
    DismissLeader,
    FollowBranch,
  ],
};
