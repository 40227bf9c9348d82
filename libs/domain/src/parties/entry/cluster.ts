// Moves a joint action of any kind to the right cluster.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  actionKinds,
  defineCommand,
  described,
  isIdOf,
  type EventOf,
  type Policy,
  type StreamId,
} from '@jointly/kernel';
import {
  hasRoleOrOffice,
  needsSecondPerson,
  determinePlace,
  roleRefusal,
  type AssociationLookups,
} from '../../authority';
import { clusterExists, type ClusterLookups } from '../../programme/lookups';
import { withCluster } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { campaignStream } from '../../framework/streams';
import { withAnyInput } from '../../framework/replacing';
import type { Role } from '../../party-states/association/roles';
import type { ClusterCorrected } from '../../party-states/entry/events';
import { titledStream, type EntryCommand } from './texts';

const input = objectSchema({
  actionId: described(idSchema, 'A purchase, a round, an asset, a sale, a campaign or a consortium.'),
  clusterId: described(idSchema, 'The cluster in whose figures it should count.'),
});
type Input = Static<typeof input>;
type Action = { readonly status: string; readonly clusterId?: string };
type Lookups = AssociationLookups & ClusterLookups;
type Rule = Policy<Input, Action, Lookups>;

/** A record is corrected as a whole. */
const movableKinds = actionKinds.filter((kind) => kind !== 'recordedAction');

/** The stream of the joint action that the command names. It is undefined if the id is not that of a joint action. */
export const actionStream = (command: EntryCommand): StreamId | undefined =>
  isIdOf(command.data.id, ...movableKinds) ? titledStream(command) : undefined;

const actionExists: Rule = (_command, { clusterId }) => (clusterId ? undefined : noSuch('joint action', 'actionId'));

/**
 * Requires one of the roles in the association, or the matching office in the consortium that owns the joint action.
 * The association's officers are allowed for a consortium too, since the consortium may have no officers yet.
 */
const requiresRoleOrOffice =
  (...roles: readonly Role[]): Policy<Input, object, AssociationLookups> =>
  (command, action, known) => {
    // A role can be limited to one cluster or joint action. `place` names the two that this command is about.
    const place = determinePlace(action, command.data);
    if (hasRoleOrOffice(known, command, roles, place)) return undefined;
    const nobodyElseAllowed = undefined;
    return roleRefusal(known.association.state, command, roles, nobodyElseAllowed, place);
  };

/** The sender needs the right to start a joint action in the new cluster. */
const coordinatesNewCluster: Rule = (command, _action, known) => {
  const actionInNewCluster = { clusterId: command.data.clusterId };
  const requiresCoordinator = requiresRoleOrOffice('COORDINATOR');
  return requiresCoordinator(command, actionInNewCluster, known);
};

/** Roles can be limited to a cluster, so the move changes who sees the joint action and who decides in it. */
export const CorrectCluster = needsSecondPerson(
  defineCommand<Input, Action, Lookups, EventOf<typeof ClusterCorrected>>({
    type: 'CorrectCluster',
    description:
      'A coordinator of both clusters moves a joint action to the right one, at any stage. All its figures then count there, and roles that are limited to a cluster follow. Nothing that members agreed to changes. It takes two people.',
    // Any other id is sent to a campaign's stream. That stream is empty, so `actionExists` refuses the command.
    stream: ({ association, data: { actionId: id } }) =>
      actionStream({ association, data: { id } }) ?? campaignStream(association, id),
    lookups: withCluster,
    input,
    policies: [requiresRoleOrOffice('COORDINATOR'), actionExists, clusterExists, coordinatesNewCluster],
    replacesWaiting: withAnyInput,
    decide: ({ data }, { clusterId: formerClusterId = data.clusterId }) =>
      formerClusterId === data.clusterId
        ? accept()
        : accept({ type: 'ClusterCorrected', data: { ...data, formerClusterId } }),
  }),
  // A second person is needed if the cluster really changes. The last argument says who that person can be.
  ({ clusterId }, { data }) => clusterId !== data.clusterId,
  requiresRoleOrOffice('TREASURER', 'COORDINATOR'),
);
