// At a known price, the form that inspects a delivery also takes the supplier's invoice.
import Decimal from 'decimal.js';
import { maySend } from '../../../api/mutations';
import { Hidden, Input } from '../../../components';
import type { Ask, Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { listAttached } from '../../../forms/kept-values';
import { refuse } from '../../../forms/refuse';
import { toForm } from '../../../forms/requests';
import { sum } from '../../../parts/money/amounts';
import { SellerWarning } from '../../../parts/money/seller-warning';
import { countDecimals, isPlainDecimal } from '../../../texts/decimals';
import { useVisit, type Visit } from '../../../visit';
import { CostInputs } from '../cost-inputs';
import type { OfPurchase, StaffPurchase } from '../staff/data';
import { calculateMissingQuantity } from '../staff/figure-fields';
import { AgreedTotal, askAboutTotal } from '../staff/invoices';

export const takesInvoice = (purchase: StaffPurchase): boolean =>
  purchase.knownPrice !== null &&
  maySend(purchase, 'recordInvoice') &&
  !purchase.invoices?.some(({ voided, supplier }) => !voided && supplier?.id === purchase.award?.supplier?.id);

/** Asks whether missing goods are still to come, since members are billed only when the delivery is complete. */
export function MissingGoods({ purchase }: OfPurchase) {
  const { t, format } = useVisit();
  const missing = calculateMissingQuantity(purchase);
  const uninspected = purchase.deliveries?.filter(({ inspection }) => !inspection);
  if (!purchase.knownPrice || missing.lte(0) || uninspected?.length !== 1) return null;
  const quantity = format.quantity({ value: missing.toFixed(), unit: purchase.item.unit });
  const options = { true: t('purchase.known.noMoreComes'), false: t('purchase.known.moreComes') };
  return (
    <Input name="isLast" type="radio" label={t('purchase.known.missing', { quantity })} options={options} required />
  );
}

/** The agreed costs, for the quantity that has arrived. */
function listExpectedCosts(purchase: StaffPurchase) {
  const missingValue = calculateMissingQuantity(purchase).times(purchase.confirmation?.unitPrice.amount ?? 0);
  return purchase.uninvoiced.map(({ kind, amount: { amount, currency } }) => {
    const decimals = countDecimals(amount);
    const expected = new Decimal(amount).minus(kind === 'GOODS' ? missingValue : 0);
    return { kind, amount: { amount: expected.toFixed(decimals), currency } };
  });
}

/** Hidden fields with the quantity that the agreed total expects of this delivery, and its price. */
function PayableGoods({ purchase: { deliveries, confirmation } }: OfPurchase) {
  const delivery = deliveries?.find(({ inspection }) => !inspection);
  const quantity = Decimal.sub(delivery?.quantity.value ?? 0, delivery?.freeQuantity?.value ?? 0).toFixed();
  return <Hidden values={{ 'agreed.quantity': quantity, 'agreed.unitPrice': confirmation?.unitPrice.amount }} />;
}

/** If 985 of 1,000 kg at 58 are accepted in the same form, the agreed total falls by 870. */
function deductRejected(form: FormData, { format }: Visit): string {
  const read = (name: string) => readText(form, name);
  const total = read('agreed.amount');
  const accepted = format.read(read('accepted.value'), { unit: read('accepted.unit') });
  const isReadable = [total, read('agreed.quantity'), read('agreed.unitPrice')].every(isPlainDecimal);
  if (!isReadable || !accepted || typeof accepted !== 'string') return total;
  const rejected = Decimal.max(0, Decimal.sub(read('agreed.quantity'), accepted));
  return Decimal.sub(total, rejected.times(read('agreed.unitPrice'))).toFixed(countDecimals(total));
}

export function EnclosedInvoice({ purchase }: OfPurchase) {
  const { t } = useVisit();
  if (!takesInvoice(purchase)) return null;
  const costs = listExpectedCosts(purchase);
  return (
    <>
      <SellerWarning missing={purchase.missingInvoiceDetails} />
      <AgreedTotal of={sum(costs.map(({ amount }) => amount))} />
      <PayableGoods purchase={purchase} />
      <Input
        name="invoice.number"
        label={t('common.invoiceNumber')}
        hint={t('purchase.known.invoiceHint')}
        required={false}
      />
      <Input name="invoice.invoicedAt" day="start" />
      <CostInputs
        list="invoice.lines"
        kinds={['GOODS', 'FREIGHT']}
        costs={costs}
        currency={purchase.currency}
        rates={purchase.terms}
      />
      <Input name="invoice.evidence" label={t('purchase.known.invoicePaper')} required={false} />
    </>
  );
}

const prefix = 'invoice.';

const hasNumber = (form: FormData): boolean => readText(form, 'invoice.number').trim() !== '';

/**
 * Requires both the invoice's number and its paper, or neither. With neither, no invoice came, and its prefilled fields
 * are dropped. With both, the next page says that members are billed, unless more goods are to come (`isLast` is
 * false).
 */
export const completeInvoice: Check = (form, { t }) => {
  const hasInvoiceNumber = hasNumber(form);
  const hasPaper = listAttached(form, 'invoice.evidence').length > 0;
  if (hasInvoiceNumber !== hasPaper)
    return refuse('HALF_AN_INVOICE', hasInvoiceNumber ? 'invoice.evidence' : 'invoice.number');
  if (hasInvoiceNumber && form.get('isLast') !== 'false') form.set('notice.done', t('purchase.known.billed'));
  return toForm([...form].filter(([name]) => hasInvoiceNumber || !name.startsWith(prefix)));
};

/**
 * Asks for confirmation if the invoice's total differs from the agreed one. `askAboutTotal` expects the fields without
 * the prefix `invoice.`.
 */
export const askAboutEnclosedTotal: Ask = async (form, visit) => {
  if (!hasNumber(form)) return [];
  const invoice = toForm([...form].map(([name, value]) => [name.replace(prefix, ''), value]));
  invoice.set('agreed.amount', deductRejected(form, visit));
  const questions = await askAboutTotal(invoice, visit);
  return questions.map((question) => ({ ...question, path: `${prefix}${question.path}` }));
};
