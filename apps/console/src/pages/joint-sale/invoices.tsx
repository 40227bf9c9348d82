// Leads from a sale to the buyer's invoices, and warns of missing addresses before the first one is issued.
import { withQuery } from '../../address/with-query';
import { LinkButton, MenuLink, Notice, Row } from '../../components';
import { loadSaleBuyerDetails } from '../../parts/money/sale-buyer-details';
import { SellerWarning } from '../../parts/money/seller-warning';
import { keepsBooks, type MemberVisit } from '../../visit';
import type { StaffSale } from './staff.query';

export async function showInvoicing(visit: MemberVisit, sale: StaffSale) {
  const { t, linkTo } = visit;
  const { id, terms, contract, lots, phase } = sale;
  if (!terms.taxRate || !contract?.buyer || phase === 'CANCELLED' || !keepsBooks(visit)) return null;
  const book = visit.book?.id;
  const detailsLink = withQuery(linkTo('invoices', 'details'), { buyer: contract.buyer.id, book });
  const isBilled = lots.some(({ result }) => result);
  // An invoice that states tax needs both addresses.
  const warns = !isBilled && Number(terms.taxRate) > 0;
  const lacksAddress = warns && !(await loadSaleBuyerDetails(visit, contract.buyer.id, book))?.address;
  return (
    <>
      <MenuLink href={detailsLink} label={t('sale.buyerDetails')} />
      {warns && <SellerWarning missing={sale.missingSellerDetails} />}
      {lacksAddress && (
        <Notice tone="wait">
          {t('invoices.missing.buyer')} <a href={detailsLink}>{t('sale.buyerDetails')}</a>
        </Notice>
      )}
      {isBilled && (
        <Row>
          <LinkButton href={withQuery(linkTo('invoices', 'for', id), { book })}>{t('sale.invoices')}</LinkButton>
        </Row>
      )}
    </>
  );
}
