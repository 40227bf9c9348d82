import { later, type EnterpriseId } from '@jointly/kernel';
import type { FeedGrant } from '@jointly/privacy';
import { directory, sharedAssets } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Fault, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { lifetime, mandateOf } from './feed-access';
import { CalendarFeed, CalendarFeedArgs } from './feed-types';
import { CalendarFeeds } from './feeds.service';

/** The access that a feed's address gives. @throws Fault */
const feedGrant = defineQuery({
  waitsFor: [sharedAssets, directory],
  answer: async (viewer, { assetId, enterpriseId }: CalendarFeedArgs, models): Promise<FeedGrant> => {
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

export const calendarFeed = defineField('Query', 'calendarFeed', {
  description:
    'An address for calendar programs, with the times when an asset is taken or an enterprise’s bookings. It ends with the mandate or the role under which it was given, and when the person is erased.',
  type: CalendarFeed,
  args: CalendarFeedArgs,
  inject: [CalendarFeeds],
  async resolve(args, { ask }, feeds): Promise<CalendarFeed> {
    const grant = await ask(feedGrant, args);
    return { path: feeds.addressOf(grant), expiresAt: grant.expiresAt };
  },
});
