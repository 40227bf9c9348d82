// For commands on other streams that name a cluster.
import type { StreamState } from '@jointly/kernel';
import type { PolicyOn } from '../authority';
import { noSuch } from '../framework/refusals';
import type { ClusterState } from './state';

export type ClusterLookups = { readonly cluster: StreamState<ClusterState> };

export const clusterExists: PolicyOn<ClusterLookups> = (_command, _state, { cluster }) =>
  cluster.state.status === 'ABSENT' ? noSuch('cluster', 'clusterId') : undefined;
