import { money, type DomainEvent, type PersonId } from '@jointly/kernel';
import { OpenCampaign, ProposeCampaignBudget } from '../kinds/campaign/budget';
import { ChangeRules } from '../parties/association/rule-changes';
import { GrantRole } from '../parties/association/officers';
import { AdmitMember, EndMembership, RegisterEnterprise } from '../parties/enterprise/commands';
import { CorrectEntry } from '../parties/entry/commands';
import { associationStream } from '../framework/streams';
import { CreateCluster } from '../programme/commands';
import { RecordClusterStudy } from '../programme/plan/commands';
import {
  clusterCreated,
  coordinator,
  founded,
  given,
  hawi,
  oilCluster,
  personRegistered,
  associationWith,
  roleGranted,
  stranger,
  memberId,
  Story,
  testAssociation,
} from '../testing';

const evidence = { uri: 'file:study.pdf', sha256: 'a'.repeat(64) };
const study = { strengths: ['Old trade'], weaknesses: [], opportunities: [], threats: [], hindrances: [], evidence };
const weavers = 'cluster_weavers';
const weaving: DomainEvent = { ...clusterCreated, data: { ...clusterCreated.data, clusterId: weavers } };

describe('a role that is limited to a cluster', () => {
  const limits = { clusterIds: [oilCluster] };
  const agent = { association: associationWith(roleGranted(hawi, 'CDA', limits)) };

  it('gives rights in that cluster only', () => {
    const by = { actor: hawi };
    given(clusterCreated)
      .known(agent)
      .when(RecordClusterStudy, { clusterId: oilCluster, ...study }, by)
      .then({ type: 'ClusterStudied', data: { clusterId: oilCluster, ...study } });
    given(weaving)
      .known(agent)
      .when(RecordClusterStudy, { clusterId: weavers, ...study }, by)
      .refuses('NOT_PERMITTED');
  });

  it('lets a coordinator open and steer joint actions there, and change nothing of the association', () => {
    const association = [founded(), roleGranted(coordinator, 'COORDINATOR'), roleGranted(hawi, 'COORDINATOR', limits)];
    const by = { actor: hawi };
    const fair = { title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
    const opens = (clusterId: string) =>
      given()
        .known({ association, cluster: [clusterCreated] })
        .when(OpenCampaign, { ...fair, clusterId }, by);
    const opened = opens(oilCluster);
    const campaignId = opened.events[0]!.data['campaignId'] as string;
    const lines = [{ name: 'Stand', amount: money(5_000, 'ETB') }];
    const budget = { campaignId, lines, assetIds: [], evidence };
    expect(
      given(...opened.events)
        .known({ association })
        .when(ProposeCampaignBudget, budget, by).refusal,
    ).toBeUndefined();
    opens(weavers).refuses('NOT_PERMITTED');
    given(...association)
      .when(ChangeRules, { awardApprovals: 2 }, by)
      .refuses('NOT_PERMITTED');
    const town = { name: 'Town', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' } as const;
    given().known({ association }).when(CreateCluster, town, by).refuses('NOT_PERMITTED');
  });

  it('does not let a coordinator admit, change or remove members, not even those of that cluster', () => {
    const story = new Story();
    story.world.tell(associationStream(testAssociation), roleGranted(hawi, 'COORDINATOR', limits));
    const enterpriseId = memberId(1);
    const former = memberId(2);
    story.does(EndMembership, { enterpriseId: former, reason: 'It left.' });
    const entry = { name: 'Fana Oil', kind: 'FIRM', size: 'MICRO', sector: 'Oil', clusterId: oilCluster } as const;
    const answers = [
      story.tries(CorrectEntry, { id: enterpriseId, name: 'Another name' }, hawi),
      story.tries(EndMembership, { enterpriseId, reason: 'I say so.' }, hawi),
      story.tries(AdmitMember, { enterpriseId: former }, hawi),
      story.tries(RegisterEnterprise, { ...entry, enterpriseId: memberId(9), legalIdentity: 'h'.repeat(20) }, hawi),
    ];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(Array(4).fill('NOT_PERMITTED'));
    story.does(CorrectEntry, { id: oilCluster, name: 'Oil pressers' }, hawi);
  });

  it('can be granted only to a coordinator or a cluster development agent', () => {
    const grants = (personId: PersonId, role: 'COORDINATOR' | 'TREASURER' | 'CDA') =>
      given(founded(), roleGranted(coordinator, 'COORDINATOR'), roleGranted(hawi, 'CDA', limits))
        .known({ person: [personRegistered(personId)] })
        .when(GrantRole, { personId, role, ...limits });
    grants(stranger, 'CDA').then({
      type: 'RoleGranted',
      data: { personId: stranger, role: 'CDA', ...limits, awaitsConfirmation: true },
    });
    grants(stranger, 'TREASURER').refuses('SCOPE_NOT_ALLOWED');
    grants(coordinator, 'COORDINATOR').refuses('LAST_COORDINATOR');
    grants(hawi, 'COORDINATOR').refuses('CDA_IS_IMPARTIAL');
  });
});
