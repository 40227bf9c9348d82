// Adds and corrects meter readings in the state of an asset.
import type { Asset, MeterReading } from './asset';

export const withReading = (asset: Asset, reading: MeterReading): Asset => ({
  ...asset,
  readings: asset.readings.push(reading),
});

export const readingCorrected = (asset: Asset, readingId: string, value: string): Asset => ({
  ...asset,
  readings: asset.readings.map((reading) => (reading.readingId === readingId ? { ...reading, value } : reading)),
});
