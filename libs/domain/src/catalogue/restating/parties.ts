// These commands replace a person's role, or a cluster's plan, study or training. If one of the `fields` is left out,
// as by an older program, it keeps the value that `findEarlier` finds.
import { GrantRole } from '../../parties/association/officers';
import { isInForce, isLimited } from '../../party-states/association/roles';
import { AdoptClusterPlan, CorrectTraining, RecordClusterStudy } from '../../programme';
import { ifExisting, keeps } from './keeping';

export const ofRoles = [
  keeps(GrantRole, {
    fields: ['clusterIds', 'actionIds', 'scope.coversLateEntries'],
    findEarlier(association, { data, now }) {
      const held = ifExisting(association)?.grants.find(
        (grant) => grant.personId === data.personId && grant.role === data.role && isInForce(grant, now),
      );
      // Nothing is kept if the command sets its own limits, or another period for an auditor. The earlier values could
      // then give the person more rights than the sender meant.
      const hasSamePeriod = held?.scope?.start === data.scope?.start && held?.scope?.end === data.scope?.end;
      return hasSamePeriod && !isLimited(data) ? held : undefined;
    },
  }),
];

export const ofClusters = [
  keeps(AdoptClusterPlan, {
    fields: ['targets.*.every', 'targets.*.forWhom', 'targets.*.isLowerBetter', 'targets.*.reporterId'],
    findEarlier(cluster, { data }) {
      const earlierTargets = ifExisting(cluster)?.targets ?? [];
      return { targets: data.targets.map(({ name }) => earlierTargets.find((target) => target.name === name)) };
    },
  }),
  keeps(RecordClusterStudy, {
    fields: ['capacities', 'demand'],
    findEarlier: (cluster) => ifExisting(cluster)?.study,
  }),
  keeps(CorrectTraining, {
    fields: ['guestIds', 'trainerId'],
    findEarlier: (cluster, { data }) => ifExisting(cluster)?.trainings?.get(data.trainingId),
  }),
];
