import type { Period } from '@jointly/indicators';
import { openings, overlap, type Slot } from '@jointly/domain';
import {
  directory,
  sharedAssets,
  type AssetDocument,
  type CalendarDay,
  type CalendarEntry,
  type CalendarWeek,
} from '@jointly/read-models';
import { earliest, latest } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { Fault } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import type { DateArgs, FreeSlotsArgs } from './asset.arguments';
import { knownAsset, assetVisibility, type OfAsset } from './asset.queries';
import { firstYear, lastYear, localDay, localWeek, type LocalDay } from './local-days';
import { periodIn } from '../../core/queries/period';
import type { SpanArgs } from '../../core/queries/arguments.graphql';

const waitsFor = [sharedAssets.name, directory.name];
const maxDays = 100;

type Entries = CalendarDay['entries'];

/** Everything that occupies an asset, in order. @throws Fault BAD_USER_INPUT for the period */
export const assetCalendar = defineQuery({
  waitsFor,
  answer: async (viewer, { id, ...asked }: OfAsset & SpanArgs, models): Promise<Entries> => {
    const period = periodIn(asked, maxDays);
    return entriesIn(viewer, await knownAsset(viewer, id, models), period, models);
  },
});

/** @throws Fault BAD_USER_INPUT for an impossible date */
export const assetDay = defineQuery({
  waitsFor,
  answer: async (viewer, { id, date }: OfAsset & DateArgs, models): Promise<CalendarDay> => {
    const asset = await knownAsset(viewer, id, models);
    const day = localDay(date, asset.timeZone) ?? noSuchDate();
    return (await daysOf([day], asset, viewer, models))[0]!;
  },
});

/** @throws Fault BAD_USER_INPUT for an impossible date */
export const assetWeek = defineQuery({
  waitsFor,
  answer: async (viewer, { id, date }: OfAsset & DateArgs, models): Promise<CalendarWeek> => {
    const asset = await knownAsset(viewer, id, models);
    const { week, days } = localWeek(date, asset.timeZone) ?? noSuchDate();
    return { week, days: await daysOf(days, asset, viewer, models) };
  },
});

/** Times of the requested length that can be booked now, in order. @throws Fault BAD_USER_INPUT for the period */
export const assetFreeSlots = defineQuery({
  waitsFor,
  answer: async (viewer, { id, minutes, first, ...asked }: OfAsset & FreeSlotsArgs, models): Promise<Slot[]> => {
    const search = { ...periodIn(asked, maxDays), minutes, count: first, now: models.clock.now() };
    await knownAsset(viewer, id, models);
    return models.sharedAssets.freeSlots(id, search);
  },
});

/** All free periods, the earliest first. @throws Fault BAD_USER_INPUT for the period */
export const assetFreeSpans = defineQuery({
  waitsFor,
  answer: async (viewer, { id, ...asked }: OfAsset & SpanArgs, models): Promise<Slot[]> => {
    const search = { ...periodIn(asked, maxDays), now: models.clock.now() };
    await knownAsset(viewer, id, models);
    return models.sharedAssets.freeSpans(id, search);
  },
});

/** Everybody sees that a time is taken, but only some people see by whom. */
async function entriesIn(viewer: Viewer, asset: AssetDocument, period: Period, models: ReadModels): Promise<Entries> {
  const takenTimes = await models.sharedAssets.calendar(asset.id, period, models.clock.now());
  const { names: seesNames, own } = await assetVisibility(viewer, asset.id, models);
  const isVisible = ({ enterpriseId }: CalendarEntry) => seesNames || !enterpriseId || own.includes(enterpriseId);
  return takenTimes.map((entry) => {
    const { start, end, of, id: bookingId } = entry;
    if (!isVisible(entry)) return { start, end, of };
    return of === 'BOOKING' ? { ...entry, bookingId } : entry;
  });
}

/** The calendar of these days, which must be consecutive. */
async function daysOf(
  days: readonly LocalDay[],
  asset: AssetDocument,
  viewer: Viewer,
  models: ReadModels,
): Promise<CalendarDay[]> {
  const period = { from: days[0]!.start, until: days.at(-1)!.end };
  const [entries, free] = await Promise.all([
    entriesIn(viewer, asset, period, models),
    models.sharedAssets.freeSpans(asset.id, { ...period, now: models.clock.now() }),
  ]);
  return days.map(({ date, ...span }) => {
    const isThen = (slot: Slot): boolean => overlap(slot, span);
    const partOf = ({ start, end }: Slot): Slot => ({
      start: latest(start, span.start),
      end: earliest(end, span.end),
    });
    const openingTimes = [...openings(asset, span)];
    return { date, span, open: openingTimes, free: free.filter(isThen).map(partOf), entries: entries.filter(isThen) };
  });
}

function noSuchDate(): never {
  const years = `from ${firstYear} to ${lastYear}`;
  throw new Fault('BAD_USER_INPUT', `date must be a date in the years ${years}, such as "2026-11-25".`, 200, {
    field: 'date',
  });
}
