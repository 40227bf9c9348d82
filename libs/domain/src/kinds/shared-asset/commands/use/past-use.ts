// A custodian enters a past use from the asset's logbook, or withdraws a use that is wrong. An entry can correct an
// earlier use, which it names in `corrects`. Both commands move money, so they need a second person where the sender or
// an officer could gain by them.
import { sumBy } from 'es-toolkit';
import { accept, described, ifSet, lookUpFurther, newId, optional } from '@jointly/kernel';
import type { AssociationId, Command, JsonObject, PersonId, StreamState } from '@jointly/kernel';
import {
  enterpriseRefusal,
  getRules,
  requiresBookkeeperRole,
  listOfficers,
  needsSecondPerson,
} from '../../../../authority';
import type { AssociationLookups, MemberLookups } from '../../../../authority';
import { requireExisting } from '../../../../framework/existing';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withEnterprise } from '../../../../framework/lookups';
import { noSuch } from '../../../../framework/refusals';
import { enterpriseIdSchema, idSchema, instantSchema, reasonSchema } from '../../../../framework/schemas';
import type { FieldValues } from '../../../../framework/schemas';
import { enterpriseStream } from '../../../../framework/streams';
import { withSameRecord } from '../../../../framework/replacing';
import { isPast } from '../../../../joint-action/baseline';
import { everMandated, isMember, type EnterpriseState } from '../../../../party-states/enterprise/state';
import type { SharedAssetEvent } from '../../events';
import { bookingIdFields, piecesField, readingSchema } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isCommissioned, isCustodianOrCoordinator, isInService, isOwnBooking, type AssetRule } from '../../rules/asset';
import { billEvents } from '../../rules/billing';
import { mayBook } from '../../rules/booking-terms';
import {
  contradictsHandOver,
  listCoveredBookings,
  replacementEvents,
  restoredNoShowEvents,
} from '../../rules/covered-bookings';
import { stateAfter, withPromotions } from '../../rules/freeing';
import { pastReadingsRefusal, pastTimeRefusal, useIsOver, withdrawalEvents } from '../../rules/past-uses';
import { withDueMaintenance } from '../../rules/upkeep';
import type { Asset, Booking, SharedAssetState } from '../../state/asset';
import { bookingIds } from '../../state/bookings';
import { isCorrectable } from '../../state/old-bookings';
import { describePieces, hasPieces, listUsesWithin, piecesOf } from '../../state/pieces';
import { sumCharged } from '../../state/uninvoiced';
import { assetCommand } from '../asset-command';
import { newBookingId } from '../booking/booking';
import { listNewDelegates } from './hand-over';
import { findConfirmedUse, findKeptBooking, keptBookingEvents, repeatsRecord } from './kept-booking';
import { correctedUse } from './use-correction';

const entryFields = {
  enterpriseId: described(enterpriseIdSchema, 'The enterprise that had the asset.'),
  startsAt: described(instantSchema, 'When it took the asset.'),
  endsAt: described(instantSchema, 'When it gave the asset back.'),
  ...piecesField,
  firstReading: optional(readingSchema, 'The meter before the use. Required if the price is by the meter.'),
  lastReading: optional(readingSchema, 'The meter after the use. Required if the price is by the meter.'),
  corrects: optional(
    idSchema,
    'A wrong use, such as one of another member. It is withdrawn for this one. A booked use of the same member and time is corrected instead, and keeps its id.',
  ),
};
type Entry = Command<FieldValues<typeof entryFields>>;

/**
 * Returns the streams of the enterprises that gain by an entry without being named in it. The asset's owner (`lender`)
 * earns the new charge. The enterprise of the corrected use (`formerUser`) gets its charge back. `data` is the entry
 * itself or, in the command that approves it, has the entry in `said`.
 */
