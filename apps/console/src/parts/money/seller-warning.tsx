import { Notice } from '../../components';
import { useMemberVisit } from '../../visit';

interface SellerWarningProps {
  readonly missing: readonly string[];
}

/** Warns that the seller's details or payment account are `missing`, so that invoices to members would lack them. */
export function SellerWarning({ missing }: SellerWarningProps) {
  const { t, linkAs, book } = useMemberVisit();
  const detailsLink = `${linkAs(undefined, 'invoices', 'details')}${book ? `?book=${book.id}` : ''}`;
  if (missing.length === 0) return null;
  return (
    <Notice tone="wait">
      {missing.some((name) => name !== 'paymentAccount') && (
        <p>
          {t('invoices.missing.details')} <a href={detailsLink}>{t('invoices.details.title')}</a>
        </p>
      )}
      {missing.includes('paymentAccount') && (
        <p>
          {t('invoices.missing.account')}{' '}
          {!book && <a href={linkAs(undefined, 'money', 'details')}>{t('money.paymentAccount.add')}</a>}
        </p>
      )}
    </Notice>
  );
}
