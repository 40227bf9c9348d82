import { DateField, EvidenceField, Field, MoneyField, ReasonField, SelectByName } from '../../forms';
import { useVisit } from '../../visit';
import type { StaffData, StaffPurchase } from './staff.query';

interface FieldsProps {
  readonly data: StaffData;
}

/** The fields of the supplier's invoice: goods and freight. */
export function NewInvoice({ data }: FieldsProps) {
  const { currency, award } = data.purchase;
  const { t } = useVisit();
  return (
    <>
      <input type="hidden" name="supplierId" value={award?.supplier?.id} />
      <Field name="number" label={t('purchase.fields.invoiceNumber')} required />
      <DateField name="invoicedAt" sentMoment="start" label={t('purchase.fields.invoiceDate')} />
      <input type="hidden" name="lines.0.kind" value="GOODS" />
      <MoneyField name="lines.0.amount" label={t('purchase.fields.goods', { currency })} currency={currency} required />
      <input type="hidden" name="lines.1.kind" value="FREIGHT" />
      <MoneyField name="lines.1.amount" label={t('purchase.fields.freight', { currency })} currency={currency} />
      <EvidenceField required />
    </>
  );
}

/** The invoices that were not taken back. */
export const validInvoices = ({ invoices }: StaffPurchase) => (invoices ?? []).filter(({ voided }) => !voided);

/** The fields that take back an invoice that was recorded wrongly. */
export function WrongInvoice({ data: { purchase } }: FieldsProps) {
  const { t, format } = useVisit();
  const invoices = validInvoices(purchase).map(({ id, number, total }) => ({
    id,
    name: `${number}, ${format.exact(total)}`,
  }));
  return (
    <>
      <SelectByName name="invoiceId" label={t('purchase.fields.invoiceNumber')} of={invoices} />
      <ReasonField />
    </>
  );
}
