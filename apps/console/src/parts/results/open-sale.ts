// A sale's gain counts as the buyer's money comes in. Lists of results say so beside a sale that is not paid in full.
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import { isZero } from '../money/amounts';

/** Only a joint sale is passed with its `phase`, and only a recorded action with its `kind` and `stage`. */
type Action = { readonly id: string } & Readonly<Partial<Record<'phase' | 'kind' | 'stage', string>>>;

/** Says why a sale has no gain yet, or why its gain may still change. */
export function noteOpenSale(
  t: Visit['t'],
  action: Action | null,
  gain?: Readonly<Record<'membersSaved' | 'softSaved', Money>>,
) {
  const isUnderWay = action?.phase === 'COLLECTING' || action?.phase === 'DELIVERED';
  const isUnsettledRecord = action?.kind === 'SALE' && action.stage === 'SETTLING';
  const hasNoGain = gain && isZero(gain.membersSaved) && isZero(gain.softSaved);
  if (hasNoGain && (isUnderWay || isUnsettledRecord)) return t('sale.gainAwaitsPayment');
  return isUnderWay ? t('sale.gainCountsLater') : undefined;
}
