// Keeps how far the meter of each asset ran during uses, and how far between them.
import type { SharedAssetEvent } from '@jointly/domain';
import { Decimal } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { sortBy } from 'es-toolkit';
import { toStep, type Meter, type Stretch } from '../observed';
import { observation, type Tables } from '../tables';

type EventOfType<Type extends SharedAssetEvent['type']> = RecordedOfType<SharedAssetEvent, Type>;
type ReadingEvent = EventOfType<'AssetCommissioned' | 'AssetHandedOver' | 'AssetReturned' | 'MeterRead'>;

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

/** An enterprise or an institution uses its own machine without a booking, so that meter is not followed. */
function noteDetails({ stream, data }: EventOfType<'AssetRegistered' | 'AssetDetailsCorrected'>, tables: Tables): void {
  const known = tables.meters.get(stream);
  const isLent = data.owner.kind === 'ENTERPRISE' || data.owner.kind === 'INSTITUTION';
  const title = 'title' in data ? data.title : (known?.title ?? '');
  tables.meters.put(stream, { ...known, assetId: data.assetId, title, unit: isLent ? undefined : data.meterUnit });
}

function noteUse(event: ReadingEvent, tables: Tables): void {
  const { type, stream, data } = event;
  const meter = tables.meters.get(stream);
  if (!meter?.unit) return;
  const isOut = type === 'AssetHandedOver' || (type === 'MeterRead' && meter.isOut === true);
  if (data.reading === undefined) return tables.meters.update(stream, { isOut, wasUsed: meter.wasUsed || isOut });
  const id = ('readingId' in data && data.readingId) || `reading_${event.eventId}`;
  const before = tables.stretches.get(meter.lastId ?? '');
  const from = before && { sequence: before.sequence, at: before.at };
  const stretch = { ...toStep(event), id, value: data.reading, isInUse: meter.wasUsed === true, from };
  tables.stretches.put(id, stretch);
  tables.meters.update(stream, { lastId: id, isOut, wasUsed: isOut });
  if (!before) return;
  tables.stretches.update(before.id, { nextId: id });
  lengthen(stretch, new Decimal(data.reading).minus(before.value), meter, tables);
}

/** A use from the logbook follows the last reading, or explains a part of a gap that is known already. */
function noteEnteredUse(event: EventOfType<'UseEntered'>, tables: Tables): void {
  const { readings } = event.data;
  const meter = tables.meters.get(event.stream);
  if (!meter?.unit) return;
  if (!readings) return tables.meters.update(event.stream, { wasUsed: true });
  const { first, last } = readings;
  const latest = tables.stretches.get(meter.lastId ?? '');
  if (!latest || new Decimal(latest.value).lte(first.value)) {
    const asRead = (type: string, { readingId, value: reading }: typeof first) =>
      ({ ...event, type, data: { readingId, reading } }) as unknown as ReadingEvent;
    noteUse(asRead('AssetHandedOver', first), tables);
    return noteUse(asRead('AssetReturned', last), tables);
  }
  const { known } = observation(tables, 'meter', `${meter.assetId} ${latest.at.slice(0, 7)}`);
  const gap = known?.gaps.find(({ at, from }) => at >= event.data.end && (from?.at ?? '') <= event.data.start);
  if (!gap) return;
  const units = new Decimal(last.value).minus(first.value);
  lengthen({ ...latest, ...gap, isInUse: false }, units.negated(), meter, tables);
  lengthen({ ...latest, isInUse: true }, units, meter, tables);
}

/** What a correction takes from one stretch goes to the next. So a use that is corrected down leaves a gap. */
function correctReading({ stream, data }: EventOfType<'MeterReadingCorrected'>, tables: Tables): void {
  const meter = tables.meters.get(stream);
  const stretch = tables.stretches.get(data.readingId);
  if (!meter || !stretch) return;
  const change = new Decimal(data.reading).minus(stretch.value);
  tables.stretches.update(stretch.id, { value: data.reading });
  if (stretch.from) lengthen(stretch, change, meter, tables);
  const next = stretch.nextId && tables.stretches.get(stretch.nextId);
  if (next) lengthen(next, change.negated(), meter, tables);
}

/** A stretch counts in the month in which its last reading was recorded. */
function lengthen({ sequence, at, from, isInUse }: Stretch, units: Decimal, meter: Meter, tables: Tables): void {
  const { assetId: id, title, unit = '' } = meter;
  const { known, put } = observation(tables, 'meter', `${id} ${at.slice(0, 7)}`);
  const month = known ?? { id, title, unit, sequence, at, used: '0', gaps: [] };
  if (isInUse) return put({ ...month, used: units.plus(month.used).toFixed() });
  const length = units.plus(month.gaps.find((gap) => gap.sequence === sequence)?.units ?? 0);
  const others = month.gaps.filter((gap) => gap.sequence !== sequence);
  const gaps = length.gt(0) ? [...others, { sequence, at, from, units: length.toFixed() }] : others;
  put({ ...month, gaps: sortBy(gaps, ['sequence']) });
}
