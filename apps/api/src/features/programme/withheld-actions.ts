// An officer with a firm of their own gets no totals of a joint action of one or two members. Sums over several joint
// actions leave these out too. Otherwise the officer could subtract all the others.
import { difference, uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { idsOf } from '@jointly/kernel';
import { history, type Scope } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import type { Viewer } from '../../core/rights/viewer';
import { requireLatest } from '../../core/queries/stopped-models';

async function listAllActions(models: ReadModels): Promise<string[]> {
  await requireLatest([history], models);
  return uniq([...idsOf(await models.history.events.titled()), ...idsOf(await models.results.actions())]);
}

/** Whether the viewer sees only totals, and acts for an enterprise. */
export const isCompetingOfficer = async (viewer: Viewer): Promise<boolean> =>
  viewer.seesTotals && !viewer.seesMembers && (await viewer.ownEnterprises()).length > 0;

/** The joint actions whose totals are withheld from an officer who sees other totals. */
export async function listWithheldActions(viewer: Viewer, models: ReadModels): Promise<string[]> {
  if (!(await isCompetingOfficer(viewer))) return [];
  return filterAsync(await listAllActions(models), async (id) => !(await viewer.within(id)).seesTotals);
}

/** Leaves the withheld joint actions out of a sum over all members. */
export async function withoutWithheld(viewer: Viewer, scope: Scope, models: ReadModels): Promise<Scope> {
  const isAlreadyChecked = scope.enterprise !== undefined || typeof scope.action === 'string';
  const withheldIds = isAlreadyChecked ? [] : await listWithheldActions(viewer, models);
  if (withheldIds.length === 0) return scope;
  const actionIds = [scope.action ?? (await listAllActions(models))].flat();
  return { ...scope, action: difference(actionIds, withheldIds) };
}
