import { everMandated, isDelegateOfAnother } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadEnterprise } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

/** Whether a member for which no other officer ever acted has a delegate, who could be the third person. */
export async function hasStandIn({ officers, bookkeepers }: Viewer, models: ReadModels): Promise<boolean> {
  const now = models.clock.now();
  for (const { enterpriseId, personId: actor, endedAt } of await models.directory.mandates()) {
    if (endedAt || bookkeepers.includes(actor)) continue;
    const member = await loadEnterprise(enterpriseId, models);
    const isOfficersFirm = officers.some((officer) => officer !== actor && everMandated(member, officer));
    if (!isOfficersFirm && isDelegateOfAnother(member, { actor, now })) return true;
  }
  return false;
}
