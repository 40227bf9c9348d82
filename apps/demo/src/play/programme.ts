import type { Instant } from '@jointly/kernel';
import { inParallel } from '../actor';
import { paper } from '../evidence';
import type { Cast } from '../founding';
import {
  activitiesWith,
  committee,
  comparison,
  decided,
  jobs,
  oilTest,
  programme,
  refinery,
  study,
  university,
} from '../story/programme';

/** The agent records the plan that the members agreed on, the number of jobs at its start, and the first training. */
export async function planAhead(cast: Cast): Promise<void> {
  const { by, clusterId, members } = cast;
  await by.agent.do('reportClusterFigure', { clusterId, ...jobs, evidence: paper('Survey of jobs') });
  await revisePlan(cast, []);
  const enterpriseIds = members.slice(0, 24).map(({ enterpriseId }) => enterpriseId);
  await by.agent.do('recordTraining', { clusterId, ...oilTest, enterpriseIds, evidence: paper('Signed list') });
}

/** Adopts a new version of the cluster's plan, which lists these purchases under its activity of buying seed. */
export async function revisePlan({ by: { agent }, clusterId }: Cast, purchases: readonly string[]): Promise<void> {
  await agent.do('adoptClusterPlan', { clusterId, ...programme, activities: activitiesWith(...purchases) });
}

/**
 * A study and a steering committee prepare the next joint action, a refinery. The university agrees to compare sites
 * for it, and some members say that they would take part.
 */
export async function prepareRefinery({ by, clusterId, members }: Cast, heldAt: Instant): Promise<void> {
  const { agent, coordinator } = by;
  await agent.do('recordClusterStudy', { clusterId, ...study, evidence: paper('Study of the cluster') });
  await agent.do('seatClusterBody', { clusterId, ...committee });
  const minutes = { body: committee.body, heldAt, decided, evidence: paper('Minutes of the committee') };
  await agent.do('recordClusterMinutes', { clusterId, ...minutes });
  const supplierId = await coordinator.create('registerSupplier', university, 'supplierId');
  await agent.do('agreeOnDuty', { clusterId, supplierId, ...comparison, evidence: paper('Agreement') });
  await inParallel(members.slice(0, 17), (member) =>
    member.by.do('stateReadiness', { clusterId, enterpriseId: member.enterpriseId, activity: refinery.name }),
  );
}
