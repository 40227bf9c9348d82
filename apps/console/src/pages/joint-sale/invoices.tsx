// Leads from a sale to the buyer's invoices, and warns of missing details before one is issued.
import { withQuery } from '../../address/with-query';
import { LinkButton, MenuLink, Row } from '../../components';
import { SellerWarning } from '../../parts/money/seller-warning';
import { keepsBooks, type MemberVisit } from '../../visit';
import type { StaffSale } from './staff.query';

export function showInvoicing(visit: MemberVisit, sale: StaffSale) {
  const { t, linkTo } = visit;
  const { id, terms, contract, lots, phase } = sale;
  // The buyer gets invoices only if the sale has a rate of tax, even if that is "0".
  if (!terms.taxRate || !contract?.buyer || phase === 'CANCELLED' || !keepsBooks(visit)) return null;
  const book = visit.book?.id;
  const detailsLink = withQuery(linkTo('invoices', 'details'), { buyer: contract.buyer.id, book });
  // A lot is one shipment. It is invoiced once its `result` says what the buyer accepted.
  const isBilled = lots.some(({ result }) => result);
  const expectsInvoice = !isBilled || lots.some(({ result }) => !result);
  return (
    <>
      <MenuLink href={detailsLink} label={t('sale.buyerDetails')} />
      {expectsInvoice && <SellerWarning missing={sale.missingInvoiceDetails} buyerLink={detailsLink} />}
      {isBilled && (
        <Row>
          <LinkButton href={withQuery(linkTo('invoices', 'for', id), { book })}>{t('sale.invoices')}</LinkButton>
        </Row>
      )}
    </>
  );
}
