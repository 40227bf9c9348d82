// Checks new and corrected meter readings. A meter only rises, so a later reading can't be lower than an earlier one.
import { Decimal, type Refusal } from '@jointly/kernel';
import { isNotBefore } from '../../../joint-action/in-order';
import { refusal } from '../refusals';
import type { AssetRule } from './asset';
import type { Asset, MeterReading } from '../state/asset';

type Metered = Pick<Asset, 'meterUnit' | 'readings'>;

/**
 * The reading must be possible at that time: a meter only rises, and readings are recorded in order of time. An asset
 * with a meter always needs a reading at a hand-over or return.
 */
export const fitsTheMeter: AssetRule<{ readonly reading?: string }> = (asset, command, known) => {
  const { reading } = command.data;
  if (asset.meterUnit === undefined) return reading === undefined ? undefined : refusal('NO_METER');
  if (reading === undefined) return refusal('READING_NEEDED', { unit: asset.meterUnit });
  const lastReading = asset.readings.last();
  if (!lastReading) return undefined;
  const timeRefusal = isAfterLastReading(asset, command, known);
  if (timeRefusal) return timeRefusal;
  return isBelow(reading, lastReading.value) ? fallingRefusal(lastReading) : undefined;
};

const isAfterLastReading = isNotBefore(({ readings }: Metered) => readings.last()?.at);

const fallingRefusal = ({ value, at }: MeterReading): Refusal => refusal('READING_FALLS', { value, at });

/** The refusal if the corrected value is not between the previous reading and the next one. */
export function correctionRefusal({ readings }: Metered, readingId: string, value: string): Refusal | undefined {
  const index = readings.findIndex((reading) => reading.readingId === readingId);
  const previousReading = index > 0 ? readings.get(index - 1) : undefined;
  const nextReading = readings.get(index + 1);
  if (previousReading && isBelow(value, previousReading.value)) return fallingRefusal(previousReading);
  if (!nextReading || !isBelow(nextReading.value, value)) return undefined;
  return refusal('READING_ABOVE_NEXT', { value: nextReading.value, at: nextReading.at });
}

const isBelow = (value: string, than: string): boolean => new Decimal(value).lt(than);
