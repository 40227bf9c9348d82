import { clusterCreated, given, oilCluster, associationWith, roleGranted, stranger } from '../testing';
import { CreateCluster } from './commands';
import { ChangeClusterStage, ConfirmClusterStage, RejectClusterStage } from './stage';

const known = { association: associationWith() };
const oil = {
  name: 'Oil pressers of Addis Ababa',
  sector: 'Edible oil',
  territory: 'Addis Ababa',
  stage: 'PRE_CLUSTER' as const,
};

describe('a cluster', () => {
  it('is created by a coordinator, and a repeated command records nothing', () => {
    const outcome = given().known(known).when(CreateCluster, oil);
    outcome.then({
      type: 'ClusterCreated',
      data: { clusterId: expect.stringMatching(/^cluster_[0-9a-f]{32}$/) as string, ...oil },
    });
    outcome.next.when(CreateCluster, oil).then();
  });

  it('can’t be created by a person without a role', () => {
    given().known(known).when(CreateCluster, oil, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('is not created in an association that does not exist', () => {
    given().when(CreateCluster, oil).refuses('NOT_FOUND');
  });

  it('records the old and the new stage when its stage is changed', () => {
    given(clusterCreated)
      .known(known)
      .when(ChangeClusterStage, { clusterId: oilCluster, stage: 'UNDERPERFORMING' })
      .then({
        type: 'ClusterStageChanged',
        data: { clusterId: oilCluster, from: 'PRE_CLUSTER', to: 'UNDERPERFORMING' },
      });
  });

  it('can’t have its stage changed by a person without a role', () => {
    given(clusterCreated)
      .known(known)
      .when(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING' }, { actor: stranger })
      .refuses('NOT_PERMITTED');
  });

  it('can’t be changed to the stage that it already has', () => {
    const outcome = given(clusterCreated)
      .known(known)
      .when(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING' });
    outcome.next.when(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING' }).refuses('STAGE_UNCHANGED');
  });

  describe('a change of a cluster’s stage with evidence', () => {
    const evidence = { uri: 'file:study.pdf', sha256: 'a'.repeat(64) };
    const two = { association: associationWith(roleGranted(stranger, 'TREASURER')) };
    const propose = () =>
      given(clusterCreated)
        .known(two)
        .when(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING', evidence });
    const idIn = ({ events }: ReturnType<typeof propose>) => events[0]!.data['stageId'] as string;
    const another = { actor: stranger };

    it('waits for another person, who confirms or rejects it', () => {
      const proposed = propose();
      const which = { clusterId: oilCluster, stageId: idIn(proposed) };
      proposed.next.when(ConfirmClusterStage, which).refuses('SAME_PERSON');
      proposed.next.when(ConfirmClusterStage, { ...which, stageId: 'stage_other' }, another).refuses('NOT_FOUND');
      proposed.next
        .when(ConfirmClusterStage, which, another)
        .then({ type: 'ClusterStageChanged', data: { ...which, from: 'PRE_CLUSTER', to: 'PERFORMING' } });
      const rejected = proposed.next.when(RejectClusterStage, which, another);
      rejected.then({ type: 'ClusterStageRejected', data: which });
      rejected.next.when(ConfirmClusterStage, which, another).refuses('NOT_FOUND');
    });

    it('once confirmed, causes a later change without evidence to be refused', () => {
      const proposed = propose();
      const back = { clusterId: oilCluster, stage: 'UNDERPERFORMING' as const };
      proposed.next
        .when(ConfirmClusterStage, { clusterId: oilCluster, stageId: idIn(proposed) }, another)
        .next.when(ChangeClusterStage, back)
        .refuses('EVIDENCE_NEEDED');
    });
  });

  it('is refused for a cluster that does not exist', () => {
    given().known(known).when(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING' }).refuses('NOT_FOUND');
  });
});
