import { without } from 'es-toolkit';
import { bookkeepingRoles, everMandated, isDelegateOfAnother } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadEnterprise } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

/** Whether a member for which no other officer ever acted has a delegate, who could be the third person. */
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

export const lacksStandIn = async (viewer: Viewer, models: ReadModels): Promise<boolean> =>
  !(await viewer.once(hasStandIn, viewer.association, () => hasStandIn(viewer, models)));