function lookUpBeneficiaries({ owner, bookings }: Asset, association: AssociationId, data: JsonObject = {}) {
  const entry = (data['said'] ?? data) as { readonly corrects?: string };
  const wrongUse = entry.corrects === undefined ? undefined : bookings.get(entry.corrects);
  const ids = ifSet({ lender: owner.enterpriseId, formerUser: wrongUse?.enterpriseId });
  return Object.fromEntries(Object.entries(ids).map(([name, id]) => [name, enterpriseStream(association, id)]));
}

/** The keys of the enterprises in `known`, the looked-up states. `enterprise` is the one that the command names. */
type Party = 'enterprise' | 'lender' | 'formerUser';

/** Whether one of these people acts, or ever acted, for one of the looked-up enterprises. */
function actsForAny(known: object, parties: readonly Party[], people: readonly PersonId[]): boolean {
  const enterprises = known as Partial<Record<Party, StreamState<EnterpriseState>>>;
  return parties.some((party) => {
    const enterprise = enterprises[party];
    return enterprise !== undefined && people.some((person) => everMandated(enterprise.state, person));
  });
}

/**
 * Whether withdrawing the use needs a second person. It does if somebody recorded the hand-over, or if the sender or
 * any officer acts for the enterprise of the use. `user` is the key of that enterprise in `known`.
 */
function takesTwoToWithdraw(use: Booking, { actor, now }: Command<unknown>, known: AssociationLookups, user: Party) {
  const isUnwitnessed = use.isFromLogbook ?? use.usage?.isAsBooked;
  if (!isUnwitnessed) return true;
  return actsForAny(known, [user], [actor, ...listOfficers(known, now)]);
}

const findUse = (asset: SharedAssetState, id = '') => (isInService(asset) ? asset.bookings.get(id) : undefined);

/** Returns the events that remove what the entry replaces: the wrong use, and the bookings that it covers. */
function clearingEvents(asset: Asset, { data, now }: Entry): SharedAssetEvent[] {
  const wrongUse = findUse(asset, data.corrects);
  return [...(wrongUse ? withdrawalEvents(asset, wrongUse, now) : []), ...replacementEvents(asset, data)];
}

/**
 * Like an excuse, clearing a no-show takes two people for an officer's firm. For any firm, it takes two to overrule a
 * hand-over, or to replace a booking of more pieces.
 */
function takesTwoToReplace(asset: Asset, { data, now }: Entry, known: AssociationLookups): boolean {
  const isOfficersFirm = actsForAny(known, ['enterprise'], listOfficers(known, now));
  const coveredBookings = listCoveredBookings(asset, data);
  if (hasPieces(asset) && sumBy(coveredBookings, piecesOf) > piecesOf(data)) return true;
  return coveredBookings.some(
    (booking) => contradictsHandOver(asset, booking, data) || (isOfficersFirm && booking.status === 'NO_SHOW'),
  );
}

function readingsField({ id, data: { firstReading, lastReading } }: Entry) {
  if (!firstReading || !lastReading) return {};
  const toReading = (value: string, idSuffix: string) => ({ readingId: newId('reading', id, idSuffix), value });
  return { readings: { first: toReading(firstReading, 'first'), last: toReading(lastReading, 'last') } };
}

/** A use that has a meter reading already gets no further ones. */
function confirmedEvent(asset: Asset, use: Booking, command: Entry): SharedAssetEvent {
  const time = correctedUse(use, { start: command.data.startsAt, end: command.data.endsAt });
  const readings = use.usage?.inReadingId ? {} : readingsField(command);
  return { type: 'UseConfirmed', data: { ...bookingIds(asset, use), ...time, ...readings } };
}

