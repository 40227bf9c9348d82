import { later, type EnterpriseId } from '@jointly/kernel';
import type { FeedGrant } from '@jointly/privacy';
import { directory, sharedAssets } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Fault, notFound } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { lifetime, mandateOf } from './feed-access';

interface FeedAsked {
  readonly assetId?: string | null;
  readonly enterpriseId?: string | null;
}

/** The access that a feed's address gives. @throws Fault */
export const feedGrant = defineQuery({
  waitsFor: [sharedAssets.name, directory.name],
  answer: async (viewer, { assetId, enterpriseId }: FeedAsked, models): Promise<FeedGrant> => {
    if (assetId && enterpriseId) throw inputFault('Name an asset or an enterprise, not both.');
    if (assetId) return grantOfAsset(viewer, assetId, models);
    if (enterpriseId) return grantOfEnterprise(viewer, enterpriseId as EnterpriseId, models);
    throw inputFault('Name an asset or an enterprise.');
  },
});

const inputFault = (message: string): Fault => new Fault('BAD_USER_INPUT', message, 200, { field: 'assetId' });

/** Officers and custodians get access by their role. For others, the access ends with their mandate (`under`). */
async function grantOfAsset(viewer: Viewer, id: string, models: ReadModels): Promise<FeedGrant> {
  const asset = await models.sharedAssets.asset(id);
  if (!asset) throw notFound('shared asset');
  const grant = grantOf(viewer, { kind: 'ASSET', id }, models);
  if (viewer.hasOffice || asset.custodianIds.includes(viewer.person)) return grant;
  const under = await mandateOf(viewer, await viewer.ownEnterprises(models.directory), models);
  if (!under)
    throw new Fault('FORBIDDEN', 'Only people with a role, or who act for an enterprise, can have a calendar.');
  return { ...grant, under };
}

async function grantOfEnterprise(viewer: Viewer, id: EnterpriseId, models: ReadModels): Promise<FeedGrant> {
  const grant = grantOf(viewer, { kind: 'ENTERPRISE', id }, models);
  const under = await mandateOf(viewer, [id], models);
  if (under) return { ...grant, under };
  if (!viewer.seesMembers || !(await isKnown(id, models))) throw notFound('enterprise');
  return grant;
}

const isKnown = async (id: EnterpriseId, { directory }: ReadModels): Promise<boolean> =>
  (await directory.enterprisesById([id])).length > 0;

const grantOf = ({ association, person }: Viewer, of: FeedGrant['of'], { clock }: ReadModels): FeedGrant => ({
  association,
  person,
  of,
  expiresAt: later(clock.now(), lifetime),
});
