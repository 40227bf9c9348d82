import { Notice } from '../../../components';
import { isProvenBasis } from '../../../parts/prices-alone/proof';
import { useVisit } from '../../../visit';
import type { Agreement } from './agreement.query';

/** Warns of the shop prices of a version that will add no saving. */
export function MissingProof({ of: version }: { readonly of: Agreement['versions'][number] }) {
  const { t, format } = useVisit();
  const { basis, priceList, unprovenArticles } = version;
  if (priceList?.hasPricesAlone && !isProvenBasis(basis)) return <Notice>{t('round.agreement.noProof')}</Notice>;
  if (!unprovenArticles?.length) return null;
  return <Notice>{t('round.agreement.unproven', { codes: format.list(unprovenArticles) })}</Notice>;
}