function enteredEvent(asset: Asset, command: Entry, known: MemberLookups): SharedAssetEvent {
  const { id, now, data } = command;
  const { enterpriseId, startsAt: start, endsAt: end, corrects } = data;
  const otherDelegateIds = listNewDelegates(asset, requireExisting(known.enterprise.state), now);
  const use = { assetId: asset.assetId, bookingId: newBookingId(id), enterpriseId, start, end };
  const terms = {
    member: isMember(known.enterprise.state),
    paymentDueDays: getRules(known.association).paymentDueDays,
    ...(asset.rules.isInvoicedMonthly && { isInvoicedMonthly: true }),
  };
  const optionalFields = {
    ...describePieces(asset, data),
    ...readingsField(command),
    ...(otherDelegateIds.length > 0 && { otherDelegateIds }),
    ...ifSet({ corrects }),
  };
  return { type: 'UseEntered', data: { ...use, ...terms, ...optionalFields } };
}

const correctsPastUse: AssetRule<Entry['data']> = ({ bookings }, { data: { corrects }, now }) => {
  if (corrects === undefined) return undefined;
  const wrongUse = bookings.get(corrects);
  const isPastUse = isCorrectable(wrongUse, now) && wrongUse?.usage?.returnedAt !== undefined;
  return isPastUse ? undefined : noSuch('use', 'corrects');
};

/**
 * The enterprise must be allowed to book. That is not required if the entry corrects the enterprise's own use, so such
 * a use can be corrected after the enterprise has left.
 */
const mayHaveUsed: AssetRule<Entry['data'], MemberLookups> = (asset, command, known) => {
  const wrongUse = findUse(asset, command.data.corrects);
  const correctsOwnUse = wrongUse?.enterpriseId === command.data.enterpriseId;
  return correctsOwnUse ? enterpriseRefusal(known.enterprise.state) : mayBook(asset, command, known);
};

/**
 * The entry must change something. Its times and readings must fit the other records, without the use that it corrects.
 */
const fitsTheRecord: AssetRule<Entry['data']> = (asset, command) => {
  const { data, now } = command;
  if (asset.status === 'RETIRED' && data.corrects === undefined) return refusal('ASSET_RETIRED');
  const time = { start: data.startsAt, end: data.endsAt, pieces: piecesOf(data) };
  if (isCorrectable(findConfirmedUse(asset, data), now)) return pastReadingsRefusal(asset, time, data);
  const keptBooking = findKeptBooking(asset, data);
  if (keptBooking && repeatsRecord(asset, keptBooking, data)) return refusal('NOTHING_TO_CORRECT', { field: 'endsAt' });
  const assetWithoutWrongUse = stateAfter(asset, clearingEvents(asset, command), now);
  // Enough pieces may be free for a use that is entered twice, so a member's new entry can't overlap its other uses.
  const uses = data.corrects ? [] : listUsesWithin(assetWithoutWrongUse, time, now);
  const repeatsUse = uses.some(({ enterpriseId }) => enterpriseId === data.enterpriseId);
  return (
    pastTimeRefusal(assetWithoutWrongUse, time, now, keptBooking?.end) ??
    (repeatsUse ? refusal('USE_OVERLAPS') : undefined) ??
    pastReadingsRefusal(assetWithoutWrongUse, time, data)
  );
};

function entryEvents(asset: Asset, command: Entry, known: MemberLookups): SharedAssetEvent[] {
  const { id, now, data } = command;
  const confirmedUse = findConfirmedUse(asset, data);
  if (confirmedUse) return [confirmedEvent(asset, confirmedUse, command)];
  // If the entry changes only the times or readings of a booked use, that booking is corrected and not withdrawn.
  const keptBooking = findKeptBooking(asset, data);
  if (keptBooking) return [...replacementEvents(asset, data), ...keptBookingEvents(asset, keptBooking, command)];
  const events = [...clearingEvents(asset, command), enteredEvent(asset, command, known)];
  const assetAfter = stateAfter(asset, events, now);
  const wrongUse = findUse(asset, data.corrects);
  const replacesCharge = wrongUse !== undefined && sumCharged(asset, wrongUse) > 0;
  const newUse = getOrThrow(assetAfter.bookings, newBookingId(id));
  const bill = billEvents(assetAfter, newUse, now, { replacesCharge, withdrawnBill: wrongUse?.bill });
  return [...events, ...bill, ...(wrongUse ? restoredNoShowEvents(assetAfter, wrongUse, now) : [])];
}

