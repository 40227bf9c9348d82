import { Notice } from '../../components';
import { useMemberVisit } from '../../visit';

interface SellerWarningProps {
  readonly missing: readonly string[];
}

/** Warns that the seller's details or payment account are `missing`, so that invoices to members would lack them. */
export function SellerWarning({ missing }: SellerWarningProps) {
  // The seller is the consortium whose book (set of accounts) the page is about, or else the association.
  const { t, linkAs, book: consortium } = useMemberVisit();
  const isAssociationSeller = !consortium;
  // The links lead to officers' pages, so they name no member firm to act for.
  const noFirm = undefined;
  const bookParameter = consortium ? `?book=${consortium.id}` : '';
  const detailsLink = `${linkAs(noFirm, 'invoices', 'details')}${bookParameter}`;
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
          {isAssociationSeller && <a href={linkAs(noFirm, 'money', 'details')}>{t('money.paymentAccount.add')}</a>}
        </p>
      )}
    </Notice>
  );
}
