// Corrects meter readings in the state of an asset.
import type { Asset } from './asset';

export const withCorrectedReading = (asset: Asset, readingId: string, value: string): Asset => ({
  ...asset,
  readings: asset.readings.map((reading) => (reading.readingId === readingId ? { ...reading, value } : reading)),
});
