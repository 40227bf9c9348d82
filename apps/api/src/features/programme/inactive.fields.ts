// The members that a development agent should visit: those that never took part, and those that have stopped.
import { Type, type Static } from '@sinclair/typebox';
import { orderBy } from 'es-toolkit';
import { calendarLater, enterpriseIdSchema, instantSchema, localTime } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, instant, later, latest, nullable, type Instant } from '@jointly/kernel';
import { clusterShape, defineDocument, directory, facts, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { listMembersDuring } from '../../core/queries/members-during';
import { requireAssociation } from '../../core/queries/states';
import { nullIfHidden } from './period.args';

const monthsUntilStopped = 6;

const memberShape = defineDocument('AbsentMember', 'A member that takes no part in joint actions.', {
  enterpriseId: described(enterpriseIdSchema, 'The member, as the register lists it.'),
  lastActiveAt: nullable(instantSchema, 'The start of the month in which it last took part. Null if it never did.'),
  lastVisitedAt: nullable(instantSchema, 'Its latest visit or training in this cluster. Null if it had none.'),
});

const inactivityShape = defineDocument('ClusterInactivity', 'The present members that take no part in joint actions.', {
  neverTookPart: described(Type.Integer(), 'How many never did anything that counts in `ResultRow.participants`.'),
  stopped: described(Type.Integer(), `How many did, but not in the last ${monthsUntilStopped} months.`),
  members: described(
    Type.Array(memberShape),
    'These members, the most recently active first. Only for coordinators and treasurers, and for development agents if the rule `networkNames` allows it.',
  ),
});

/** Reads when each member last took part, in any cluster. What a duplicate entry did counts for the original. */
async function readLastDeeds(models: ReadModels): Promise<Map<string, Instant>> {
  const { entries } = await models.directory.enterprises(wholeList);
  const originalIds = new Map(entries.map(({ id, originalId }) => [id, originalId]));
  const lastDeeds = new Map<string, Instant>();
  for (const { enterprise, amounts, at } of await models.results.lines()) {
    if (!enterprise || !amounts.deeds) continue;
    const member = originalIds.get(enterprise) ?? enterprise;
    lastDeeds.set(member, latest(lastDeeds.get(member) ?? at, at));
  }
  return lastDeeds;
}

async function listInactiveMembers(clusterId: string, models: ReadModels): Promise<Static<typeof memberShape>[]> {
  const { timeZone } = await requireAssociation(models);
  const now = models.clock.now();
  const activeSince = calendarLater(now, { months: -monthsUntilStopped }, timeZone);
  const { entries } = await models.directory.enterprises(wholeList, { clusterId, membership: 'MEMBER' });
  const lastDeeds = await readLastDeeds(models);
  const trainings = await models.directory.trainings(clusterId);
  // The day would tell in which joint action the member took part.
  const startOfMonth = (at: Instant) =>
    instant(localTime(at, timeZone).with({ day: 1 }).startOfDay().epochMilliseconds);
  return listMembersDuring(entries, { from: now, until: later(now, 1) }).flatMap((enterpriseId) => {
    const lastDeed = lastDeeds.get(enterpriseId);
    if (lastDeed && lastDeed >= activeSince) return [];
    const lastVisit = trainings.findLast(
      ({ enterpriseIds, heldAt }) => heldAt <= now && enterpriseIds.includes(enterpriseId),
    );
    return {
      enterpriseId,
      lastActiveAt: lastDeed ? startOfMonth(lastDeed) : null,
      lastVisitedAt: lastVisit?.heldAt ?? null,
    };
  });
}

export const inactivity = defineField(clusterShape, 'inactivity', {
  description: `Its members that never took part, or have stopped. ${nullIfHidden}`,
  type: inactivityShape,
  nullable: true,
  cost: 500,
  waitsFor: [facts, directory],
  async answer(viewer, { id }, models): Promise<Static<typeof inactivityShape> | null> {
    if (!viewer.seesTotals) return null;
    const members = await listInactiveMembers(id, models);
    const stopped = members.filter(({ lastActiveAt }) => lastActiveAt).length;
    return {
      neverTookPart: members.length - stopped,
      stopped,
      members: viewer.seesNetworkNames ? orderBy(members, [({ lastActiveAt }) => lastActiveAt ?? ''], ['desc']) : [],
    };
  },
});
