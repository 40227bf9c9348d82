import type { Visit } from '../../visit';

/** Says why a sale has no gain yet. Other joint actions are passed without a `phase`. */
export function noteOpenSale(t: Visit['t'], action: { readonly id: string; readonly phase?: string } | null) {
  const isUnderWay = action?.phase === 'COLLECTING' || action?.phase === 'DELIVERED';
  return isUnderWay ? t('sale.gainCountsLater') : undefined;
}
