import { morningOf } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast, type Scene } from '../founding';
import {
  buyersByDay,
  buyersTarget,
  describeYear,
  endedActivities,
  reportedYears,
  reportingMembers,
  trainings,
  weaversPlan,
} from '../story/weavers-plan';

/** The weavers' agent records their plan now, and its progress as the clock moves on. */
export async function followPlan({ cast, clock }: Scene): Promise<void> {
  const { by, clusterId } = cast;
  const schedule = (day: string, mutation: string, input: object) =>
    clock.at(morningOf(day), () => by.agent.do(mutation, { clusterId, ...input }));
  await by.agent.do('adoptClusterPlan', { clusterId, ...weaversPlan });
  for (const { on, ...ending } of endedActivities) schedule(on, 'markClusterActivity', ending);
  for (const { on, members, ...training } of trainings) {
    const enterpriseIds = members.map((member) => requireMember(cast, member).enterpriseId);
    const evidence = paper(`Signed list of ${on}`);
    schedule(on, 'recordTraining', { ...training, enterpriseIds, heldAt: morningOf(on), evidence });
  }
  for (const [day, count] of Object.entries(buyersByDay)) {
    const source = { method: 'Counted in the order book', evidence: paper(`Buyers on ${day}`) };
    schedule(day, 'reportClusterFigure', {
      name: buyersTarget,
      value: `${count}`,
      countedAt: morningOf(day),
      ...source,
    });
  }
  for (const year of reportedYears) clock.at(morningOf(`${year + 1}-01-20`), () => reportYear(cast, year));
}

async function reportYear(cast: Cast, year: number): Promise<void> {
  const { clusterId } = cast;
  for (const member of reportingMembers) {
    const { by, enterpriseId } = requireMember(cast, member);
    await by.do('reportFirmFigures', { clusterId, enterpriseId, year, ...describeYear(member, year) });
  }
  await cast.by.agent.do('publishFirmTotals', { clusterId, year });
}
