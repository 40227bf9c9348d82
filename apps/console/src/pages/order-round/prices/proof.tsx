// A shop price is what a member would pay alone. It counts for members' savings only if a paper proves it.
import { Notice } from '../../../components';
import { isProvenBasis } from '../../../parts/prices-alone/proof';
import { useMemberVisit, useVisit } from '../../../visit';
import type { Agreement } from './agreement.query';

interface Props {
  readonly of: Agreement['versions'][number];
}

/** Warns if all or some shop prices of an agreement's version have no proof, and so will add no saving. */
export function MissingProof({ of: version }: Props) {
  const { t, format } = useVisit();
  const { basis, priceList, unprovenArticles } = version;
  if (priceList?.hasPricesAlone && !isProvenBasis(basis)) return <Notice>{t('round.agreement.noProof')}</Notice>;
  if (!unprovenArticles?.length) return null;
  return <Notice>{t('round.agreement.unproven', { codes: format.list(unprovenArticles) })}</Notice>;
}

/**
 * Asks the approver to check the paper that proves the shop prices. Whoever approves a version also approves its shop
 * prices, on which members' savings rest.
 */
export function ProofToCheck({ of: { priceList, pricesAloneEvidence } }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (!priceList?.hasPricesAlone || !pricesAloneEvidence?.path) return null;
  return (
    <Notice title={t('round.agreement.checkProof')}>
      <a href={pricesAloneEvidence.path}>{t('round.propose.shopProof')}</a>
      {' · '}
      <a href={linkTo('rounds', priceList.id)}>{t('round.agreement.prices')}</a>
    </Notice>
  );
}
