// Enterprises book an asset, hold a time, or wait for one that is taken.
import { Type } from '@sinclair/typebox';
import { accept, ifSet, newId, optional, type Command, type CommandId, type EnterpriseId } from '@jointly/kernel';
import type { MemberLookups } from '../../../../authority';
import { idSchema, nameSchema, personalText } from '../../../../framework/schemas';
import {
  bookingTerms,
  decideBy,
  graceTerms,
  holdUntil,
  mayBook,
  quotaRefusal,
  replacesDisplaced,
  type BookingRequest,
} from '../../rules/booking-terms';
import type { SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { isCommissioned, isOwnBooking, type AssetRule, type OfBooking } from '../../rules/asset';
import { slotSchema, bookingIdField, piecesField, type Demand, type Slot } from '../../events/schemas';
import { isOutOfService, isTaken } from '../../rules/free-times';
import { slotRefusal } from '../../rules/slots';
import { waitingRefusal } from '../../rules/waitlist';
import type { Asset, Booking } from '../../state/asset';
import { memberAssetCommand } from '../asset-command';

/**
 * The id of the booking, or of the place on the waiting list, that this command creates; `part` is its number in a
 * series.
 */
export const newBookingId = (command: CommandId, part = ''): string => newId('booking', command, part);

/** The input fields of every command that asks for a period of use. */
export const requestFields = {
  ...slotSchema.properties,
  ...piecesField,
  purpose: optional(
    personalText(nameSchema),
    'The purpose. Only the enterprise and the people who keep the asset see it.',
  ),
};

export const slotOf = ({ start, end }: Slot): Slot => ({ start, end });

/**
 * Refuses the command if bookings need approval. An enterprise then can't hold a time or confirm a booking by itself.
 */
export const needsNoApproval: AssetRule = ({ rules }) =>
  rules.approval === 'REQUIRED' ? refusal('APPROVAL_REQUIRED') : undefined;

interface NewBooking {
  readonly bookingId: string;
  readonly slot: Demand;
  readonly seriesId?: string;
  /** If set, this replaces the usual grace period, in which a new booking can be taken back for free. */
  readonly grace?: Pick<Booking, 'graceEndsAt'>;
}

/**
 * Returns the first events of a new booking. The booking is confirmed at once, unless the access rules require an
 * approval. In that case it is only requested, and keeps its time until somebody decides.
 */
export function newBookingEvents(
  command: Command<BookingRequest & { readonly insteadOf?: string }>,
  asset: Asset,
  { bookingId, slot, seriesId, grace }: NewBooking,
  known: MemberLookups,
): [requested: SharedAssetEvent, ...confirmed: SharedAssetEvent[]] {
  const { enterpriseId, insteadOf } = command.data;
  const terms = {
    ...bookingTerms(asset, command.data, slot, bookingId, known),
    ...(grace ?? graceTerms(asset, enterpriseId, slot, command.now)),
    ...ifSet({ seriesId, insteadOf }),
  };
  if (asset.rules.approval === 'REQUIRED')
    return [{ type: 'BookingRequested', data: { ...terms, decideBy: decideBy(asset, slot, command) } }];
  const { assetId } = asset;
  return [
    { type: 'BookingRequested', data: terms },
    { type: 'BookingConfirmed', data: { assetId, bookingId, enterpriseId, by: 'RULE' } },
  ];
}

type Request = Command<
  Demand & {
    readonly enterpriseId: EnterpriseId;
    readonly insteadOf?: string;
    readonly hold?: boolean;
    readonly orWait?: boolean;
  }
>;

/** The time must be allowed by the rules, free, and within the enterprise's quota. */
const canBeBooked: AssetRule<Request['data']> = (asset, command, known) => {
  const { data, now } = command;
  return (
    (data.hold ? needsNoApproval(asset, command, known) : undefined) ??
    replacesDisplaced(asset, command, known) ??
    slotRefusal(asset, data, now) ??
    quotaRefusal(asset, data.enterpriseId, data)
  );
};

const joinsTheWaitlist = (asset: Asset, { data, now }: Pick<Request, 'data' | 'now'>): boolean =>
  data.orWait === true && (isTaken(asset, data) || isOutOfService(asset, now));

/**
 * Books a time, holds it, or joins the waiting list for it. A time that becomes free is held for the enterprise that
 * has waited longest.
 */
export const RequestBooking = memberAssetCommand({
  type: 'RequestBooking',
  description:
    'An enterprise books the asset, holds a slot, or waits for a slot that is taken. If approval is needed, the booking keeps its slot while it waits. It takes two people unless the member’s own delegate does it.',
  fields: {
    ...requestFields,
    insteadOf: optional(idSchema, 'The displaced booking that this one replaces.'),
    hold: optional(Type.Boolean(), 'Whether the slot is only held until the enterprise confirms or the hold expires.'),
    orWait: optional(
      Type.Boolean(),
      'Whether the enterprise waits for the slot if it is taken. First come, first served.',
    ),
  },
  mandate: 'BOOK',
  // If it is recorded from a signed paper, another person has to confirm it.
  binds: true,
  rules: [
    isCommissioned,
    mayBook,
    (asset, command, known) =>
      joinsTheWaitlist(asset, command) ? waitingRefusal(asset, command) : canBeBooked(asset, command, known),
  ],
  decide: (command, asset, known) => {
    const { data, id, now } = command;
    const { assetId, enterpriseId } = data;
    const bookingId = newBookingId(id);
    if (joinsTheWaitlist(asset, command))
      return accept({ type: 'WaitlistJoined', data: bookingTerms(asset, data, data, bookingId, known) });
    const [requestedEvent, ...confirmationEvents] = newBookingEvents(command, asset, { bookingId, slot: data }, known);
    // A hold leaves out the confirmation. The enterprise sends `ConfirmBooking` later.
    if (!data.hold) return accept(requestedEvent, ...confirmationEvents);
    const holdData = { assetId, bookingId, enterpriseId, expiresAt: holdUntil(asset, data, now) };
    return accept<SharedAssetEvent>(requestedEvent, { type: 'BookingHeld', data: holdData });
  },
});

const isHeld: AssetRule<OfBooking> = ({ bookings }, { data }) =>
  bookings.get(data.bookingId)?.status === 'HELD' ? undefined : refusal('NOT_HELD');

/** This command also confirms a time that was offered from the waiting list, if the enterprise may still book. */
export const ConfirmBooking = memberAssetCommand({
  type: 'ConfirmBooking',
  description:
    'An enterprise confirms a booking that is held for it. From then on the booking is binding. It takes two people unless the member’s own delegate does it.',
  fields: bookingIdField,
  mandate: 'BOOK',
  binds: true,
  rules: [isOwnBooking, isHeld, needsNoApproval, mayBook],
  decide: ({ data }) => accept({ type: 'BookingConfirmed', data: { ...data, by: 'ENTERPRISE' } }),
});
