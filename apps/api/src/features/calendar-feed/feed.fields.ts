import { ID } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import { described, instantSchema, later, type EnterpriseId } from '@jointly/kernel';
import type { FeedGrant } from '@jointly/privacy';
import { defineDocument, directory, sharedAssets } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { badInput, forbidden, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { findMandate, lifetime } from './feed-access';
import { CalendarFeeds } from './feeds.service';

class CalendarFeedArgs {
  @OptionalArg(ID, 'The asset, for the times when it is taken. Give either this or an enterprise.')
  assetId?: string | null;

  @OptionalArg(ID, 'The enterprise, for its bookings of all assets.')
  enterpriseId?: string | null;
}

/** Checks the viewer's rights, and creates the grant that is encoded in a feed's secret address. @throws Fault */
const feedGrant = defineQuery({
  waitsFor: [sharedAssets, directory],
  async answer(viewer, { assetId, enterpriseId }: CalendarFeedArgs, models): Promise<FeedGrant> {
    if (assetId && enterpriseId) throw badInput('Name an asset or an enterprise, not both.', { field: 'assetId' });
    if (assetId) return createAssetGrant(viewer, assetId, models);
    if (enterpriseId) return createEnterpriseGrant(viewer, enterpriseId as EnterpriseId, models);
    throw badInput('Name an asset or an enterprise.', { field: 'assetId' });
  },
});

/**
 * Creates the grant for an asset's feed. Officers and custodians get access by their role. Other people need a mandate
 * for an enterprise. The grant names that mandate in `under`, and ends with it.
 */
async function createAssetGrant(viewer: Viewer, id: string, models: ReadModels): Promise<FeedGrant> {
  const asset = await models.sharedAssets.asset(id);
  if (!asset) throw notFound('shared asset');
  const grant = newGrant(viewer, { kind: 'ASSET', id }, models);
  if (viewer.seesTotals || asset.custodianIds.includes(viewer.person)) return grant;
  const mandate = await findMandate(viewer, await viewer.ownEnterprises(), models);
  if (!mandate)
    throw forbidden(
      'Only officers who see totals, custodians and people who act for an enterprise can have a calendar.',
    );
  return { ...grant, under: mandate };
}

async function createEnterpriseGrant(viewer: Viewer, id: EnterpriseId, models: ReadModels): Promise<FeedGrant> {
  const grant = newGrant(viewer, { kind: 'ENTERPRISE', id }, models);
  const mandate = await findMandate(viewer, [id], models);
  if (mandate) return { ...grant, under: mandate };
  if (!viewer.seesMembers) throw notFound('enterprise');
  const [enterprise] = await models.directory.enterprisesById([id]);
  if (!enterprise) throw notFound('enterprise');
  return grant;
}

const newGrant = ({ association, person }: Viewer, subject: FeedGrant['of'], { clock }: ReadModels): FeedGrant => ({
  association,
  person,
  of: subject,
  expiresAt: later(clock.now(), lifetime),
});

const feedShape = defineDocument(
  'CalendarFeed',
  'An iCalendar feed. Calendar programs send no token, so the address of the feed is secret.',
  {
    path: described(
      Type.String(),
      'Its address on this server: "/calendar/….ics". Anybody who has the address can read the calendar, so keep it secret like a password.',
    ),
    expiresAt: described(instantSchema, 'When the address expires. Ask for a new one then.'),
  },
);

export const calendarFeed = defineField('Query', 'calendarFeed', {
  description:
    'An address for calendar programs, with the times when an asset is taken or an enterprise’s bookings. It ends with the mandate or the role under which it was given, and when the person is erased.',
  type: feedShape,
  args: CalendarFeedArgs,
  inject: [CalendarFeeds],
  async resolve(args, { ask }, feeds): Promise<Static<typeof feedShape>> {
    const grant = await ask(feedGrant, args);
    return { path: feeds.addressOf(grant), expiresAt: grant.expiresAt };
  },
});
