// The page that corrects a supplier's invoice or credit note in one step. Both are called papers here. A credit note's
// `creditsId` is the id of the invoice that it reduces. A free line is an amount without an article, such as packaging.
// `expected={null}` turns off a field's own question about a figure that is far from its first value.
import { graphql, type ResultField } from '../../../api/graphql';
import { Button, Card, FollowUpButton, Input, MutationForm, Row, Stack } from '../../../components';
import { RecordedFigure } from '../../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { withoutSign } from '../../../parts/money/amounts';
import { useVisit } from '../../../visit';
import { subpage, type RoundPage } from './head';
import { ArticleLines, FreeLines } from './invoice-lines';
import { draftDocument } from './invoice.query';
import { isReturn, returnPage } from './return';

const document = graphql(`
  query RoundPapersToCorrect($id: ID!) {
    orderRound(id: $id) {
      invoices {
        id
        number
        status
        creditsId
        invoicedAt
        dueAt
        supplier {
          id
        }
        evidence {
          path
          uri
          sha256
        }
        total {
          amount
          currency
        }
        freeLines {
          name
          taxRate
          borneBy
          isRebate
          amount {
            amount
            currency
          }
        }
      }
    }
  }
`);
type Paper = NonNullable<ResultField<typeof document, 'orderRound'>['invoices']>[number];

/**
 * Returns the free lines that this paper added. The `freeLines` of a credit note begin with the lines of the invoice's
 * earlier papers, which are cut off here.
 */
function ownFreeLines(papers: readonly Paper[], { id, creditsId, freeLines }: Paper) {
  const isOfCreditedInvoice = (paper: Paper) => (paper.creditsId ?? paper.id) === creditsId;
  const previousPaper = papers.findLast((paper) => paper.id !== id && isOfCreditedInvoice(paper));
  const earlierLineCount = previousPaper?.freeLines.length ?? 0;
  return freeLines.slice(earlierLineCount);
}

/** Shows the form that corrects the paper whose id is `corrects`. */
export const invoiceCorrectionPage: RoundPage = async (visit, round, corrects) => {
  if (isReturn(round, corrects)) return returnPage(visit, round, corrects);
  const { t, linkTo } = visit;
  const { id, currency, billedAt } = round;
  const { orderRound } = await visit.query(document, { id });
  const papers = orderRound?.invoices?.filter(({ status }) => status !== 'VOIDED') ?? [];
  const paper = papers.find((candidate) => candidate.id === corrects);
  if (!paper) return undefined;
  // The form begins with the invoice's lines as they stand. The API returns these lines as the draft of a credit note.
  const invoiceId = paper.creditsId ?? paper.id;
  const draft = (await visit.query(draftDocument, { id, credits: invoiceId })).orderRound?.invoiceDraft;
  if (!draft) return undefined;
  const values = { roundId: id, corrects, credits: paper.creditsId ?? undefined, supplierId: paper.supplier?.id };
  const billingTab = linkTo('rounds', id, 'billing');
  return subpage(
    visit,
    round,
    {
      title: t('purchase.correct.invoice.title', { name: paper.number }),
      note: t(billedAt ? 'round.invoice.correctBilled' : 'purchase.correct.invoice.unbilled'),
    },
    <KeepingTyped>
      <MutationForm mutation="recordRoundInvoice" values={values} then={billingTab} done={t('purchase.correct.done')}>
        <Stack>
          <Card title={t('round.articles')} isFlush>
            <ArticleLines lines={draft.lines} isCorrection />
          </Card>
          <FreeLines currency={currency} lines={ownFreeLines(papers, paper)} />
          <Card>
            <div class="form">
              <Input
                name="freight"
                currency={currency}
                label={t('round.invoice.freight')}
                value={draft.freight}
                expected={null}
                required
              />
              <PaperFields paper={paper} />
              <Row>
                <Button look="primary">{t('round.receipt.save')}</Button>
                {billedAt && (
                  <FollowUpButton mutation="billRound" values={{ roundId: id }} then={billingTab}>
                    {t('round.invoice.correctAndBill')}
                  </FollowUpButton>
                )}
              </Row>
            </div>
          </Card>
        </Stack>
      </MutationForm>
    </KeepingTyped>,
  );
};

function PaperFields({ paper }: { readonly paper: Paper }) {
  const { number, creditsId, total, invoicedAt, dueAt, evidence } = paper;
  const { t } = useVisit();
  const { currency } = total;
  return (
    <>
      <Input
        name="number"
        label={t(creditsId ? 'round.credit.number' : 'common.invoiceNumber')}
        value={number}
        size={16}
      />
      <Input
        name="total"
        currency={currency}
        label={t(creditsId ? 'round.credit.total' : 'round.invoice.total', { currency })}
        hint={t('round.invoice.totalHint')}
        value={withoutSign(total)}
        expected={null}
        size={14}
      />
      <RecordedFigure path="total.amount" of={withoutSign(total)} currency={currency} />
      <EarlierPaper of={evidence} label={t('round.invoice.paper')} />
      <Input name="invoicedAt" day="start" label={t('common.date')} value={invoicedAt} />
      {!creditsId && <Input name="dueAt" day="end" label={t('dues.dueOn')} value={dueAt} />}
    </>
  );
}
