// The forms that record a round's papers: an invoice of the supplier, an invoice of somebody else, or a credit note.
// A typed figure that is far from `expected` has to be confirmed. `RestsOn` makes a form ask again if its `facts` have
// changed since it was opened. `refusalIfAccepted` says why billing would fail even with all prices accepted.
import {
  Button,
  Card,
  Checkbox,
  CheckboxList,
  FollowUpButton,
  Input,
  MutationForm,
  RestsOn,
  Row,
  Stack,
} from '../../../components';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { isZero } from '../../../parts/money/amounts';
import { SellerWarning } from '../../../parts/money/seller-warning';
import { loadActiveSuppliers } from '../../../parts/pickers/parties';
import { subpage, type RoundPage } from './head';
import { ArticleLines, FreeLines } from './invoice-lines';
import { draftDocument } from './invoice.query';
import type { StaffProps } from './query';
import { useVisit, useMemberVisit, keepsBooks } from '../../../visit';
import { ReturnHint } from '../../../parts/returns/signposts';

/** INVOICE is an invoice of the round's supplier, and OTHER is one of somebody else. */
type PaperKind = 'INVOICE' | 'CREDIT_NOTE' | 'OTHER';
type PaperProps = StaffProps & { readonly kind: PaperKind };

const titles = {
  INVOICE: 'step.recordRoundInvoice.title',
  OTHER: 'round.invoice.other',
  CREDIT_NOTE: 'round.credit.title',
} as const;

/**
 * Asks for the number, total, file and dates of the paper. The API refuses a total that is not the sum of the lines, so
 * a difference from the order is noticed.
 */
function DocumentFields({ round, kind, total }: PaperProps & { readonly total?: { readonly amount: string } }) {
  const { t, format } = useVisit();
  const isCredit = kind === 'CREDIT_NOTE';
  const otherRounds = round.otherUninvoicedRounds.map(({ id, title, invoiceDraft }) => ({
    id,
    name: invoiceDraft ? `${title} (${format.money(invoiceDraft.total)})` : title,
  }));
  return (
    <>
      <Input name="number" label={t(isCredit ? 'round.credit.number' : 'common.invoiceNumber')} size={16} />
      {kind === 'INVOICE' && otherRounds.length > 0 && (
        <CheckboxList name="otherRoundIds" label={t('round.invoice.otherRounds')} options={otherRounds} />
      )}
      <Input
        name="total"
        currency={round.currency}
        label={t(isCredit ? 'round.credit.total' : 'round.invoice.total', { currency: round.currency })}
        hint={t('round.invoice.totalHint')}
        value={total}
        expected={kind === 'INVOICE' ? round.invoiceDraft?.total : null}
        size={14}
      />
      <Input name="evidence" label={t('round.invoice.paper')} />
      <div class="inline">
        <Input name="invoicedAt" day="start" label={t('common.date')} value={format.now} />
        {!isCredit && <Input name="dueAt" day="end" label={t('round.invoice.dueAt')} />}
      </div>
    </>
  );
}

/** The short form, without lines, for an invoice that matches the order. */
export function InvoiceForm({ round }: StaffProps) {
  const { t, format, linkTo } = useMemberVisit();
  const { id, billing, billingRefusal, invoiceDraft } = round;
  if (!invoiceDraft) return null;
  // A second button records the invoice and bills the members at once. It is not offered if the round was billed
  // before, or if the association would bear a cost or gain. The officer has to see those cases on the billing tab
  // first.
  const isReadyForFirstBilling = billing && !billingRefusal && !round.billedAt;
  const mayBillAtOnce = isReadyForFirstBilling && isZero(billing.borne);
  return (
    <Card
      title={t('step.recordRoundInvoice.title')}
      note={t('round.invoice.expected', { amount: format.money(invoiceDraft.total) })}
      action={<a href={linkTo('rounds', id, 'invoice')}>{t('round.invoice.differs')}</a>}
      footer={!round.refusalIfAccepted && <a href={linkTo('rounds', id, 'billing')}>{t('round.invoice.later')}</a>}
    >
      <MutationForm mutation="recordRoundInvoice" values={{ roundId: id }} class="form">
        <DocumentFields round={round} kind="INVOICE" total={invoiceDraft.total} />
        <RestsOn facts={billing?.total} />
        {mayBillAtOnce && <SellerWarning missing={round.missingInvoiceDetails} />}
        <Row>
          <Button look="primary">{t('round.invoice.submit')}</Button>
          {mayBillAtOnce && (
            <FollowUpButton mutation="billRound" values={{ roundId: id }} then={linkTo('rounds', id, 'billing')}>
              {t('round.invoice.submitAndBill', { amount: format.money(billing.total) })}
            </FollowUpButton>
          )}
        </Row>
      </MutationForm>
    </Card>
  );
}

