// The page for a bill of a carrier or another party, and for that party's credit note.
import { maySend } from '../../../api/mutations';
import { FieldGroup, Form, Hidden, Input, MenuForm, Notice, Row } from '../../../components';
import { bookValue } from '../../../parts/joint-actions/book';
import { formPage } from '../../../parts/page-content';
import { FindSupplier } from '../../../parts/pickers/find-supplier';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../../visit';
import { loadStaffData, type Invoice, type StaffData, type StaffPurchase, type BarePurchase } from './data';
import { isOfAwardedSupplier, validInvoices } from './invoices';
import { findAddedSupplier, linkWithAddedSupplier } from '../add-supplier';

const costKinds = ['FREIGHT', 'DUTY', 'INSURANCE', 'FEE', 'OTHER'] as const;

export const mayCreditCost = (purchase: StaffPurchase, invoice: Invoice): boolean =>
  maySend(purchase, 'recordInvoice') && !invoice.creditsId && !isOfAwardedSupplier(purchase, invoice);

/** `/purchases/<id>/cost` adds a cost. With the id of such a cost at its end, it adds a credit note. */
export async function furtherCost(visit: MemberVisit, purchaseId: string, creditedId?: string) {
  const { t, linkTo } = visit;
  const data = await loadStaffData(visit, purchaseId);
  if (!data) return undefined;
  const { purchase } = data;
  if (!maySend(purchase, 'recordInvoice')) return referToTreasurer(visit, purchase);
  const credited = validInvoices(purchase).find(
    (invoice) => invoice.id === creditedId && mayCreditCost(purchase, invoice),
  );
  if (creditedId && !credited) return undefined;
  const back = linkTo('purchases', purchaseId);
  const title = credited ? t('purchase.cost.creditTitle', { number: credited.number }) : t('purchase.cost.title');
  return formPage(
    { back: [back, purchase.title], title, note: t(credited ? 'purchase.cost.creditHelp' : 'purchase.cost.help') },
    <>
      {!credited && <OtherSupplier {...data} />}
      <Form
        mutation="recordInvoice"
        values={{ purchaseId }}
        submit={t('common.save')}
        done={t(credited ? 'purchase.cost.creditDone' : 'purchase.cost.done')}
        then={back}
        cancel={back}
      >
        {credited ? (
          <Hidden values={{ supplierId: credited.supplier?.id ?? 'association', credits: credited.id }} />
        ) : (
          <Input
            name="supplierId"
            label={t('purchase.cost.from')}
            options={data.suppliers}
            value={findAddedSupplier(visit, data.suppliers)}
            blank=""
            required
          />
        )}
        <CostFields currency={purchase.currency} />
      </Form>
    </>,
  );
}

/** A coordinator often gets the carrier's bill, and has to know who can enter it. */
export const seesCostPage = (visit: MemberVisit, purchase: BarePurchase): boolean =>
  maySend(purchase, 'recordInvoice') || (isCoordinator(visit) && Boolean(purchase.confirmation));

function referToTreasurer(visit: MemberVisit, purchase: StaffPurchase) {
  const { t, linkTo } = visit;
  if (!seesCostPage(visit, purchase)) return undefined;
  return formPage(
    { back: [linkTo('purchases', purchase.id), purchase.title], title: t('purchase.cost.title') },
    <Notice>{t('purchase.cost.byTreasurer')}</Notice>,
  );
}

/** Finds or adds a party that the form does not list. */
function OtherSupplier({ foundSuppliers }: StaffData) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <>
      <FindSupplier of={foundSuppliers} />
      <Row>
        <MenuForm
          title={t('purchase.cost.addParty')}
          mutation="registerSupplier"
          values={bookValue(visit)}
          submit={t('step.registerSupplier.submit')}
          then={linkWithAddedSupplier(visit)}
          button="plain"
        >
          <Input name="name" label={t('common.name')} />
        </MenuForm>
      </Row>
    </>
  );
}

function CostFields({ currency }: { readonly currency: string }) {
  const { t } = useMemberVisit();
  return (
    <>
      <Input name="lines.0.kind" label={t('purchase.cost.kind')} options={t.labels('saving.costKinds', costKinds)} />
      <FieldGroup label={t('common.amount')}>
        <Input name="lines.0.amount" label={t('purchase.cost.net', { currency })} currency={currency} required />
        <Input name="lines.0.taxRate" label={t('common.taxPercent')} size={4} />
      </FieldGroup>
      <Input name="number" label={t('common.invoiceNumber')} />
      <Input name="invoicedAt" day="start" />
      <Input name="evidence" />
    </>
  );
}
