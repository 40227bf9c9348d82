// Members say what they would take part in, before anything binds them.
import { accept } from '@jointly/kernel';
import { requiresMembership } from '../../authority';
import { leaverClusterCommand, memberClusterCommand } from '../commands';
import { isPlannedActivity } from './commands';
import { readinessFields } from './events';
import { toReadinessKey } from '../state';

export const StateReadiness = memberClusterCommand({
  type: 'StateReadiness',
  description:
    'A member says that it would take part in an activity of a cluster’s plan, such as a joint facility. It binds the member to nothing. One person is enough: it is the member’s own affair.',
  // A delegate who may commit the enterprise may also make statements that bind it to nothing, like this one.
  mandate: 'COMMIT',
  fields: readinessFields,
  allowed: [requiresMembership],
  rules: [isPlannedActivity],
  decide: ({ data }, { ready }) =>
    ready.has(toReadinessKey(data)) ? accept() : accept({ type: 'ClusterReadinessStated', data }),
});

export const WithdrawReadiness = memberClusterCommand({
  type: 'WithdrawReadiness',
  description:
    'A member no longer says that it would take part in an activity of a cluster’s plan. One person is enough: it is the member’s own affair.',
  mandate: 'COMMIT',
  fields: readinessFields,
  decide: ({ data }, { ready }) =>
    ready.has(toReadinessKey(data)) ? accept({ type: 'ClusterReadinessWithdrawn', data }) : accept(),
});

export const EndReadinessOfLeaver = leaverClusterCommand({
  type: 'EndReadinessOfLeaver',
  description: 'The system no longer counts a former member among those that would take part in an activity.',
  ends: ({ clusterId, ready }, { enterpriseId }) => {
    // Each key in `ready` is the enterprise's id followed by an activity.
    const keyPrefix = toReadinessKey({ enterpriseId, activity: '' });
    const activities = [...ready].filter((key) => key.startsWith(keyPrefix)).map((key) => key.slice(keyPrefix.length));
    return activities.map((activity) => ({
      type: 'ClusterReadinessLapsed',
      data: { clusterId, enterpriseId, activity },
    }));
  },
});
