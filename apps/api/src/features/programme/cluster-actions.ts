// Finds a cluster and its joint actions.
import { wholeList, type ClusterDocument, type Scope } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { idsOf } from '@jointly/kernel';
import { notFound } from '../../core/http/fault';
import { jointActions } from '../joint-actions/joint-action.fields';
import type { Viewer } from '../../core/rights/viewer';

/** @throws Fault NOT_FOUND */
export async function requireCluster(id: string, models: ReadModels): Promise<ClusterDocument> {
  const [cluster] = await models.directory.clustersById([id]);
  if (!cluster) throw notFound('cluster');
  return cluster;
}

/**
 * Returns the filter that limits figures to the joint actions of a cluster. If the association has only this cluster,
 * the filter is empty, since all joint actions belong to it.
 */
export async function findClusterScope(viewer: Viewer, clusterId: string, models: ReadModels): Promise<Scope> {
  const { total } = await models.directory.clusters({ first: 1 });
  return total === 1 ? {} : { action: await listClusterActions(viewer, clusterId, models) };
}

/** The ids of a cluster’s joint actions, the newest first. */
export async function listClusterActions(viewer: Viewer, clusterId: string, models: ReadModels): Promise<string[]> {
  return idsOf((await jointActions.answer(viewer, { first: wholeList.first, clusterId }, models)).nodes);
}
