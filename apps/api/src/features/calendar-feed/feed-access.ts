// Decides whether a calendar feed may still be read. The secret address of a feed contains a grant, which names the
// person who asked for the address, what the feed shows, and when the address expires.
import { isMandateInForce } from '@jointly/domain';
import { days, later, type EnterpriseId } from '@jointly/kernel';
import type { FeedGrant } from '@jointly/privacy';
import type { ReadModels } from '@jointly/installation';
import { loadEnterprise, loadPerson } from '../../core/queries/states';
import { Viewer } from '../../core/rights/viewer';

/** How long an address works: long enough for a season, and short enough that a forgotten one soon expires. */
export const lifetime = days(180);

/** The mandate under which a feed's address was given. */
type GrantingMandate = NonNullable<FeedGrant['under']>;

/**
 * Returns the viewer with whose rights the feed is read, or undefined if the address has stopped working. An address
 * works as long as the right under which it was created: the same mandate, a role in the association, or the custody of
 * the asset. A new mandate does not reactivate the address, since the address may have become known to others.
 */
export async function loadFeedViewer(grant: FeedGrant, models: ReadModels): Promise<Viewer | undefined> {
  const { person, under: grantingMandate, expiresAt } = grant;
  if (models.clock.now() >= expiresAt) return undefined;
  const state = await loadPerson(person, models);
  if (state.status !== 'REGISTERED') return undefined;
  // Signing a person out ends the addresses that were made before, since a lost phone may have them.
  const createdAt = later(expiresAt, -lifetime);
  if (state.signedOutAt && state.signedOutAt > createdAt) return undefined;
  const viewer = await Viewer.of(person, models);
  const isRightInForce = grantingMandate
    ? await isMandateStillInForce(grantingMandate, models)
    : await isOfficeStillHeld(viewer, grant, models);
  return isRightInForce ? viewer : undefined;
}

async function isMandateStillInForce({ enterpriseId, mandateId }: GrantingMandate, models: ReadModels) {
  const state = await loadEnterprise(enterpriseId, models);
  const mandate = state.status === 'REGISTERED' ? state.mandates.get(mandateId) : undefined;
  return mandate !== undefined && isMandateInForce(mandate, models.clock.now());
}

/** Whether the person still has a role, or the custody of the asset, that lets them see what the feed shows. */
async function isOfficeStillHeld(viewer: Viewer, { of: subject }: FeedGrant, models: ReadModels): Promise<boolean> {
  if (subject.kind === 'ENTERPRISE') return viewer.seesMembers;
  if (viewer.seesTotals) return true;
  const asset = await models.sharedAssets.asset(subject.id);
  return asset?.custodianIds.includes(viewer.person) ?? false;
}

/** The first valid mandate of the person for one of these enterprises. */
export async function findMandate(
  { person }: Viewer,
  enterprises: readonly EnterpriseId[],
  models: ReadModels,
): Promise<GrantingMandate | undefined> {
  for (const enterpriseId of enterprises) {
    const state = await loadEnterprise(enterpriseId, models);
    if (state.status !== 'REGISTERED') continue;
    const mandate = state.mandates.find(
      (candidate) => candidate.personId === person && isMandateInForce(candidate, models.clock.now()),
    );
    if (mandate) return { enterpriseId, mandateId: mandate.mandateId };
  }
  return undefined;
}
