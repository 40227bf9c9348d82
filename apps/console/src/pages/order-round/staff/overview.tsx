// The officers' first tab of a round. It shows the next step and the ordered articles.
import Decimal from 'decimal.js';
import { joinWithDots } from '../../../texts/join';
import { PaymentStep } from '../../../parts/tasks/due';
import { maySend } from '../../../api/mutations';
import { Card, EmptyState, MenuLink, Meter, Table, Timeline } from '../../../components';
import { useVisit, useMemberVisit, type Visit } from '../../../visit';
import { mayDecide, RoundDecisions } from '../decisions';
import { OwnTakings } from '../extras/takings';
import { comesInCases, describePack, isPositive } from '../words';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { recordsRoundInvoices } from './supplier-invoices';
import { tabPage, type RoundPage } from './head';
import { linkToArticle, PricesOfRound, mayTakeNewerPrices } from './newer-prices';
import { loadRoundPrices } from './newer-prices.query';
import { SkipOrder } from './place-order';
import type { OrderLine, StaffProps, StaffRound } from './query';
import { articleColumn, quantityColumn } from '../article-lines';
import { findViewersStep, NextStep } from './next-step';

/**
 * Shows how many cases of an article are ordered. `rest` is the part of the order that no member accepts. `toFillCase`
 * is how much more the members have to accept for one more case.
 */
function Cases({ line: { article, toFillCase, cases, rest } }: { readonly line: OrderLine }) {
  const { t, format } = useVisit();
  const size = Number(article.caseSize);
  if (!comesInCases(article)) return t('round.cases.single');
  return (
    <>
      {t('round.cases.full', { count: Number(cases) })}
      {isPositive(rest) && (
        <small>{t('round.cases.rest', { quantity: format.quantity({ value: rest, unit: article.unit }) })}</small>
      )}
      {isPositive(toFillCase) && <small>{t('round.cases.toFill', { quantity: format.number(toFillCase) })}</small>}
      {isPositive(toFillCase) && <Meter value={size - Number(toFillCase)} of={size} tone="gold" />}
    </>
  );
}

/**
 * The menu of a line. Before the order, a coordinator corrects the article. After the delivery, whoever counts the
 * goods corrects the quantity, and a treasurer corrects the price.
 */
function Corrections({ round, line: { article } }: StaffProps & { readonly line: OrderLine }) {
  const visit = useMemberVisit();
  const { t, linkTo, address } = visit;
  if (mayTakeNewerPrices(round))
    return <MenuLink href={linkToArticle(visit, round, article.code)} label={t('mend.correct')} />;
  const pricePage = new URL(linkTo('rounds', round.id, 'price'), address);
  pricePage.searchParams.set('article', article.code);
  return (
    <>
      {maySend(round, 'recordRoundReceipt') && (
        <MenuLink href={linkTo('rounds', round.id, 'receipt')} label={t('round.receipt.correct')} />
      )}
      {recordsRoundInvoices(round) && (
        <MenuLink href={pricePage.pathname + pricePage.search} label={t('round.price.correct')} />
      )}
    </>
  );
}

/** Chooses the name of the table's download. The name depends on the round's phase, because the columns do. */
function chooseDownload({ receivedAt, orderedAt }: StaffRound) {
  if (receivedAt) return 'round.received';
  return orderedAt ? 'round' : 'round.open';
}

/** Says how an article is packed, how much of it came for free, and how much went back. */
function describeArticle(visit: Visit, { invoices }: StaffRound, { article, free }: OrderLine): string {
  const { t, format } = visit;
  const returns = (invoices ?? []).filter(({ status }) => status === 'OWED').flatMap(({ returned }) => returned ?? []);
  const quantities = returns.filter((goods) => goods.article === article.code).map(({ quantity }) => quantity);
  const toValues = (value: string) => ({ quantity: format.quantity({ value, unit: article.unit }) });
  return joinWithDots(
    describePack(visit, article),
    free && t('freeGoods.part', toValues(free)),
    quantities.length > 0 && t('returns.part', toValues(Decimal.sum(...quantities).toFixed())),
  );
}