/**
 * Reads the kind of paper from the last part of the path. That part is absent, "other", or the id of the invoice to
 * credit.
 */
function readPaperKind(pathPart: string | undefined): PaperKind {
  if (pathPart === undefined) return 'INVOICE';
  return pathPart === 'other' ? 'OTHER' : 'CREDIT_NOTE';
}

/**
 * Shows the long form with all lines. It is for a supplier's invoice that differs from the order, for an invoice of
 * somebody else, and for a credit note.
 */
export const invoicePage: RoundPage = async (visit, round, pathPart) => {
  const { t, linkTo } = visit;
  const { id, currency } = round;
  const kind = readPaperKind(pathPart);
  const creditedInvoiceId = kind === 'CREDIT_NOTE' ? pathPart : undefined;
  const draft = (await visit.query(draftDocument, { id, credits: creditedInvoiceId ?? null })).orderRound?.invoiceDraft;
  if (!draft) return undefined;
  const isFromSomebodyElse = kind === 'OTHER';
  const suppliers = isFromSomebodyElse ? await loadActiveSuppliers(visit) : [];
  // On an invoice of somebody else, all quantities begin at zero.
  const lines = isFromSomebodyElse ? draft.lines.map((line) => ({ ...line, quantity: '0' })) : draft.lines;
  // The address names an article if the person came to correct a price that no invoice has yet.
  const correctedCode = visit.address.searchParams.get('article');
  return subpage(
    visit,
    round,
    { title: t(titles[kind]), note: correctedCode && t('round.price.notInvoiced') },
    <KeepingTyped>
      <MutationForm
        mutation="recordRoundInvoice"
        values={{ roundId: id, credits: creditedInvoiceId }}
        then={linkTo('rounds', id)}
        done={creditedInvoiceId && t('round.credit.done')}
      >
        <Stack>
          {creditedInvoiceId && <ReturnHint href={keepsBooks(visit) && linkTo('rounds', id, 'return')} />}
          {isFromSomebodyElse && (
            <Card>
              <Input name="supplierId" options={suppliers} blank="" required />
            </Card>
          )}
          <Card
            title={t('round.articles')}
            note={t(creditedInvoiceId ? 'round.credit.lines' : 'round.invoice.lines')}
            isFlush
          >
            <ArticleLines lines={lines} shownCode={correctedCode} />
          </Card>
          {kind === 'INVOICE' && (
            <p>
              {t('round.extras.onInvoice')} <a href={linkTo('rounds', id, 'extras')}>{t('round.extras.title')}</a>
            </p>
          )}
          <FreeLines currency={currency} />
          <Card>
            <div class="form">
              <Input
                name="freight"
                currency={currency}
                label={t('round.invoice.freight')}
                value={draft.freight}
                required
              />
              <DocumentFields round={round} kind={kind} />
              <Checkbox name="isPart">{t('round.invoice.isPart')}</Checkbox>
              <Row>
                <Button look="primary">{t(creditedInvoiceId ? 'round.credit.submit' : 'round.invoice.submit')}</Button>
              </Row>
            </div>
          </Card>
        </Stack>
      </MutationForm>
    </KeepingTyped>,
  );
};
