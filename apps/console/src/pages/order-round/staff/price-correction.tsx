// The page that corrects the price of one article. Members' prices follow the supplier's invoice, so the form corrects
// that invoice. The form sends the whole invoice again in hidden fields, and only the one price can be changed. A paper
// is an invoice, or a credit note whose `creditsId` names its invoice.
import { Decimal } from 'decimal.js';
import { without } from 'es-toolkit';
import { graphql, type ResultField } from '../../../api/graphql';
import { Button, Card, FollowUpButton, Hidden, MutationForm, Row } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { CorrectedInput, RecordedFigure } from '../../../parts/corrections/compared-figures';
import { EarlierPaper, earlierPaperFields } from '../../../parts/corrections/earlier-paper';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { recordsRoundInvoices } from './supplier-invoices';
import { subpage, type RoundPage } from './head';
import { invoicePage } from './invoice';
import { invoiceCorrectionPage } from './invoice-correction';
import { draftDocument } from './invoice.query';
import type { StaffProps } from './query';
import { isReturn } from './return';
import { countDecimals, isPlainDecimal } from '../../../texts/decimals';

const document = graphql(
  `
    query RoundPapersWithPrices($id: ID!) {
      orderRound(id: $id) {
        invoices {
          id
          number
          status
          creditsId
          supplier {
            id
          }
          evidence {
            ...EarlierPaperFields
          }
          total {
            amount
          }
          freeLines {
            name
            taxRate
            borneBy
            isRebate
            amount {
              amount
            }
          }
        }
      }
    }
  `,
  [earlierPaperFields],
);
type Paper = NonNullable<ResultField<typeof document, 'orderRound'>['invoices']>[number];
type Draft = NonNullable<ResultField<typeof draftDocument, 'orderRound'>['invoiceDraft']>;

/**
 * Adjusts the invoice's total to the corrected price before the form is sent, since the API checks the total against
 * all lines. If 10 sacks cost 9.00 in place of 10.00, and the tax is 10 %, the total falls by 11.00.
 */
export const followCorrectedPrice: Check = (form, { format }) => {
  // Only the form on this page has the fields `was.…`, with the figures before the correction.
  if (!form.has('was.total')) return form;
  const currency = readText(form, 'total.currency');
  const readFigure = (name: string) => format.read(readText(form, name), {});
  const newPrice = format.read(readText(form, 'lines.0.unitPrice.amount'), { currency, isPrice: true });
  const oldPrice = readFigure('was.price');
  const oldTotal = readFigure('was.total');
  const quantity = readFigure('lines.0.quantity');
  const taxRate = readFigure('lines.0.taxRate');
  // If a figure can't be read, the form is sent unchanged, and the API says what is wrong.
  if (!isPlainDecimal(newPrice) || !isPlainDecimal(oldPrice) || !isPlainDecimal(oldTotal)) return form;
  if (!isPlainDecimal(quantity) || !isPlainDecimal(taxRate)) return form;

  const decimals = Number(readText(form, 'was.decimals')) || 0;
  const newAmount = Decimal.mul(newPrice, quantity).toDecimalPlaces(decimals);
  const oldAmount = Decimal.mul(oldPrice, quantity).toDecimalPlaces(decimals);
  const changeWithTax = newAmount.minus(oldAmount).times(Decimal.add(1, taxRate));
  const newTotal = changeWithTax.plus(oldTotal).toDecimalPlaces(decimals);
  form.set('total.amount', format.typed(newTotal.toFixed()));
  return form;
};

/** Writes the whole invoice as the fields of a form, except for the price of its first line. */
function unchangedFields({ format }: MemberVisit, { number, supplier, freeLines }: Paper, draft: Draft) {
  const fields: Record<string, string | undefined> = { number, supplierId: supplier?.id };
  const setMoney = (name: string, { amount }: { readonly amount: string }) => {
    fields[`${name}.amount`] = format.typed(amount);
    fields[`${name}.currency`] = draft.freight.currency;
  };
  for (const [row, { article, quantity, taxRate, unitPrice }] of draft.lines.entries()) {
    fields[`lines.${row}.article`] = article.code;
    fields[`lines.${row}.quantity`] = format.typed(quantity);
    fields[`lines.${row}.taxRate`] = format.typed(taxRate);
    if (row > 0) setMoney(`lines.${row}.unitPrice`, unitPrice);
  }
  for (const [row, { name, amount, taxRate, borneBy, isRebate }] of freeLines.entries()) {
    fields[`freeLines.${row}.name`] = name;
    fields[`freeLines.${row}.borneBy`] = borneBy;
    if (isRebate !== null) fields[`freeLines.${row}.isRebate`] = String(isRebate);
    fields[`freeLines.${row}.taxRate`] = format.typed(taxRate ?? '0');
    fields[`freeLines.${row}.amount.isSigned`] = 'true';
    setMoney(`freeLines.${row}.amount`, amount);
  }
  setMoney('freight', draft.freight);
  setMoney('total', draft.total);
  return fields;
}

