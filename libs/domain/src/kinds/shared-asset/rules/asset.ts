// Rules that several commands on shared assets have in common.
import type { AssociationId, Command, EnterpriseId, PersonId, Refusal, StreamState } from '@jointly/kernel';
import { noSuch } from '../../../framework/refusals';
import { hasRoleOrOffice, determinePlace, type AssociationLookups, type OnBehalf } from '../../../authority';
import type { ActionRule } from '../../../joint-action/commands-on';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { getOrThrow } from '../../../framework/get-or-throw';
import { refusal } from '../refusals';
import type { Asset, Booking, SharedAssetState } from '../state/asset';
import { isCorrectable } from '../state/old-bookings';
import { enterpriseStream } from '../../../framework/streams';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import type { ByEnterprise } from '../../../framework/lookups';

/** A rule about the asset itself. */
export type AssetRule<Data = unknown, Lookups = unknown> = ActionRule<Asset, Data, Lookups>;

/** The asset must not be retired. */
export const isShared: AssetRule = ({ status }) => (status === 'RETIRED' ? refusal('ASSET_RETIRED') : undefined);

/** Whether the asset was commissioned. Before that, nobody can have booked it. */
export const isInService = (asset: SharedAssetState): asset is Asset => 'commissionedAt' in asset;

export const isCommissioned: AssetRule = ({ commissionedAt }) =>
  commissionedAt ? undefined : refusal('ASSET_NOT_AVAILABLE');

/** The actor must be one of the asset's custodians, or a coordinator whose role is not limited to something else. */
export const isCustodianOrCoordinator: AssetRule<unknown, AssociationLookups> = (asset, command, known) =>
  asset.custodians.has(command.actor) ||
  hasRoleOrOffice(known, command, ['COORDINATOR'], determinePlace(asset, command.data))
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'a custodian of the asset or a coordinator' });

/**
 * Returns the streams of the enterprises that could owe something for a booking, because its cut-off has passed. Rules
 * need these streams to see who acts for the enterprises, since the asset's state may lack some delegates.
 */
export function lookUpUsers({ bookings }: Asset, association: AssociationId) {
  const bookingsPastCutOff = [...bookings.values()].filter(({ cutOffPassed }) => cutOffPassed);
  return Object.fromEntries(
    bookingsPastCutOff.map(({ enterpriseId }) => [enterpriseId, enterpriseStream(association, enterpriseId)]),
  );
}

/**
 * Returns the enterprises that the person acts or acted for, among those that `lookUpUsers` has loaded into `known`.
 */
export function findOwnUsers(known: object, person: PersonId): EnterpriseId[] {
  const enterpriseIds: EnterpriseId[] = [];
  // `known` also has other streams, such as the association's. Only an enterprise has mandates.
  for (const { state } of Object.values(known) as StreamState<EnterpriseState>[]) {
    if ('mandates' in state && everMandated(state, person)) enterpriseIds.push(state.enterpriseId);
  }
  return enterpriseIds;
}

/** Returns a refusal if the actor acts, or ever acted, for the enterprise of this use. */
export function ownUseRefusal({ delegates }: Asset, use: Booking | undefined, actor: PersonId, known = {}) {
  if (!use) return undefined;
  const isKnownDelegate = delegates.get(use.enterpriseId)?.has(actor);
  const actedForUser = isKnownDelegate || findOwnUsers(known, actor).includes(use.enterpriseId);
  return actedForUser ? refusal('OWN_MATTER') : undefined;
}

export interface OfBooking {
  readonly bookingId: string;
}

/**
 * Makes a rule about the booking that a command names. An earlier rule must refuse a booking that does not exist;
 * otherwise this one throws.
 */
export const onBooking =
  (rule: (booking: Booking, asset: Asset, command: Command<OfBooking>) => Refusal | undefined): AssetRule<OfBooking> =>
  (asset, command) =>
    rule(getOrThrow(asset.bookings, command.data.bookingId), asset, command);

export const noSuchBooking = noSuch('booking', 'bookingId');

/** The booking must exist and not have ended long ago. */
export const bookingIsKnown: AssetRule<OfBooking> = ({ bookings }, { data, now }) =>
  isCorrectable(bookings.get(data.bookingId), now) ? undefined : noSuchBooking;

/**
 * The booking must belong to the enterprise that the command names. The refusal is the same as for a booking that does
 * not exist, so it reveals nothing about others.
 */
export const isOwnBooking: AssetRule<OfBooking & ByEnterprise & OnBehalf> = ({ bookings }, { data, now }) => {
  const booking = bookings.get(data.bookingId);
  // `confirmed` is set when a second person confirms a command from a signed paper. The booking may be old by then.
  const isInTime = data.confirmed !== undefined || isCorrectable(booking, now);
  return isInTime && booking?.enterpriseId === data.enterpriseId ? undefined : noSuchBooking;
};

/** Custodians decide about bookings, unless they act for the enterprise of the booking. */
export const decidesForOthers = [isCustodianOrCoordinator, isOwnBooking, notInOwnMatter];
