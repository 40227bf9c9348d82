// Whether maintenance is due by the meter.
import { Decimal } from '@jointly/kernel';
import type { Asset, MaintenancePlan } from './asset';

/** Maintenance that was due because of a wrong reading is no longer due. It may still be due by date. */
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