interface PriceFormProps extends StaffProps {
  readonly paper: Paper;
  readonly draft: Draft;
  readonly line: Draft['lines'][number];
}

function PriceForm({ round: { id, currency, billedAt }, paper, draft, line }: PriceFormProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  // The line to correct comes first, so that its fields are always `lines.0.…`.
  const lines = [line, ...without(draft.lines, line)];
  const valuesBefore = {
    'was.price': format.typed(line.unitPrice.amount),
    'was.total': format.typed(draft.total.amount),
    'was.decimals': countDecimals(draft.total.amount),
  };
  const then = linkTo('rounds', id);
  const done = t('purchase.correct.done');
  return (
    <MutationForm
      mutation="recordRoundInvoice"
      values={{ roundId: id, corrects: paper.id }}
      class="form"
      then={then}
      done={done}
    >
      <Hidden values={{ ...unchangedFields(visit, paper, { ...draft, lines }), ...valuesBefore }} />
      <CorrectedInput
        name="lines.0.unitPrice"
        label={t('common.currencyPerUnit', { currency, unit: line.article.unit })}
        currency={currency}
        value={line.unitPrice}
      />
      <RecordedFigure
        path="total.amount"
        of={paper.total}
        currency={currency}
        follows={t('round.price.total', { number: paper.number })}
      />
      <EarlierPaper of={paper.evidence} label={t('round.invoice.paper')} />
      <Row>
        {billedAt ? (
          <FollowUpButton mutation="billRound" values={{ roundId: id }} then={then}>
            {t('round.invoice.correctAndBill')}
          </FollowUpButton>
        ) : (
          <Button look="primary">{t('mend.saveCorrection')}</Button>
        )}
      </Row>
    </MutationForm>
  );
}

/** Only this many of the latest invoices are searched, since each takes a query of its own. */
const mostSearchedInvoices = 10;

/**
 * Finds the latest invoice that has this article. Returns the invoice's latest paper, a `draft` with the invoice's
 * lines as they stand, and the article's line.
 */
async function findInvoicedArticle({ query }: MemberVisit, id: string, code: string) {
  const papers = (await query(document, { id })).orderRound?.invoices ?? [];
  const validPapers = papers.filter(({ status }) => status !== 'VOIDED');
  const latestByInvoice = new Map(validPapers.map((paper) => [paper.creditsId ?? paper.id, paper]));
  const newestFirst = [...latestByInvoice].slice(-mostSearchedInvoices).reverse();
  for (const [invoiceId, paper] of newestFirst) {
    const draft = (await query(draftDocument, { id, credits: invoiceId })).orderRound?.invoiceDraft;
    const line = draft?.lines.find(({ article }) => article.code === code);
    if (draft && line) return { paper, draft, line };
  }
  return undefined;
}

export const priceCorrectionPage: RoundPage = async (visit, round) => {
  const { t, address, linkTo } = visit;
  const { id, order, agreement, receivedAt } = round;
  const article = order?.lines.find((line) => line.article.code === address.searchParams.get('article'))?.article;
  if (!article || !receivedAt || !recordsRoundInvoices(round)) return undefined;
  const invoicedArticle = await findInvoicedArticle(visit, id, article.code);
  // If no invoice has the article yet, the person records an invoice with the right price. If the invoice has a credit
  // note, the person corrects that credit note.
  if (!invoicedArticle) return invoicePage(visit, round);
  const { id: paperId, creditsId } = invoicedArticle.paper;
  // A credit note for goods that went back has no prices to correct, so a further one lowers the price.
  if (creditsId && isReturn(round, paperId)) return invoicePage(visit, round, creditsId);
  if (creditsId) return invoiceCorrectionPage(visit, round, paperId);
  return subpage(
    visit,
    round,
    { title: t('round.price.title', { name: article.name }), note: t('round.price.about'), isNarrow: true },
    <Card footer={agreement && <a href={linkTo('rounds', agreement.id)}>{t('round.price.list')}</a>}>
      <PriceForm round={round} {...invoicedArticle} />
    </Card>,
  );
};
