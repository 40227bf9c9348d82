import { Notice } from '../../components';
import { useMemberVisit } from '../../visit';

interface SellerWarningProps {
  readonly missing: readonly string[];
  /** The page with the details of a sale's buyer. */
  readonly buyerLink?: string;
}

/** Warns the seller of the details that its next invoices would lack. */
export function SellerWarning({ missing, buyerLink }: SellerWarningProps) {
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
      {missing.some((name) => name === 'address' || name === 'taxNumber') && (
        <p>
          {t('invoices.missing.details')} <a href={detailsLink}>{t('invoices.details.title')}</a>
        </p>
      )}
      {(['taxNote', 'memberAddress'] as const)
        .filter((name) => missing.includes(name))
        .map((name) => (
          <p>
            {t(`invoices.missing.${name}`)} <a href={detailsLink}>{t('invoices.details.title')}</a>
          </p>
        ))}
      {buyerLink && missing.some((name) => name.startsWith('buyer')) && (
        <p>
          {t(missing.includes('buyerAddress') ? 'invoices.missing.buyer' : 'invoices.missing.buyerTaxNumber')}{' '}
          <a href={buyerLink}>{t('sale.buyerDetails')}</a>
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
