import { instant, type DomainEvent } from '@jointly/kernel';
import {
  clusterCreated,
  coordinator,
  delegateAppointed,
  enterpriseRegistered,
  given,
  hawi,
  memberAdmitted,
  oilCluster,
  press,
  associationWith,
  supplierRegistered,
} from '../../testing';
import { AgreeOnDuty, SettleDuty } from './duty-commands';
import { AdoptClusterPlan } from '../plan/commands';
import { StateReadiness, WithdrawReadiness } from '../plan/readiness';

const evidence = { uri: 'file:agreement.pdf', sha256: 'a'.repeat(64) };
const association = associationWith();

describe('a duty that a cluster’s partner agreed to', () => {
  const municipality = 'supplier_municipality';
  const road = {
    clusterId: oilCluster,
    supplierId: municipality,
    task: 'Pave the road',
    dueAt: instant('2026-06-30T21:00:00Z'),
  };
  const agree = (...register: DomainEvent[]) =>
    given(clusterCreated)
      .known({ association, supplier: register })
      .when(AgreeOnDuty, { ...road, evidence });

  it('can be marked as missed, or as still open', () => {
    const agreed = agree(supplierRegistered(municipality));
    const dutyId = agreed.events[0]!.data['dutyId'] as string;
    agreed.then({ type: 'ClusterDutyAgreed', data: { ...road, evidence, dutyId } });
    const which = { clusterId: oilCluster, dutyId };
    const settle = (outcome: 'KEPT' | 'MISSED' | 'OPEN') =>
      given(clusterCreated, ...agreed.events)
        .known({ association })
        .when(SettleDuty, { ...which, outcome });
    settle('MISSED').then({ type: 'ClusterDutySettled', data: { ...which, outcome: 'MISSED' } });
    settle('OPEN').then({ type: 'ClusterDutySettled', data: { ...which, outcome: 'OPEN' } });
    given(clusterCreated)
      .known({ association })
      .when(SettleDuty, { ...which, outcome: 'KEPT' })
      .refuses('NOT_FOUND');
  });

  it('is refused with NOT_FOUND if the partner is not registered', () => {
    agree().refuses('NOT_FOUND');
  });
});

describe('a member’s statement that it is ready for a planned activity', () => {
  const activities = [{ name: 'Joint cutting facility', actionIds: [] }];
  const plan = { clusterId: oilCluster, vision: 'Export', endsAt: instant('2027-01-01T00:00:00Z'), activities };
  const adopted = given(clusterCreated)
    .known({ association })
    .when(AdoptClusterPlan, { ...plan, objectives: [], targets: [] });
  const enterprise = [enterpriseRegistered(), memberAdmitted(), delegateAppointed(hawi)];
  const planned = () => adopted.next.known({ association, enterprise });
  const ready = { clusterId: oilCluster, enterpriseId: press, activity: 'Joint cutting facility' };
  const consent = { how: 'DELEGATE', mandateId: `mandate_${hawi}` };

  it('can be made and withdrawn by the member’s delegate', () => {
    const stated = planned().when(StateReadiness, ready, { actor: hawi });
    stated.then({ type: 'ClusterReadinessStated', data: { ...ready, consent } });
    stated.next.when(StateReadiness, ready, { actor: hawi, key: 'again' }).then();
    const withdrawn = stated.next.when(WithdrawReadiness, ready, { actor: hawi });
    withdrawn.then({ type: 'ClusterReadinessWithdrawn', data: { ...ready, consent } });
    withdrawn.next.when(WithdrawReadiness, ready, { actor: hawi, key: 'again' }).then();
    planned()
      .when(StateReadiness, { ...ready, activity: 'Refinery' }, { actor: hawi })
      .refuses('NOT_FOUND');
  });

  it('is refused without evidence if a coordinator enters it for the member', () => {
    planned().when(StateReadiness, ready, { actor: coordinator }).refuses('EVIDENCE_NEEDED');
    const stated = planned().when(StateReadiness, { ...ready, evidence }, { actor: coordinator });
    stated.then({
      type: 'ClusterReadinessStated',
      data: { ...ready, consent: { how: 'RECORDED_ON_BEHALF', evidence } },
    });
  });
});
