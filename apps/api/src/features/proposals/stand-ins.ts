// Says whether an association has enough people for an approval. If the other officers have a stake in a matter, the
// delegate of an uninvolved member can approve in their place. That delegate is called a stand-in.
import { without } from 'es-toolkit';
import { bookkeepingRoles, everMandated, isDelegateOfAnother } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadEnterprise } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

/**
 * Whether a delegate could stand in. It can't be the viewer, a coordinator or a treasurer, and no other officer may
 * ever have acted for its firm.
 */
async function hasStandIn({ officers, bookkeepers, person }: Viewer, models: ReadModels): Promise<boolean> {
  const now = models.clock.now();
  for (const { enterpriseId, personId: actor, endedAt } of await models.directory.mandates()) {
    if (endedAt || actor === person || bookkeepers.includes(actor)) continue;
    const member = await loadEnterprise(enterpriseId, models);
    const isOfficersFirm = officers.some((officer) => officer !== actor && everMandated(member, officer));
    if (!isOfficersFirm && isDelegateOfAnother(member, { actor, now })) return true;
  }
  return false;
}

/** Whether there are too few other officers for the approvals that the viewer's large award or record needs. */
export const lacksAwardApprovers = (viewer: Viewer): boolean =>
  without(viewer.officersAs([...bookkeepingRoles, 'AWARD_COMMITTEE']), viewer.person).length <
  viewer.rules.awardApprovals;

/** Whether nobody could stand in. The answer is computed once for each viewer. */
export const lacksStandIn = async (viewer: Viewer, models: ReadModels): Promise<boolean> =>
  !(await viewer.once(hasStandIn, viewer.association, () => hasStandIn(viewer, models)));
