import type { Aggregate } from '@jointly/kernel';
import { collectCommands } from '../framework/collect';
import * as bodies from './bodies/commands';
import * as clusters from './commands';
import { PublishFirmTotals } from './firm-reports/commands';
import * as duties from './partners/duty-commands';
import * as twinning from './partners/twinning-commands';
import * as plan from './plan/commands';
import * as readiness from './plan/readiness';
import * as stage from './stage';
import { evolveCluster, type ClusterEvent, type ClusterState } from './state';
import * as trainings from './trainings/commands';

export * from './bodies/commands';
export * from './bodies/events';
export * from './commands';
export * from './partners/duty-commands';
export * from './partners/duty-events';
export * from './firm-reports/events';
export * from './firm-reports/commands';
export * from './lookups';
export * from './plan/events';
export * from './plan/commands';
export * from './plan/readiness';
export { refusal as programmeRefusal } from './refusals';
export * from './selection/commands';
export * from './selection/events';
export * from './stage';
export * from './events';
export * from './state';
export * from './trainings/events';
export * from './plan/study';
export * from './trainings/commands';
export * from './partners/twinning-events';
export * from './partners/twinning-commands';

export const cluster: Aggregate<ClusterState, ClusterEvent> = {
  category: 'cluster',
  initial: { status: 'ABSENT' },
  evolve: evolveCluster,
  commands: collectCommands({
    ...bodies,
    ...clusters,
    ...duties,
    ...plan,
    ...readiness,
    ...stage,
    ...trainings,
    PublishFirmTotals,
    ...twinning,
  }),
};