export const RecordPastUse = needsSecondPerson(
  assetCommand({
    type: 'RecordPastUse',
    description:
      'A custodian or coordinator enters a use from the logbook. It replaces the enterprise’s missed or open bookings that it overlaps, with their fees and their effect on reliability. It is billed at once, and the enterprise is told and can dispute it. An entry with the member and the times of a use that was billed as booked only confirms that use. It takes two people if the sender acts for the user or the owner, if it corrects a booked use, a hand-over or a booking of more pieces, or if it replaces a use or a no-show of an officer’s firm.',
    fields: entryFields,
    lookups: withEnterprise,
    lookupsOf: lookUpBeneficiaries,
    rules: [isCustodianOrCoordinator, isCommissioned, correctsPastUse, mayHaveUsed, isPast('endsAt'), fitsTheRecord],
    allowedWhenClosed: true,
    replacesWaiting: withSameRecord('enterpriseId', 'startsAt'),
    decide: (command, asset, known: MemberLookups) => {
      const events = entryEvents(asset, command, known);
      // The rest of a replaced booking's time may still be of use to the waiting list.
      return accept(...withPromotions(asset, withDueMaintenance(asset, events, command.now), command.now));
    },
  }),
  // This says when a second person is needed.
  (asset, command, known) => {
    const wrongUse = findUse(asset, command.data.corrects);
    const isOwnMatter = actsForAny(known, ['enterprise', 'lender'], [command.actor]);
    if (isOwnMatter) return true;
    if (isInService(asset) && takesTwoToReplace(asset, command, known)) return true;
    if (!wrongUse) return false;
    const correctsBookedUse = !wrongUse.isFromLogbook;
    return correctsBookedUse || takesTwoToWithdraw(wrongUse, command, known, 'formerUser');
  },
  // The second person must be a treasurer or coordinator who acts for no enterprise that gains by the entry.
  // `requiresBookkeeperRole` is a rule: it returns a refusal, or undefined if the person has one of these roles.
  (command, asset, known) => {
    // This rule also runs for the list of a person's approvals, where `lookupsOf` was not loaded. `lookUpFurther` has
    // the missing streams loaded.
    const streams = isInService(asset) ? lookUpBeneficiaries(asset, command.association, { ...command.data }) : {};
    const knownWithBeneficiaries = lookUpFurther(known, streams);
    const actsForBeneficiary = actsForAny(knownWithBeneficiaries, ['lender', 'formerUser'], [command.actor]);
    if (actsForBeneficiary) return refusal('OWN_MATTER');
    return requiresBookkeeperRole(command, asset, known);
  },
);

export const WithdrawUse = needsSecondPerson(
  assetCommand({
    type: 'WithdrawUse',
    description:
      'A custodian or coordinator withdraws a use that did not take place, or was entered twice. Its charge is returned, and a no-show that it had replaced counts again. It takes two people if a hand-over was recorded, or if the sender or an officer acts for the enterprise.',
    fields: { ...bookingIdFields, reason: described(reasonSchema, 'What is wrong with it.') },
    lookups: withEnterprise,
    rules: [isCustodianOrCoordinator, isOwnBooking, useIsOver],
    allowedWhenClosed: true,
    decide: ({ now, data }, asset) => {
      const use = getOrThrow(asset.bookings, data.bookingId);
      const events = withdrawalEvents(asset, use, now, data.reason);
      return accept(...events, ...restoredNoShowEvents(stateAfter(asset, events, now), use, now));
    },
  }),
  // This says when a second person is needed.
  (asset, command, known) => {
    const use = findUse(asset, command.data.bookingId);
    return use && takesTwoToWithdraw(use, command, known, 'enterprise');
  },
);
