// The calendar of a shared asset: when it is taken, and when it can be booked. `knownAsset` loads the asset and throws
// NOT_FOUND if there is none, so some fields call it only for that check.
import type { Period } from '@jointly/indicators';
import { hasPieces, openings, overlap, slotSchema, type Slot } from '@jointly/domain';
import {
  assetShape,
  calendarDayShape,
  calendarEntryShape,
  calendarWeekShape,
  directory,
  sharedAssets,
  type AssetDocument,
  type CalendarDay,
  type CalendarEntry,
  type CalendarWeek,
} from '@jointly/read-models';
import { earliest, latest, orThrow } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { badInput } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import { DateArgs, FreeSlotsArgs, PiecesArgs } from './asset.args';
import { knownAsset, assetVisibility } from './asset.fields';
import { firstYear, lastYear, localDay, localWeek, type LocalDay } from './local-days';
import { requirePeriod } from '../../core/lists/period';
import { SpanArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';

const waitsFor = [sharedAssets, directory];
const maxDays = 100;

type Entries = CalendarDay['entries'];

/** Everything that occupies an asset, in order. @throws Fault BAD_USER_INPUT for the period */
export const assetCalendar = defineField(assetShape, 'calendar', {
  description:
    'The calendar entries within 100 days at most, in order, including those that begin before or end after.',
  type: [calendarEntryShape],
  args: SpanArgs,
  cost: 300,
  waitsFor,
  async answer(viewer, { id, ...span }, models): Promise<Entries> {
    const period = requirePeriod(span, maxDays);
    return listEntries(viewer, await knownAsset(viewer, id, models), period, models);
  },
});

/** @throws Fault BAD_USER_INPUT for an impossible date */
export const assetDay = defineField(assetShape, 'day', {
  description: 'One day in its time zone.',
  type: calendarDayShape,
  args: DateArgs,
  cost: 200,
  waitsFor,
  async answer(viewer, { id, date }, models): Promise<CalendarDay> {
    const asset = await knownAsset(viewer, id, models);
    const day = localDay(date, asset.timeZone) ?? noSuchDate();
    const [calendarDay] = await toCalendarDays([day], asset, viewer, models);
    return orThrow(calendarDay, 'the calendar of a day');
  },
});

/** @throws Fault BAD_USER_INPUT for an impossible date */
export const assetWeek = defineField(assetShape, 'week', {
  description: 'The week of ISO 8601 that a date is in.',
  type: calendarWeekShape,
  args: DateArgs,
  cost: 400,
  waitsFor,
  async answer(viewer, { id, date }, models): Promise<CalendarWeek> {
    const asset = await knownAsset(viewer, id, models);
    const { week, days } = localWeek(date, asset.timeZone) ?? noSuchDate();
    return { week, days: await toCalendarDays(days, asset, viewer, models) };
  },
});

/** Times of the requested length that can be booked now, in order. @throws Fault BAD_USER_INPUT for the period */
export const assetFreeSlots = defineField(assetShape, 'freeSlots', {
  description: 'Slots that could be booked now, within a span of 100 days at most, earliest first.',
  type: [slotSchema],
  args: FreeSlotsArgs,
  cost: 300,
  waitsFor,
  async answer(viewer, { id, minutes, first, pieces, ...span }, models): Promise<Slot[]> {
    const search = {
      ...requirePeriod(span, maxDays),
      minutes,
      pieces: pieces ?? 1,
      count: first,
      now: models.clock.now(),
    };
    await knownAsset(viewer, id, models);
    return models.sharedAssets.freeSlots(id, search);
  },
});

/** All free periods, the earliest first. @throws Fault BAD_USER_INPUT for the period */
export const assetFreeSpans = defineField(assetShape, 'freeSpans', {
  description: 'When it is open and enough pieces are free, within a span of 100 days at most, earliest first.',
  type: [slotSchema],
  args: PiecesArgs,
  cost: 300,
  waitsFor,
  async answer(viewer, { id, pieces, ...span }, models): Promise<Slot[]> {
    const search = { ...requirePeriod(span, maxDays), pieces: pieces ?? 1, now: models.clock.now() };
    await knownAsset(viewer, id, models);
    return models.sharedAssets.freeSpans(id, search);
  },
});

/**
 * Lists what occupies the asset in the period. Of a booking that the viewer may not see, only the time and kind remain.
 */
async function listEntries(viewer: Viewer, asset: AssetDocument, period: Period, models: ReadModels): Promise<Entries> {
  const takenTimes = await models.sharedAssets.calendar(asset.id, period, models.clock.now());
  const { names: seesNames, own } = await assetVisibility(viewer, asset.id, models);
  const isVisible = ({ enterpriseId }: CalendarEntry) => seesNames || !enterpriseId || own.includes(enterpriseId);
  return takenTimes.map((entry) => {
    const { start, end, of: kind, id: bookingId } = entry;
    if (!isVisible(entry)) return { start, end, of: kind };
    return kind === 'BOOKING' ? { ...entry, bookingId } : entry;
  });
}

/** The calendar of these days, which must be consecutive. */
async function toCalendarDays(
  days: readonly LocalDay[],
  asset: AssetDocument,
  viewer: Viewer,
  models: ReadModels,
): Promise<CalendarDay[]> {
  const period = { from: orThrow(days[0], 'the first day').start, until: orThrow(days.at(-1), 'the last day').end };
  const search = { ...period, now: models.clock.now() };
  const [entries, free] = await Promise.all([
    listEntries(viewer, asset, period, models),
    models.sharedAssets.freeSpans(asset.id, search),
  ]);
  const freePieces = hasPieces(asset)
    ? await models.sharedAssets.freePieces(asset.id, search)
    : free.map((slot) => ({ ...slot, pieces: 1 }));
  return days.map(({ date, ...span }) => {
    const isOnDay = (slot: Slot): boolean => overlap(slot, span);
    const clipToDay = <Time extends Slot>(time: Time): Time => ({
      ...time,
      start: latest(time.start, span.start),
      end: earliest(time.end, span.end),
    });
    const openingTimes = [...openings(asset, span)];
    return {
      date,
      span,
      open: openingTimes,
      free: free.filter(isOnDay).map(clipToDay),
      freePieces: freePieces.filter(isOnDay).map(clipToDay),
      entries: entries.filter(isOnDay),
    };
  });
}

function noSuchDate(): never {
  const years = `from ${firstYear} to ${lastYear}`;
  throw badInput(`date must be a date in the years ${years}, such as "2026-11-25".`, { field: 'date' });
}
