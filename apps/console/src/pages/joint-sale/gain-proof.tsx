import { useVisit } from '../../visit';
import type { Sale } from './query';

/** Says why the gain of a sale under contract is only an estimate. */
export function WhyEstimated({ sale }: { readonly sale: Pick<Sale, 'phase' | 'gainProof'> }) {
  const { t } = useVisit();
  const { phase, gainProof } = sale;
  if (gainProof === 'PROVEN' || phase === 'OPEN' || phase === 'CANCELLED') return null;
  return <small>{t(`sale.gainProof.${gainProof}`)}</small>;
}
