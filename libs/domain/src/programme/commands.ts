// Clusters: enterprises of one trade in one territory.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, defineIdKind, described, optional } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../authority';
import { commandsOn } from '../joint-action/commands-on';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { idSchema, nameSchema, objectSchema } from '../framework/schemas';
import { clusterStream } from '../framework/streams';
import type { Cluster, ClusterEvent, ClusterState } from './state';
import { clusterStageSchema } from './events';

const createClusterInput = objectSchema({
  name: nameSchema,
  sector: described(nameSchema, 'The trade of its enterprises.'),
  territory: described(nameSchema, 'Where its enterprises are.'),
  stage: clusterStageSchema,
});

/** The id of the cluster that this command creates. */
export const newClusterId = defineIdKind('cluster');

export const CreateCluster = defineCommand<
  Static<typeof createClusterInput>,
  ClusterState,
  AssociationLookups,
  ClusterEvent
>({
  type: 'CreateCluster',
  description:
    'A coordinator enters a cluster: a territory and a sector. One person is enough: it changes no money, rights or evidence.',
  stream: ({ association, id }) => clusterStream(association, newClusterId(id)),
  lookups: withAssociation,
  input: createClusterInput,
  policies: [requiresRole('COORDINATOR')],
  // The id is derived from the command, so an existing cluster with this id was created by this very command.
  decide: ({ id, data }, { status }) =>
    status === 'ABSENT' ? accept({ type: 'ClusterCreated', data: { clusterId: newClusterId(id), ...data } }) : accept(),
});

/**
 * The functions that define commands on an existing cluster:
 * - `clusterCommand` defines a command of a person who has a role.
 * - `clusterApproval` defines the two commands that approve and reject a proposal.
 * - `memberClusterCommand` defines a member's command. A delegate sends it, or a coordinator records it from a paper.
 * - `leaverClusterCommand` defines a command that the system sends when an enterprise's membership has ended.
 */
export const {
  command: clusterCommand,
  approval: clusterApproval,
  memberCommand: memberClusterCommand,
  leavingCommand: leaverClusterCommand,
} = commandsOn<Cluster, ClusterEvent, 'clusterId'>({
  id: 'clusterId',
  idDescription: 'The cluster, as `clusters` lists it.',
  stream: clusterStream,
  notFound: noSuch('cluster', 'clusterId'),
  // Never refuses, since a cluster never ends.
  isUnderway: () => undefined,
});

/**
 * Builds the rule that the record which a command names must exist. For example, `isRecorded('training')` checks the
 * input field `trainingId`. `records` has the ids of all kinds of record, so the id must also begin with the kind.
 */
export const isRecorded =
  <Kind extends string>(kind: Kind) =>
  ({ records }: Cluster, { data }: { readonly data: { readonly [Field in `${Kind}Id`]: string } }) => {
    const field = `${kind}Id` as const;
    return data[field].startsWith(kind) && records.has(data[field]) ? undefined : noSuch(kind, field);
  };

/** The field by which a recording command replaces a wrong record, such as a figure. */
export const correctsField = { corrects: optional(idSchema, 'The wrong record that this one replaces.') };

/** The reason in the event that voids a corrected record. */
export const correctionReason = 'It was corrected.';

/** A record that a command corrects must exist, and be of the same kind. */
export const correctsRecorded =
  (kind: string) =>
  ({ records }: Cluster, { data: { corrects } }: { readonly data: { readonly corrects?: string } }) => {
    if (corrects === undefined) return undefined;
    const isRecordOfThisKind = corrects.startsWith(`${kind}_`) && records.has(corrects);
    return isRecordOfThisKind ? undefined : noSuch('record', 'corrects');
  };
