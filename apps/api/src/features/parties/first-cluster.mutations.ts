// Lets an input leave out the cluster. The association's first cluster is then used, and is created if there is none.
import type { Type } from '@nestjs/common';
import { clusterIdSchema, CreateCluster, newClusterId } from '@jointly/domain';
import { optional, orThrow, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { allOrNothing, type MutationContext } from '../../core/commands/handler';
import { mutation, type MutationOptions } from '../../core/commands/mutation';
import { defineQuery } from '../../core/queries/query';

const firstClusterAndName = defineQuery({
  waitsFor: [directory],
  latest: true,
  answer: async (_viewer, _args: object, { directory }) => ({
    cluster: (await directory.clusters({ first: 1 })).entries[0] ?? null,
    name: orThrow(await directory.association(), 'the association').name,
  }),
});

interface Cluster {
  readonly clusterId: string;
  readonly sector: string;
}

/**
 * The association's first cluster. It is created if there is none, so that people who need only one never have to deal
 * with clusters.
 */
export async function firstCluster({ ask, send }: MutationContext, data: JsonObject): Promise<Cluster> {
  const { cluster, name } = await ask(firstClusterAndName, {});
  if (cluster) return { clusterId: cluster.id, sector: cluster.sector };
  // `data` is the input that enters a member. The new cluster takes its sector and its territory from that input. The
  // association's name stands in for a missing value.
  const { sector = name, village: territory = name } = data as { readonly sector?: string; readonly village?: string };
  // The last argument gives this step an idempotency key of its own.
  const outcome = await send(CreateCluster, { name, sector, territory, stage: 'PRE_CLUSTER' }, 'first cluster');
  return { clusterId: newClusterId(outcome.commandId), sector };
}

/** A mutation whose input need not name a cluster. It is then for the association's first one. */
export const mutationInCluster = (command: AnyCommandDefinition, options: MutationOptions): Type =>
  mutation(command, {
    ...options,
    add: {
      clusterId: optional(clusterIdSchema, 'The cluster that it is for. Absent for the association’s first one.'),
    },
    handle: allOrNothing(async (work, data) => {
      // No member is entered here, so nothing is known that could describe a new cluster.
      const { clusterId } = data['clusterId'] === undefined ? await firstCluster(work, {}) : data;
      return work.send(command, { ...data, clusterId });
    }),
  });
