// What a date without a time, such as "2026-05-01", means in each input of the type DateTime. Pages read a typed day in
// the same way.

export type DateMeaning = 'START_OF_DAY' | 'END_OF_DAY' | 'LAST_MOMENT' | 'NEEDS_TIME';

/**
 * The entries are separated by white space, and have three forms. If several fit an input, the first form wins.
 * - `SetTariffInput.startsAt` means one input of one owner. An owner is an input type, or a field with arguments.
 * - `CallMeetingInput` or `SharedAsset.quote` means all inputs of that owner.
 * - `paidAt` means every input with that name.
 */
const inputsByMeaning: Readonly<Record<DateMeaning, string>> = {
  // These say when something happened or begins. Today's start is never in the future, and is the same in a repeat.
  START_OF_DAY: `
    acquiredAt comparedAt countedAt datedAt happenedAt heldAt incurredAt invoicedAt joinedSinceAt lastDoneAt notedAt
    paidAt periodStartsAt publishedAt quotedAt start tieBreakAt usedAt weighedAt wrongNotedAt
    AdoptClusterPlanInput.startsAt SetTariffInput.startsAt Query.pickupDay.at Query.quarterTotals.at
    RecordAcquisitionInput.occurredAt RecordAssetCostInput.occurredAt SkipRoundOrderInput.occurredAt`,

  // Deadlines and periods exclude their end, so this is the first moment of the next day.
  END_OF_DAY: `
    closesAt commitmentsCloseAt deliveryDueAt demandClosesAt dueAt end endsAt expectedEndAt expiresAt openAt
    periodEndsAt promisesDueAt registrationDueAt yearEndsAt`,

  // These include their moment, so the next day's first moment would take in too much.
  LAST_MOMENT: 'asOf Consortium.capTable.at RequestRecurringBookingInput.lastAt',

  // The hour decides a bill, a fee, a vote or whether somebody was late, or it has to match a recorded time.
  NEEDS_TIME: `
    arrivedAt askedAt deliveryAt occurredAt
    Booking.correctionQuote Booking.releaseQuote SharedAsset.quote
    ChangeBookingInput ExtendBookingInput PhoneOrderRowInput RequestBookingInput RequestRecurringBookingInput
    CorrectUseInput PastUseInput RecordPastUseInput
    MoveMaintenanceInput MoveRunInput ScheduleMaintenanceInput ScheduleRunInput
    CallMeetingInput MoveMeetingInput
    RecordBidDeadlineToldInput RepeatRoundsInput RestoreRoundDateInput SkipRoundDateInput`,
};

export const dateMeanings: ReadonlyMap<string, DateMeaning> = new Map(
  Object.entries(inputsByMeaning).flatMap(([meaning, inputs]) => {
    const entries = inputs.trim().split(/\s+/);
    return entries.map((entry) => [entry, meaning as DateMeaning] as const);
  }),
);

/** Undefined for an input that is not listed. A date is refused there. */
export const findDateMeaning = (owner: string, name: string): DateMeaning | undefined =>
  dateMeanings.get(`${owner}.${name}`) ?? dateMeanings.get(owner) ?? dateMeanings.get(name);
