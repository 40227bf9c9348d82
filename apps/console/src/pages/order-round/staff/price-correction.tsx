// Corrects the price of one article. Members' prices follow the supplier's invoice, so the form corrects that invoice.
import { Decimal } from 'decimal.js';
import { graphql, type ResultField } from '../../../api/graphql';
import { Card, FollowUpButton, Hidden, MutationForm, Row } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { CorrectedInput, RecordedFigure } from '../../../parts/corrections/compared-figures';
import { EarlierPaper, earlierPaperFields } from '../../../parts/corrections/earlier-paper';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { isTreasurer } from './billing';
import { subpage, type RoundPage } from './head';
import { invoicePage } from './invoice';
import { invoiceCorrectionPage } from './invoice-correction';
import { draftDocument } from './invoice.query';
import type { StaffProps } from './query';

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

/** Changes the invoice's total by what the typed price changes in its line. The API checks it against all lines. */
export const followCorrectedPrice: Check = (form, { format }) => {
  if (!form.has('was.total')) return form;
  const currency = readText(form, 'total.currency');
  const read = (name: string) => format.read(readText(form, name), {});
  const typed = format.read(readText(form, 'lines.0.unitPrice.amount'), { currency, isPrice: true });
  const figures = [typed, ...['was.price', 'was.total', 'lines.0.quantity', 'lines.0.taxRate'].map(read)];
  // The API says what is wrong with an unclear figure.
  if (!figures.every((figure) => typeof figure === 'string' && /^\d+(\.\d+)?$/.test(figure))) return form;
  const [price = '', oldPrice = '', total = '', quantity = '', taxRate = ''] = figures as string[];
  const round = (amount: Decimal) => amount.toDecimalPlaces(Number(readText(form, 'was.decimals')) || 0);
  const net = round(Decimal.mul(price, quantity)).minus(round(Decimal.mul(oldPrice, quantity)));
  form.set('total.amount', format.typed(round(net.times(Decimal.add(1, taxRate)).plus(total)).toFixed()));
  return form;
};

/** All of the invoice but the price of its first line, as the fields of a form. */
function unchangedFields({ format }: MemberVisit, { number, supplier, freeLines }: Paper, draft: Draft) {
  const { currency } = draft.freight;
  const money = (name: string, { amount }: { readonly amount: string }) => [
    [`${name}.amount`, format.typed(amount)],
    [`${name}.currency`, currency],
  ];
  const articles = draft.lines.flatMap(({ article, quantity, taxRate, unitPrice }, row) => [
    [`lines.${row}.article`, article.code],
    [`lines.${row}.quantity`, format.typed(quantity)],
    [`lines.${row}.taxRate`, format.typed(taxRate)],
    ...(row > 0 ? money(`lines.${row}.unitPrice`, unitPrice) : []),
  ]);
  const others = freeLines.flatMap(({ name, amount, taxRate, borneBy }, row) => [
    [`freeLines.${row}.name`, name],
    [`freeLines.${row}.borneBy`, borneBy],
    [`freeLines.${row}.taxRate`, format.typed(taxRate ?? '0')],
    [`freeLines.${row}.amount.isSigned`, 'true'],
    ...money(`freeLines.${row}.amount`, amount),
  ]);
  const fields = [...articles, ...others, ...money('freight', draft.freight), ...money('total', draft.total)];
  return { number, supplierId: supplier?.id, ...(Object.fromEntries(fields) as Record<string, string>) };
}

interface PriceFormProps extends StaffProps {
  readonly paper: Paper;
  readonly draft: Draft;
  readonly line: Draft['lines'][number];
}

function PriceForm({ round: { id, currency, billedAt }, paper, draft, line }: PriceFormProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const lines = [line, ...draft.lines.filter((other) => other !== line)];
  const was = {
    'was.price': format.typed(line.unitPrice.amount),
    'was.total': format.typed(draft.total.amount),
    'was.decimals': draft.total.amount.split('.')[1]?.length ?? 0,
  };
  const then = linkTo('rounds', id);
  const done = t('purchase.correct.done');
  return (
    <MutationForm
      mutation="recordRoundInvoice"
      values={{ roundId: id, corrects: paper.id }}
      class="form"
      {...{ then, done }}
    >
      <Hidden values={{ ...unchangedFields(visit, paper, { ...draft, lines }), ...was }} />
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
          <button class="primary">{t('mend.saveCorrection')}</button>
        )}
      </Row>
    </MutationForm>
  );
}

/** Each invoice takes a query of its own. */
const mostSearched = 10;

/** The latest paper that states the article, with its invoice as it stands. */
async function findInvoiced({ query }: MemberVisit, id: string, code: string) {
  const papers = (await query(document, { id })).orderRound?.invoices ?? [];
  const valid = papers.filter(({ status }) => status !== 'VOIDED');
  const standing = new Map(valid.map((paper) => [paper.creditsId ?? paper.id, paper]));
  for (const [credits, paper] of [...standing].slice(-mostSearched).reverse()) {
    const draft = (await query(draftDocument, { id, credits })).orderRound?.invoiceDraft;
    const line = draft?.lines.find(({ article }) => article.code === code);
    if (draft && line) return { paper, draft, line };
  }
  return undefined;
}

export const priceCorrectionPage: RoundPage = async (visit, round) => {
  const { t, address, linkTo } = visit;
  const { id, order, agreement, receivedAt } = round;
  const article = order?.lines.find((line) => line.article.code === address.searchParams.get('article'))?.article;
  if (!article || !receivedAt || !isTreasurer(round)) return undefined;
  const invoiced = await findInvoiced(visit, id, article.code);
  // Without an invoice, the next one states the price. After a credit note, that note does.
  if (!invoiced) return invoicePage(visit, round);
  if (invoiced.paper.creditsId) return invoiceCorrectionPage(visit, round, invoiced.paper.id);
  return subpage(
    visit,
    round,
    { title: t('round.price.title', { name: article.name }), note: t('round.price.about'), isNarrow: true },
    <Card footer={agreement && <a href={linkTo('rounds', agreement.id)}>{t('round.price.list')}</a>}>
      <PriceForm round={round} {...invoiced} />
    </Card>,
  );
};