function Articles({ round }: StaffProps) {
  const { order, receivedAt, orderedAt, reference } = round;
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!order) return null;
  // An invoiced line shows the invoice's price. If that differs from the agreed price, a note has the agreed one.
  const describeAgreedPrice = ({ invoiced, unitPrice }: OrderLine) => {
    if (!invoiced || Number(invoiced.unitPrice.amount) === Number(unitPrice.amount)) return false;
    return t('round.price.agreed', { price: format.exact(padToCurrencyDigits(unitPrice)) });
  };
  const isReceived = receivedAt !== null;
  const isViewerBilling = isReceived && findViewersStep(round) !== undefined;
  const isViewerApproving = round.proposals.some((proposal) => mayDecide(visit, proposal));
  const mayCorrectLines = isReceived && (maySend(round, 'recordRoundReceipt') || recordsRoundInvoices(round));
  return (
    <Table
      name={reference}
      title={t('round.articles')}
      note={orderedAt ? `${t('round.withoutTax')} ${t('round.price.follows')}` : t('round.cases.about')}
      outcome={(isViewerBilling || isViewerApproving) && t('round.articleCount', { count: order.lines.length })}
      rows={order.lines}
      hasSearch={order.lines.length > 12}
      download={chooseDownload(round)}
      columns={{
        article: articleColumn(visit, (line: OrderLine) => describeArticle(visit, round, line)),
        price: {
          label: t('common.price'),
          value: (line) => padToCurrencyDigits((line.invoiced ?? line).unitPrice),
          note: describeAgreedPrice,
          place: receivedAt ? 'brief' : 'wide-only',
        },
        wanted: quantityColumn(t('round.wanted'), 'wanted'),
        ordered: quantityColumn(t(orderedAt ? 'round.ordered' : 'round.toOrder'), 'quantity'),
        cases: !orderedAt && { label: t('round.cases.title'), cell: (line) => <Cases line={line} />, place: 'brief' },
        received: isReceived && quantityColumn(t('round.received'), 'received'),
        taken: isReceived && quantityColumn(t('round.taken'), 'taken'),
        amount: {
          label: t('common.amount'),
          value: (line) => (line.invoiced ?? line).amount,
          total: true,
          place: 'key',
        },
      }}
      menu={(mayCorrectLines || mayTakeNewerPrices(round)) && ((line) => <Corrections round={round} line={line} />)}
      empty={<EmptyState icon="basket" title={t('round.noBaskets')} />}
    />
  );
}

export const overviewPage: RoundPage = async (visit, round) => {
  // While the viewer counts the delivery, the receipt's form lists the articles. The table of articles is then left
  // out.
  const isCounting = findViewersStep(round) === 'recordRoundReceipt';
  const rejectedPaperEntries = round.rejectedPapers.map(({ enterprise, reason, proposedAt }) => ({
    text: visit.format.name(enterprise),
    note: reason,
    at: proposedAt,
  }));
  return tabPage(
    visit,
    round,
    <>
      <RoundDecisions proposals={round.proposals} />
      <OwnTakings round={round} />
      <PricesOfRound round={round} prices={await loadRoundPrices(visit, round)} />
      <NextStep round={round} />
      <PaymentStep of={round} />
      {round.phase === 'FAILED' && maySend(round, 'skipRoundOrder') && (
        <Card>
          <SkipOrder roundId={round.id} />
        </Card>
      )}
      {round.orderSkippedAt && !round.nextStep && <EmptyState icon="basket" title={visit.t('round.skip.done')} />}
      {!isCounting && !round.orderSkippedAt && <Articles round={round} />}
      {!round.orderedAt && rejectedPaperEntries.length > 0 && (
        <Card title={visit.t('round.paper.rejected')}>
          <Timeline entries={rejectedPaperEntries} />
        </Card>
      )}
    </>,
  );
};
