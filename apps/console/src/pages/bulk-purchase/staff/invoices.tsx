import { FieldGroup, Hidden, Input, ReasonField } from '../../../components';
import { useVisit } from '../../../visit';
import { Currencies } from '../../../parts/money/exchange';
import { SellerWarning } from '../../../parts/money/seller-warning';
import type { StaffPurchase, OfPurchase } from './data';

/** The fields of the supplier's invoice, or of a credit note for an earlier one. */
export function NewInvoice({ purchase }: OfPurchase) {
  const { currency: ownCurrency, award, offers, confirmation } = purchase;
  const { t, address } = useVisit();
  // An invoice is usually in the currency of the offer.
  const quoted = offers?.find(({ id }) => id === award?.offerId)?.tiers?.[0]?.unitPrice.currency ?? ownCurrency;
  const currency = address.searchParams.get('currency') === ownCurrency ? ownCurrency : quoted;
  const earlier = validInvoices(purchase)
    .filter(({ creditsId }) => !creditsId)
    .map(({ id, number }) => [id, t('purchase.fields.creditsInvoice', { number })] as const);
  return (
    <>
      <SellerWarning missing={purchase.missingSellerDetails} book={purchase.book?.id} />
      <Hidden
        values={{
          supplierId: award?.supplier?.id,
          'lines.0.kind': 'GOODS',
          'lines.1.kind': 'FREIGHT',
          'lines.2.kind': 'OTHER',
        }}
      />
      {quoted !== ownCurrency && <Currencies all={[quoted, ownCurrency]} named={currency} />}
      <Input name="number" label={t('common.invoiceNumber')} />
      <Input name="invoicedAt" day="start" />
      <FieldGroup label={t('purchase.fields.amounts')}>
        <Input
          name="lines.0.amount"
          label={t('purchase.fields.goods', { currency })}
          currency={currency}
          required={earlier.length === 0}
          expected={earlier.length === 0 && currency === ownCurrency ? confirmation?.landedCost : null}
        />
        <Input name="lines.1.amount" label={t('purchase.fields.freight', { currency })} currency={currency} />
        <Input name="lines.2.amount" label={t('tender.bid.otherCharges', { currency })} currency={currency} />
      </FieldGroup>
      {earlier.length > 0 && (
        <Input
          name="credits"
          label={t('purchase.fields.credits')}
          options={{ '': t('purchase.fields.creditsNothing'), ...Object.fromEntries(earlier) }}
        />
      )}
      <Input name="evidence" />
    </>
  );
}

/** The invoices that were not taken back. */
export const validInvoices = ({ invoices }: StaffPurchase) => (invoices ?? []).filter(({ voided }) => !voided);

/** The fields that take back an invoice that was recorded wrongly. */
export function WrongInvoice({ purchase }: OfPurchase) {
  const { t, format } = useVisit();
  const invoices = validInvoices(purchase).map(({ id, number, total }) => ({
    id,
    name: `${number}, ${format.exact(total)}`,
  }));
  return (
    <>
      <Input name="invoiceId" label={t('common.invoiceNumber')} options={invoices} />
      <ReasonField />
    </>
  );
}
