// Rules that several commands on shared assets have in common.
import type { Command, EnterpriseId, PersonId, Refusal } from '@jointly/kernel';
import { noSuch } from '../../../framework/refusals';
import { hasRoleOrOffice, placeOf, type AssociationLookups } from '../../../authority';
import type { ActionRule } from '../../../joint-action/commands-on';
import { notInOwnMatter } from '../../../parts/another-person';
import { getOrThrow } from '../../../framework/get-or-throw';
import { refusal } from '../refusals';
import type { Asset, Booking } from '../state/asset';
import { isKept } from '../state/old-bookings';

/** A rule about the asset itself. */
export type AssetRule<Data = unknown, Lookups = unknown> = ActionRule<Asset, Data, Lookups>;

/** The asset must not be retired. */
export const isShared: AssetRule = ({ status }) => (status === 'RETIRED' ? refusal('ASSET_RETIRED') : undefined);

export const isCommissioned: AssetRule = ({ commissionedAt }) =>
  commissionedAt ? undefined : refusal('ASSET_NOT_AVAILABLE');

/** The actor must be one of the asset's custodians, or a coordinator whose role is not limited to something else. */
export const isCustodianOrCoordinator: AssetRule<unknown, AssociationLookups> = (asset, command, known) =>
  asset.custodians.has(command.actor) || hasRoleOrOffice(known, command, ['COORDINATOR'], placeOf(asset, command.data))
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'a custodian of the asset or a coordinator' });

/** The actor must never have acted for the enterprise of this use. */
export const ownUseRefusal = ({ delegates }: Asset, use: Booking | undefined, actor: PersonId): Refusal | undefined =>
  use && delegates.get(use.enterpriseId)?.has(actor) ? refusal('OWN_MATTER') : undefined;

interface OfBooking {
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
  isKept(bookings.get(data.bookingId), now) ? undefined : noSuchBooking;

/**
 * The booking must belong to the enterprise that the command names. The refusal is the same as for a booking that does
 * not exist, so it reveals nothing about others.
 */
export const isOwnBooking: AssetRule<OfBooking & { readonly enterpriseId: EnterpriseId }> = (
  { bookings },
  { data, now },
) => {
  const booking = bookings.get(data.bookingId);
  return isKept(booking, now) && booking.enterpriseId === data.enterpriseId ? undefined : noSuchBooking;
};

/** Custodians decide about bookings, unless they act for the enterprise of the booking. */
export const decidesForOthers = [isCustodianOrCoordinator, isOwnBooking, notInOwnMatter];
