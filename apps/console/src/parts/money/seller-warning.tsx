import { Notice } from '../../components';
import { useMemberVisit } from '../../visit';

interface SellerWarningProps {
  readonly missing: readonly string[];
  readonly book?: string | undefined;
}

/** Says before the first billing what the members' invoices would lack. */
export function SellerWarning({ missing, book }: SellerWarningProps) {
  const { t, linkAs } = useMemberVisit();
  const details = `${linkAs(undefined, 'invoices', 'details')}${book ? `?book=${book}` : ''}`;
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
