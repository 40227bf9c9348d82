import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/**
 * The refusals about shared assets, by their codes. An entry is a sentence, or a list that starts with the sentence.
 * The list goes on with the input field that the refusal is about, with a remedy in capitals such as WAIT, or with
 * both. `{instead}` stands for a whole sentence, which says what the person can do instead.
 */
export const assetRefusals = {
  ASSET_RETIRED:
    'This asset is retired. Only open debts and runs that have begun can still be completed. Choose another asset.',
  ASSET_NOT_AVAILABLE: ['This asset can’t be booked yet. Wait until it is commissioned.', 'assetId', 'WAIT'],
  ACCESS_RULES_CONTRADICT: 'The access rules contradict each other. {how}',
  OWNER_HAS_PAID: [
    'The purchase is recorded for the present owner. Keep this owner, or retire the asset and add it again.',
    'owner.kind',
  ],
  METER_IS_FIXED: [
    'A meter can’t be added or removed once the asset is in service or has a price by it. You can still rename its unit.',
    'meterUnit',
  ],
  SHARES_ARE_ISSUED: [
    'More shares are issued than these figures allow. Enter higher ones, or withdraw shares first.',
    'shareCapital.shares',
  ],
  RUN_WAS_JOINED: [
    'Members have joined on these terms, so the sharing stays and the estimate can’t rise. Enter the real cost when the run is done.',
    'estimatedCost',
  ],
  SHARE_CAPITAL_NEEDED: ['This asset is owned by shareholders. Enter the number of shares.', 'shareCapital'],
  SHARE_CAP_TOO_LOW: [
    '{capPercent} % of {shares} shares is less than one share, so nobody could hold any. Raise the maximum or the number of shares.',
    'shareCapital.capPercent',
  ],
  NOT_ACQUIRED: [
    'The asset is not acquired yet. Record its acquisition first. A price above the limit needs another person’s approval.',
    'assetId',
    'REFRESH',
  ],
  ALREADY_ACQUIRED: ['The asset is acquired already. Retire it instead.', 'assetId', 'REFRESH'],
  ALREADY_COMMISSIONED: ['The asset is in service already and can be booked.', 'assetId', 'REFRESH'],
  SALVAGE_ABOVE_PRICE: ['The value at the end of its life can’t be above the price. Correct it.', 'salvage'],
  TARIFF_NEEDS_NOTICE: [
    'This tariff is higher for somebody, or charges another unit, than the one it replaces. It can start at {earliest} at the earliest, so that members can still release their bookings without a fee. Choose that time or a later one.',
    'startsAt',
  ],
  TARIFF_IN_THE_PAST: ['A tariff can’t start in the past. Choose a later start, or leave it out.', 'startsAt'],

  SLOT_TAKEN: ['The asset is taken at that time. {instead}', 'start'],
  SLOT_IS_YOURS: ['Your enterprise has booked the asset for some of that time already. {instead}', 'start'],
  SLOT_IN_PAUSE: [
    'The equipment needs a pause of {minutes} minutes between two bookings. Choose a time that leaves this pause.',
    'start',
  ],
  OUTSIDE_OPENING_HOURS: [
    'The asset is not open during all of that time. Check its opening hours, which are in {timeZone}.',
    'start',
  ],
  TOO_SHORT: ['Book at least {minutes} minutes.', 'end'],
  TOO_LONG: ['A booking can last {most} at most. Choose an earlier end.', 'end'],
  TOO_FAR_AHEAD: ['This asset can be booked {days} days ahead at most. Choose an earlier time.', 'start'],
  IN_THE_PAST: ['The start is in the past. Choose a later one.', 'start'],
  ENDS_BEFORE_IT_STARTS: ['The end has to be after the start, {start}. Correct the end.', 'end'],
  NOT_ON_THE_MINUTE: 'Times have to be in whole minutes.',
  QUOTA_EXCEEDED: [
    'An enterprise can book {minutes} minutes a {period} here, and this one has {left} left. Book a shorter time, or in another {period}.',
    'end',
  ],
  APPROVAL_REQUIRED: [
    'Bookings of this asset need approval by a custodian or a coordinator. Request the booking, or wait for the approval.',
    'ASK_SOMEBODY',
  ],
  NOT_HELD: 'This booking is no longer held, or needs no confirmation. Check its status.',
  NOT_AWAITING_APPROVAL: 'This booking does not wait for a decision. Check its status.',
  NOT_RELEASABLE: 'The asset was handed over already, or the booking is over. Check its status.',
  NOT_A_SHORTER_PART: ['The booked time is {booked} already. Choose another time, or a shorter part of it.', 'start'],
  NOT_EXTENDABLE: ['Only a confirmed or running booking can be extended. Book a new time.', 'bookingId', 'REFRESH'],
  NOT_A_LATER_END: ['The new end has to be after the booked end, and in the future. Choose a later one.', 'end'],
  NOT_FREE_FOR_LONGER: ['The equipment is not free for that long. Choose an earlier end, or return it in time.', 'end'],
  RETURN_IS_LATE: ['The equipment is overdue, so this booking can’t be extended. Return it, and book it again.', 'end'],
  NOTHING_TO_EXCUSE: ['Only a no-show or a late release can be excused. Check the booking.', 'bookingId', 'REFRESH'],
  ALREADY_EXCUSED: ['This booking is excused already.', 'bookingId', 'REFRESH'],
  NOT_DISPLACED: ['That booking was not displaced, so it can’t be replaced. Leave it out.', 'insteadOf'],
  TOO_MANY_OCCURRENCES: [
    'A series can have {most} bookings at most. Choose an earlier lastAt, and book the rest in another series.',
    'lastAt',
  ],
  SERIES_CONFLICTS: [
    '{skipped} of {all} bookings are not available: {which}. Change the series, or book the others with onConflict SKIP.',
    'onConflict',
  ],
  NO_OCCURRENCE_FREE: ['None of the bookings is available: {which}. Change the series.', 'start'],
  ALREADY_WAITING: [
    'The enterprise is on the waitlist for some of that time already. Release that place first.',
    'start',
    'REFRESH',
  ],
  ALREADY_BOOKED: ['The enterprise has the asset for some of that time already. Release it first.', 'start', 'REFRESH'],
  WAITLIST_FULL:
    '{taken} places on this asset’s waitlist are taken {by}, which is the maximum. Release one, book a free time, or try again later.',

  ASSET_IN_HAND: ['Somebody has the asset, or had it at that time. {instead}', 'WAIT'],
  TOO_EARLY: ['The asset is not free from then until the booking starts at {start}.', 'occurredAt', 'WAIT'],
  NOT_IN_USE: ['This booking is {status}. Only an asset that was handed over can be returned.', 'bookingId', 'REFRESH'],
  READING_NEEDED: ['This asset has a meter. Enter its reading in {unit}.', 'reading'],
  NO_METER: ['This asset has no meter. Leave the reading out.', 'reading'],
  READING_FALLS: [
    'The meter showed {value} at {at}, and readings can only rise. Check this reading, or correct the earlier one.',
    'reading',
  ],
  READING_ABOVE_NEXT: [
    'The meter showed {value} at {at}, and readings can only rise. Correct that reading first.',
    'reading',
  ],
  NOTHING_TO_CORRECT: ['This is recorded already. Enter what is different.', 'reading', 'REFRESH'],
  NOT_RETURNED: ['This booking is {status}. Only a use that is over can be billed or corrected.', 'bookingId', 'WAIT'],
  USE_OVERLAPS: [
    'Another use, a booking or maintenance is on record in that time. Check the times and any number of pieces, or correct the other use first.',
    'startsAt',
  ],
  USE_TOO_LONG_AGO: [
    'A use can be entered for the last 400 days, and not for a time before the equipment was bought. Check the day, or correct the date of the purchase.',
    'startsAt',
  ],
  USE_WAS_DISPUTED: [
    'This use was disputed already. You can also dispute its bill under Money.',
    'bookingId',
    'REFRESH',
  ],
  USE_NOT_DISPUTED: ['No dispute about this use is open.', 'bookingId', 'REFRESH'],
  ALREADY_BILLED: ['This use is billed already.', 'bookingId', 'REFRESH'],

  OUT_OF_SERVICE: ['The asset is out of service. {instead}', 'WAIT'],
  NOT_OUT_OF_SERVICE: ['The asset is not out of service. Report the downtime first.', 'assetId', 'REFRESH'],
  NOT_LONGER: ['The downtime is already expected to last until {end}. End it when the asset is back.', 'expectedEndAt'],
  MAINTENANCE_DUE: ['Maintenance is due: nothing is booked until it is scheduled or done.', 'WAIT'],
  MAINTENANCE_OVERLAPS: ['The asset is out of service until {end}. Choose a later start.', 'start'],
  NOT_LATEST_MAINTENANCE: [
    'Only the latest record of maintenance can be withdrawn. To change when the next one is due, edit the maintenance plan.',
    'maintenanceId',
  ],
  PLAN_EMPTY: ['Enter after how many units or days maintenance is due.', 'everyDays'],
  TOO_MANY_BOOKINGS: 'This would displace {hit} bookings and runs, and {most} is the maximum at once. {instead}',

  NO_SHARE_CAPITAL: [
    'This asset has no ownership shares. Shares can only be set when an asset is registered.',
    'assetId',
    'REFRESH',
  ],
  NOT_ENOUGH_SHARES: ['Only {left} shares of this asset are available here. Enter a smaller number.', 'shares'],
  ABOVE_SHARE_CAP: ['One holder can have {most} shares of this asset at most. Enter a smaller number.', 'shares'],
  SAME_HOLDER: ['An enterprise can’t transfer shares to itself. Choose another one.', 'to'],

  RUN_IS_OVER: ['This run took place or was cancelled, so nothing more can be done in it.', 'runId', 'REFRESH'],
  RUN_FULL: 'This run can take {most} at most. Enter a smaller quantity, or wait for the next run.',
  MINIMUM_ABOVE_CAPACITY: ['The minimum can’t be above the run’s capacity. Lower the minimum.', 'minimum'],
  JOINING_OPEN: ['Members can still join this run. Wait until joining has ended.', 'WAIT'],
  JOINING_CLOSED: ['Joining has ended, so nobody can join or leave this run any more.', 'runId', 'REFRESH'],
  NO_TIME_TO_LEAVE: [
    'Members have joined this run, and need time to leave it. Let joining end at {earliest} or later.',
    'joiningEndsAt',
  ],
  NOT_IN_RUN: ['The enterprise has not joined this run. Check the ids.', 'enterpriseId', 'REFRESH'],
  RUN_NOT_COMPLETED: ['This run did not take place, or not yet. Complete it first.', 'runId'],
  RUN_COST_OPEN: ['The cost of this run is not settled. Enter it, or have it approved, first.', 'runId', 'REFRESH'],
  NO_COST_TO_APPROVE: ['No cost of this run waits for a decision. Check its id.', 'runId', 'REFRESH'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(assetRefusals);
