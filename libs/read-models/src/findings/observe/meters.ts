// Keeps how far the meter of each asset ran during uses, and how far between them. The distance from one reading to the
// next is a "stretch". A stretch without a use is a "gap", for which nobody was billed. If a tractor comes back at
// 100 hours and is next handed over at 104, there is a gap of 4 hours. Auditors are shown large gaps as a finding.
import type { SharedAssetEvent } from '@jointly/domain';
import { Decimal, localMonth, localYear } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { sortBy } from 'es-toolkit';
import { toStep, type Meter, type Stretch } from '../observed';
import { observation, type Tables } from '../tables';
import { namePeriod, readTimeZone } from './periods';

type EventOfType<Type extends SharedAssetEvent['type']> = RecordedOfType<SharedAssetEvent, Type>;
type ReadingEvent = EventOfType<'AssetCommissioned' | 'AssetHandedOver' | 'AssetReturned' | 'MeterRead'>;

/** Returns the asset's stored totals of the month of `at` as `known`, and a function `put` that stores new ones. */
function openMonth(assetId: string, at: string, tables: Tables) {
  const yearAndMonth = localMonth(at, readTimeZone(tables));
  return observation(tables, 'meter', `${assetId} ${yearAndMonth}`);
}

export function observeMeter(event: Recorded<SharedAssetEvent>, tables: Tables): void {
  switch (event.type) {
    case 'AssetRegistered':
    case 'AssetDetailsCorrected':
      return noteDetails(event, tables);
    case 'AssetCommissioned':
    case 'AssetHandedOver':
    case 'AssetReturned':
    case 'MeterRead':
      return noteUse(event, tables);
    case 'UseEntered':
      return noteEnteredUse(event, tables);
    case 'MeterReadingCorrected':
      return correctReading(event, tables);
    // Nobody reads the meter for a joint run.
    case 'RunJoiningClosed':
    case 'RunCompleted':
      if (tables.meters.get(event.stream)) tables.meters.update(event.stream, { wasUsed: true });
      return;
    default:
      return;
  }
}

/** Stores an asset's title and unit. A lent machine gets no unit, which means that its meter is not followed. */
function noteDetails({ stream, data }: EventOfType<'AssetRegistered' | 'AssetDetailsCorrected'>, tables: Tables): void {
  const storedMeter = tables.meters.get(stream);
  // An enterprise or an institution that lends its machine also uses it without a booking.
  const isLent = data.owner.kind === 'ENTERPRISE' || data.owner.kind === 'INSTITUTION';
  const title = 'title' in data ? data.title : (storedMeter?.title ?? '');
  tables.meters.put(stream, {
    ...storedMeter,
    assetId: data.assetId,
    title,
    unit: isLent ? undefined : data.meterUnit,
  });
}

/** Notes whether the asset is handed over. If the event has a reading, this also adds the stretch that ends there. */
function noteUse(event: ReadingEvent, tables: Tables): void {
  const { type, stream, data } = event;
  const meter = tables.meters.get(stream);
  if (!meter?.unit) return;
  const isReadDuringUse = type === 'MeterRead' && meter.isOut === true;
  const isOut = type === 'AssetHandedOver' || isReadDuringUse;
  if (data.reading === undefined) return tables.meters.update(stream, { isOut, wasUsed: meter.wasUsed || isOut });
  const readingId = 'readingId' in data ? data.readingId : undefined;
  const id = readingId || `reading_${event.eventId}`;
  const previousStretch = tables.stretches.get(meter.lastId ?? '');
  const from = previousStretch && { sequence: previousStretch.sequence, at: previousStretch.at };
  const stretch = { ...toStep(event), id, value: data.reading, isInUse: meter.wasUsed === true, from };
  tables.stretches.put(id, stretch);
  tables.meters.update(stream, { lastId: id, isOut, wasUsed: isOut });
  if (!previousStretch) return;
  tables.stretches.update(previousStretch.id, { nextId: id });
  addUnits(stretch, new Decimal(data.reading).minus(previousStretch.value), meter, tables);
}

/** Adds a use that was entered from the logbook. It follows the last reading, or else fills a part of a known gap. */
function noteEnteredUse(event: EventOfType<'UseEntered'>, tables: Tables): void {
  const { readings } = event.data;
  const meter = tables.meters.get(event.stream);
  if (!meter?.unit) return;
  if (!readings) return tables.meters.update(event.stream, { wasUsed: true });
  const { first, last } = readings;
  const lastStretch = tables.stretches.get(meter.lastId ?? '');
  const followsLastReading = !lastStretch || new Decimal(lastStretch.value).lte(first.value);
  if (followsLastReading) {
    // Such a use counts like a hand-over and a return.
    const toReadingEvent = (type: string, { readingId, value: reading }: typeof first) =>
      ({ ...event, type, data: { readingId, reading } }) as unknown as ReadingEvent;
    noteUse(toReadingEvent('AssetHandedOver', first), tables);
    return noteUse(toReadingEvent('AssetReturned', last), tables);
  }

  const { start, end } = event.data;
  const { known: storedMonth } = openMonth(meter.assetId, lastStretch.at, tables);
  const gap = storedMonth?.gaps.find(({ from, at }) => (from?.at ?? '') <= start && end <= at);
  if (!gap) return;
  // The use lies within this gap, so its units move from the gap to the used total.
  const units = new Decimal(last.value).minus(first.value);
  addUnits({ ...lastStretch, ...gap, isInUse: false }, units.negated(), meter, tables);
  addUnits({ ...lastStretch, isInUse: true }, units, meter, tables);
}

/** Corrects a reading. The units that one stretch loses go to the next, so a shortened use leaves a gap. */
function correctReading({ stream, data }: EventOfType<'MeterReadingCorrected'>, tables: Tables): void {
  const meter = tables.meters.get(stream);
  const stretch = tables.stretches.get(data.readingId);
  if (!meter || !stretch) return;
  const change = new Decimal(data.reading).minus(stretch.value);
  tables.stretches.update(stretch.id, { value: data.reading });
  if (stretch.from) addUnits(stretch, change, meter, tables);
  const nextStretch = stretch.nextId && tables.stretches.get(stretch.nextId);
  if (nextStretch) addUnits(nextStretch, change.negated(), meter, tables);
}

/**
 * Adds units, which may be negative, to the used total or to the stretch's gap. A stretch counts in the month in which
 * its last reading was recorded.
 */
function addUnits({ sequence, at, from, isInUse }: Stretch, units: Decimal, meter: Meter, tables: Tables): void {
  const { assetId: id, title, unit = '' } = meter;
  const { known: storedMonth, put } = openMonth(id, at, tables);
  const yearName = namePeriod(id, at, localYear, tables);
  const month = storedMonth ?? { id, title, unit, yearName, sequence, at, used: '0', gaps: [] };
  if (isInUse) return put({ ...month, used: units.plus(month.used).toFixed() });
  const knownGap = month.gaps.find((gap) => gap.sequence === sequence);
  const gapUnits = units.plus(knownGap?.units ?? 0);
  const otherGaps = month.gaps.filter((gap) => gap.sequence !== sequence);
  const gaps = gapUnits.gt(0) ? [...otherGaps, { sequence, at, from, units: gapUnits.toFixed() }] : otherGaps;
  put({ ...month, gaps: sortBy(gaps, ['sequence']) });
}
