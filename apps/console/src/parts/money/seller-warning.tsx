import { Notice } from '../../components';
import { useMemberVisit } from '../../visit';

interface SellerWarningProps {
  readonly missing: readonly string[];
}

/** Says before the first billing what the members' invoices would lack. */
export function SellerWarning({ missing }: SellerWarningProps) {
  const { t, linkAs, book } = useMemberVisit();
  const details = `${linkAs(undefined, 'invoices', 'details')}${book ? `?book=${book.id}` : ''}`;
  if (missing.length === 0) return null;
  return (
    <Notice tone="wait">
      {missing.some((name) => name !== 'paymentAccount') && (
        <p>
          {t('invoices.missing.details')} <a href={details}>{t('invoices.details.title')}</a>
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
