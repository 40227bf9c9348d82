import { mapValues } from 'es-toolkit';
import { Hidden, Input } from '../../../components';
import { useMemberVisit, type Visit } from '../../../visit';
import { Currencies } from '../../../parts/money/exchange';
import { SellerWarning } from '../../../parts/money/seller-warning';
import type { Invoice, StaffPurchase, OfPurchase, BarePurchase } from './data';
import { type Money } from '../../../texts/formatter';
import { type Ask } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { isZero, padToCurrencyDigits, subtract, sum, withoutSign } from '../../../parts/money/amounts';
import { CostInputs } from '../cost-inputs';
import { ReturnHint } from '../../../parts/returns/signposts';
import { isPlainDecimal } from '../../../texts/decimals';

/** The fields of the supplier's invoice, or of a credit note for an earlier one. */
export function NewInvoice({ purchase }: OfPurchase) {
  const { currency: ownCurrency, award, offers, uninvoiced } = purchase;
  const { t, address, linkTo } = useMemberVisit();
  // An invoice is usually in the currency of the offer.
  const winningOffer = offers?.find(({ id }) => id === award?.offerId);
  const offerCurrency = winningOffer?.tiers?.[0]?.unitPrice.currency ?? ownCurrency;
  const hasChosenOwnCurrency = address.searchParams.get('currency') === ownCurrency;
  const currency = hasChosenOwnCurrency ? ownCurrency : offerCurrency;
  // `uninvoiced` has the agreed costs that the supplier has not invoiced yet. The form begins with these amounts,
  // unless the invoice is in a foreign currency.
  const agreed = currency === ownCurrency ? uninvoiced : [];
  const creditableInvoices = validInvoices(purchase)
    .filter((invoice) => !invoice.creditsId && isOfAwardedSupplier(purchase, invoice))
    .map(({ id, number }) => [id, t('purchase.fields.creditsInvoice', { number })] as const);
  return (
    <>
      <SellerWarning missing={purchase.missingInvoiceDetails} />
      {creditableInvoices.length > 0 && <ReturnHint href={linkTo('purchases', purchase.id, 'return')} />}
      <Hidden values={{ supplierId: award?.supplier?.id }} />
      <AgreedTotal of={sum(agreed.map(({ amount }) => amount))} />
      {offerCurrency !== ownCurrency && <Currencies all={[offerCurrency, ownCurrency]} named={currency} />}
      <Input name="number" label={t('common.invoiceNumber')} value={findRejectedNumber(purchase)} />
      <Input name="invoicedAt" day="start" />
      <CostInputs
        list="lines"
        kinds={['GOODS', 'FREIGHT', 'OTHER']}
        costs={agreed}
        currency={currency}
        rates={purchase.terms}
      />
      {creditableInvoices.length > 0 && (
        <Input
          name="credits"
          label={t('purchase.fields.credits')}
          options={{ '': t('purchase.fields.creditsNothing'), ...Object.fromEntries(creditableInvoices) }}
        />
      )}
      <Input name="evidence" />
    </>
  );
}

/** If none of the supplier's invoices counts, the last one is usually entered again. */
function findRejectedNumber(purchase: StaffPurchase): string | undefined {
  const invoices = purchase.invoices?.filter((invoice) => !invoice.creditsId && isOfAwardedSupplier(purchase, invoice));
  return invoices?.every(({ voided }) => voided) ? invoices.at(-1)?.number : undefined;
}

export const isOfAwardedSupplier = ({ award }: StaffPurchase, { supplier }: Invoice): boolean =>
  supplier?.id === award?.supplier?.id;

/** The invoices that were not taken back. */
export const validInvoices = ({ invoices }: BarePurchase) => (invoices ?? []).filter(({ voided }) => !voided);

/** Hidden fields with the total that was agreed with the supplier. `askAboutTotal` reads them from the sent form. */
export const AgreedTotal = ({ of }: { readonly of: Money | undefined }) => (
  <Hidden values={{ 'agreed.amount': of?.amount, 'agreed.currency': of?.currency }} />
);

/** Returns the sum of the typed lines without tax. Returns undefined if one of them can't be read as a number. */
export function readTotal(form: FormData, { format }: Visit, currency: string): Money | undefined {
  // The field of a line's amount has a name such as `lines.0.amount.amount`.
  const amountFields = [...form.keys()].filter((name) => /^lines\.\d+\.amount\.amount$/.test(name));
  const typedTexts = amountFields.map((name) => readText(form, name)).filter((text) => text.trim());
  const amounts = typedTexts.map((text) => format.read(text, { currency }));
  const areClear = amounts.every((amount) => typeof amount === 'string');
  return areClear ? sum(amounts.map((amount) => padToCurrencyDigits({ amount, currency }))) : undefined;
}

/**
 * Asks the officer to confirm an invoice whose total differs from the agreed total. Even a small difference is asked
 * about, because members are billed as soon as the invoice is saved.
 */
export const askAboutTotal: Ask = (form, visit) => {
  const agreed = { amount: readText(form, 'agreed.amount'), currency: readText(form, 'agreed.currency') };
  const isCreditNote = Boolean(readText(form, 'credits'));
  if (!isPlainDecimal(agreed.amount) || agreed.currency === '' || isCreditNote) return [];
  const typedTotal = readTotal(form, visit, agreed.currency);
  if (!typedTotal || isZero(subtract(typedTotal, agreed))) return [];
  const amounts = { typed: typedTotal, agreed, difference: withoutSign(subtract(typedTotal, agreed)) };
  const values = mapValues(amounts, (amount) => visit.format.money(amount));
  const confirmationKey = `total=${typedTotal.amount}`;
  const firstAmountField = 'lines.0.amount.amount';
  return [question('INVOICE_DIFFERS', confirmationKey, values, firstAmountField)];
};
