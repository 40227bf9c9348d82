// Which figures a viewer may see. A person sees totals through a role (`seesTotals`), or through an audit permit.
import type { Participation } from '@jointly/indicators';
import { earliest, ifSet, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { Scope } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { inspect, isFull } from '../../core/rights/inspect';
import { forbidden } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import { requireCluster, findClusterScope } from '../programme/cluster-actions';
import type { ScopeArgs } from './scope.args';

/**
 * Whether the viewer reads as an auditor, so that the permit's period applies. That is so if the person has no role that
 * sees totals, or if the permit covers the joint action or the book that is read (`isAuditing`).
 */
const readsByPermit = ({ permit, seesTotals, isAuditing }: Viewer): boolean =>
  permit !== undefined && (isAuditing || !seesTotals);

/**
 * Checks the viewer's rights, and returns the scope, which says whose figures are added up. The figures of one
 * enterprise are for viewers who may see that enterprise. The totals of all members are for people with a role.
 * @throws Fault
 */
export async function requireScope(person: Viewer, args: ScopeArgs, models: ReadModels): Promise<Scope> {
  const { enterpriseId, actionId, clusterId } = args;
  // Roles that are limited to other clusters or joint actions do not count here. Without an id, no limited role counts.
  const viewer = await person.within(actionId ?? clusterId ?? '');
  if (clusterId) await requireCluster(clusterId, models);
  const scope = {
    ...(clusterId && (await findClusterScope(viewer, clusterId, models))),
    ...(enterpriseId && { enterprise: enterpriseId as EnterpriseId }),
    ...(actionId && { action: actionId }),
  };
  // Auditors see the period that their permit covers, and `inspect` records what they look at.
  if (readsByPermit(viewer)) {
    const { start } = await inspect(viewer, { at: 'FIGURES', about: actionId ?? clusterId ?? enterpriseId }, models);
    return { ...scope, ...ifSet({ start }) };
  }
  if (enterpriseId) await viewer.mustSee(enterpriseId);
  if (!enterpriseId && !viewer.seesTotals)
    throw forbidden('Only people with a role can see the figures of all members together. Name your enterprise.');
  return scope;
}

/**
 * Checks that the viewer may see a figure of an enterprise that follows from all its joint actions at all times. An
 * auditor's look is recorded.
 * @throws Fault NOT_FOUND
 */
export async function requireWholeRecord(viewer: Viewer, enterpriseId: string, models: ReadModels): Promise<void> {
  const needsPermit = viewer.permit && isFull(viewer.permit.scope) && !(await viewer.sees(enterpriseId));
  if (needsPermit) await inspect(viewer, { at: 'FIGURES', about: enterpriseId }, models);
  else await viewer.mustSee(enterpriseId);
}

/** Returns the end of an auditor's permit, after which everything is hidden. Undefined if no permit applies. */
const findPermitEnd = (viewer: Viewer): Instant | undefined =>
  readsByPermit(viewer) ? viewer.permit?.scope.end : undefined;

/** The moment itself, or the end of the viewer's permit if that is earlier. */
export function limitToPermit(viewer: Viewer, moment: Instant): Instant {
  const permitEnd = findPermitEnd(viewer);
  return permitEnd ? earliest(moment, permitEnd) : moment;
}

/** The moment for which a figure is computed. Undefined stands for now. */
export const permittedMoment = (viewer: Viewer, { asOf }: ScopeArgs): Instant | undefined =>
  asOf ? limitToPermit(viewer, asOf) : findPermitEnd(viewer);

/** Removes the figures of single enterprises for viewers who may not see them. */
export const visibleFigure = <Figure extends Participation>(
  viewer: Viewer,
  { enterprise }: Scope,
  figure: Figure,
): Figure => {
  const isAboutOneEnterprise = enterprise !== undefined;
  const hasFullPermit = viewer.permit && isFull(viewer.permit.scope);
  const maySeeMembers = viewer.seesMembers || readsByPermit(viewer) || hasFullPermit || isAboutOneEnterprise;
  return { ...figure, members: maySeeMembers ? figure.members : [] };
};
