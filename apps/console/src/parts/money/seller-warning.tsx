import { Notice, present } from '../../components';
import { useMemberVisit } from '../../visit';
import { withQuery } from '../../address/with-query';
import { noFirm } from '../../address/no-firm';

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
  const detailsLink = withQuery(linkAs(noFirm, 'invoices', 'details'), { book: consortium?.id });
  const gapsInDetails = present([
    (missing.includes('address') || missing.includes('taxNumber')) && t('invoices.missing.details'),
    missing.includes('taxNote') && t('invoices.missing.taxNote'),
    missing.includes('memberAddress') && t('invoices.missing.memberAddress'),
  ]);
  if (missing.length === 0) return null;
  return (
    <Notice tone="wait">
      {gapsInDetails.map((text) => (
        <p>
          {text} <a href={detailsLink}>{t('invoices.details.title')}</a>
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
