// The page that corrects a supplier's invoice or credit note.
import { graphql, type ResultField } from '../../../api/graphql';
import { Facts, Hidden, Input, Row } from '../../../components';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { UpdateButton } from '../../../parts/lists/fields';
import { isZero, subtract, sum, withoutSign } from '../../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { CostInputs } from '../cost-inputs';
import type { StaffPurchase } from '../staff/data';
import { AgreedTotal, readTotal, validInvoices } from '../staff/invoices';
import { mendingPage } from './form-page';
import { mayCorrectInvoice } from './links';
import { CreditedAmount, ReturnedGoods } from './return';

const document = graphql(`
  query InvoiceToCorrect($id: ID!, $invoiceId: ID) {
    bulkPurchase(id: $id) {
      uninvoiced(without: $invoiceId) {
        amount {
          amount
          currency
        }
      }
      invoices {
        id
        number
        creditsId
        invoicedAt
        supplier {
          id
        }
        evidence {
          path
          uri
          sha256
        }
        lines {
          kind
          description
          taxRate
          amount {
            amount
            currency
          }
        }
      }
    }
  }
`);
type InvoicedPurchase = ResultField<typeof document, 'bulkPurchase'>;
type Invoice = NonNullable<InvoicedPurchase['invoices']>[number];

/** Builds the page for the invoice whose id is `corrects`. Returns undefined if the viewer may not correct it. */
export async function correctInvoice(visit: MemberVisit, purchase: StaffPurchase, corrects: string) {
  const { t } = visit;
  const listedInvoice = validInvoices(purchase).find(({ id }) => id === corrects);
  if (!listedInvoice || !mayCorrectInvoice(purchase, listedInvoice)) return undefined;
  const { bulkPurchase: details } = await visit.query(document, { id: purchase.id, invoiceId: corrects });
  const invoice = details?.invoices?.find(({ id }) => id === corrects);
  if (!details || !invoice) return undefined;
  // Only an invoice of the chosen supplier is compared with the agreed costs. A credit note is not.
  const hasAgreedCosts = !invoice.creditsId && invoice.supplier?.id === purchase.award?.supplier?.id;
  const billedNote = invoice.creditsId ? 'purchase.correct.credit.billed' : 'purchase.correct.invoice.billed';
  const texts = {
    title: t('purchase.correct.invoice.title', { name: invoice.number }),
    note: t(listedInvoice.allocationId ? billedNote : 'purchase.correct.invoice.unbilled'),
  };
  return mendingPage(
    visit,
    purchase,
    { ...texts, mutation: 'recordInvoice', values: { corrects }, done: t('purchase.correct.done') },
    <KeepingTyped>
      {listedInvoice.returned && <ReturnedGoods purchase={purchase} recorded={listedInvoice.returned} />}
      <InvoiceFields
        isReturn={Boolean(listedInvoice.returned)}
        invoice={invoice}
        agreed={hasAgreedCosts ? details.uninvoiced : []}
        currency={purchase.currency}
      />
    </KeepingTyped>,
  );
}

interface InvoiceFieldsProps {
  readonly invoice: Invoice;
  /** The agreed costs that no other invoice covers. */
  readonly agreed: InvoicedPurchase['uninvoiced'];
  readonly currency: string;
  readonly isReturn: boolean;
}

/**
 * The invoice's fields, and its total before and after the correction. An invoice in a foreign currency is stored as
 * converted at the offer's rate, so its lines are corrected in the currency of the books.
 */
function InvoiceFields({ invoice, agreed, currency, isReturn }: InvoiceFieldsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const agreedTotal = sum(agreed.map(({ amount }) => amount));
  const totalBefore = sum(invoice.lines.map(({ amount }) => withoutSign(amount)));
  // `visit.form` is set once the person has sent the form, as with the button that shows the difference.
  const totalAfter = visit.form && readTotal(visit.form, visit, currency);
  const hasGoods = agreed.length > 0 || invoice.lines.some(({ kind }) => kind === 'GOODS');
  const onlyCredit = isReturn && invoice.lines.length === 1 ? invoice.lines[0] : undefined;
  const difference = totalBefore && totalAfter && subtract(totalAfter, totalBefore);
  return (
    <>
      <Hidden values={{ supplierId: invoice.supplier?.id ?? 'association', credits: invoice.creditsId ?? undefined }} />
      <AgreedTotal of={agreedTotal} />
      <Input
        name="number"
        label={t(invoice.creditsId ? 'round.credit.number' : 'common.invoiceNumber')}
        value={invoice.number}
      />
      <Input
        name="invoicedAt"
        day="start"
        {...(invoice.creditsId !== null && { label: t('common.date') })}
        value={invoice.invoicedAt}
      />
      {onlyCredit ? (
        <CreditedAmount currency={currency} taxRate={onlyCredit.taxRate} recorded={withoutSign(onlyCredit.amount)} />
      ) : (
        <CostInputs
          list="lines"
          kinds={hasGoods ? ['GOODS', 'FREIGHT', 'OTHER'] : ['FREIGHT', 'OTHER']}
          costs={invoice.lines}
          currency={currency}
          isCredit={Boolean(invoice.creditsId)}
        />
      )}
      <EarlierPaper of={invoice.evidence} />
      <Facts
        of={[
          [t('purchase.correct.agreed'), agreedTotal],
          [t('purchase.correct.before'), totalBefore],
          [t('purchase.correct.after'), totalAfter],
        ]}
        total={difference && !isZero(difference) ? [t('purchase.correct.difference'), difference] : undefined}
      />
      <Row>
        <UpdateButton>{t('purchase.correct.showDifference')}</UpdateButton>
      </Row>
    </>
  );
}
