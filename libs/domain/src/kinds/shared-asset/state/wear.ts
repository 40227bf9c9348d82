// Whether maintenance is due by the meter.
import { Decimal } from '@jointly/kernel';
import type { Asset, MaintenancePlan } from './asset';

/**
 * Returns the asset with its maintenance no longer due, if it was due by the meter and the readings don't support that
 * any more. This happens when a wrong reading is corrected or removed.
 */
export const withoutFalseAlarm = (asset: Asset): Asset =>
  asset.plan?.due === 'METER' && !isIntervalUsedUp(asset.plan, asset)
    ? { ...asset, plan: { ...asset.plan, due: null } }
    : asset;

/** Whether the meter shows as much use since the last maintenance as the plan allows. */
export function isIntervalUsedUp(plan: MaintenancePlan, { readings }: Asset): boolean {
  if (plan.everyUnits === undefined) return false;
  const currentValue = readings.last()?.value ?? '0';
  return new Decimal(currentValue).gte(new Decimal(plan.lastReading ?? '0').plus(plan.everyUnits));
}
