// The officers' first tab of a round. It shows the next step, the ordered articles, and the forms that change the
// round.
import { maySend } from '../../../api/mutations';
import {
  Card,
  EmptyState,
  FoldedForm,
  Form,
  FormWithReason,
  Input,
  Meter,
  Notice,
  Table,
  Timeline,
} from '../../../components';
import { useVisit, useMemberVisit } from '../../../visit';
import { CollectionFields } from '../collection';
import { RoundDecisions } from '../decisions';
import { EditPlacesLink } from '../places/edit';
import { FiguresToAccept, waitsForAcceptance } from '../extras/figures';
import { OwnTakings } from '../extras/takings';
import { comesInCases, describePack, isPositive } from '../words';
import { FormsInCell } from '../../../parts/corrections/row-forms';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { BillingCard, recordsRoundInvoices } from './billing';
import { HandOutsToConfirm } from './confirmation';
import { isViewersStep, tabPage, type RoundPage } from './head';
import { InvoiceForm } from './invoice';
import { linkToArticle, PricesOfRound, mayTakeNewerPrices } from './newer-prices';
import { loadRoundPrices } from './newer-prices.query';
import { PlaceOrder, SkipOrder } from './place-order';
import type { OrderLine, StaffProps, StaffRound } from './query';
import { ReceiptForm } from './receipt';
import { articleColumn, quantityColumn } from '../article-lines';
import { CorrectLink } from './correct-link';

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
 * Shows the links that correct a line. Whoever counts the goods corrects the quantity, and a treasurer corrects the
 * price.
 */
function Corrections({ round, line: { article } }: StaffProps & { readonly line: OrderLine }) {
  const { t, linkTo } = useMemberVisit();
  const pricePage = new URL(linkTo('rounds', round.id, 'price'), useVisit().address);
  pricePage.searchParams.set('article', article.code);
  return (
    <FormsInCell>
      {maySend(round, 'recordRoundReceipt') && (
        <CorrectLink href={linkTo('rounds', round.id, 'receipt')} name={article.name} />
      )}
      {recordsRoundInvoices(round) && (
        <a href={pricePage.pathname + pricePage.search} aria-label={`${t('round.price.correct')}: ${article.name}`}>
          {t('round.price.correct')}
        </a>
      )}
    </FormsInCell>
  );
}

/** Chooses the name of the table's download. The name depends on the round's phase, because the columns do. */
function chooseDownload({ receivedAt, orderedAt }: StaffRound) {
  if (receivedAt) return 'round.received';
  return orderedAt ? 'round' : 'round.open';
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
  const mayCorrectLines = isReceived && (maySend(round, 'recordRoundReceipt') || recordsRoundInvoices(round));
  return (
    <Table
      name={reference}
      title={t('round.articles')}
      note={orderedAt ? `${t('round.withoutTax')} ${t('round.price.follows')}` : t('round.cases.about')}
      rows={order.lines}
      hasSearch={order.lines.length > 12}
      download={chooseDownload(round)}
      columns={{
        article: articleColumn(visit, (line: OrderLine) => describePack(visit, line.article)),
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
        change: mayTakeNewerPrices(round) && {
          label: t('mend.correct'),
          cell: ({ article }) => <CorrectLink href={linkToArticle(visit, round, article.code)} name={article.name} />,
          place: 'end',
        },
        correct: mayCorrectLines && {
          label: t('mend.correct'),
          cell: (line) => <Corrections round={round} line={line} />,
          place: 'end',
        },
      }}
      empty={<EmptyState icon="basket" title={t('round.noBaskets')} />}
    />
  );
}

const stepForms = {
  placeRoundOrder: PlaceOrder,
  recordRoundReceipt: ReceiptForm,
  recordRoundInvoice: InvoiceForm,
  billRound: BillingCard,
};

const stepCommands = Object.keys(stepForms) as (keyof typeof stepForms)[];

/** Shows the form of the next step to those who take it. Others read whose step it is. */
function NextStep({ round }: StaffProps) {
  const { t } = useVisit();
  const { nextStep } = round;
  // A step without a command is one that the server takes by itself.
  const isServersStep = nextStep?.command === null;
  if (isServersStep) return <Notice tone="wait">{t('round.busy')}</Notice>;
  const command = stepCommands.find((stepCommand) => stepCommand === nextStep?.command);
  if (!command) return null;
  const hasHandOutsToConfirm = Boolean(round.handOutsToConfirm?.length);
  const isBillingHeldUp = command === 'billRound' && (hasHandOutsToConfirm || waitsForAcceptance(round));
  if (isBillingHeldUp)
    return (
      <>
        <HandOutsToConfirm round={round} />
        <FiguresToAccept round={round} />
      </>
    );
  const StepForm = stepForms[command];
  return isViewersStep(round, command) ? (
    <StepForm round={round} />
  ) : (
    <Notice tone="wait">{t(`step.${command}.waits`)}</Notice>
  );
}

function ChangeRound({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const mayMoveDeadline = maySend(round, 'changeRoundDeadline');
  const mayCancel = maySend(round, 'cancelOrderRound');
  const values = { roundId: round.id };
  const isOpen = round.phase === 'OPEN';
  const mayChangeCollection = maySend(round, 'changeRoundCollection');
  if (!mayMoveDeadline && !mayCancel && !mayChangeCollection) return null;
  return (
    <Card title={t('round.edit.title')}>
      {mayMoveDeadline && isOpen && (
        <Form
          mutation="changeRoundDeadline"
          values={{ ...values, closes: 'now' }}
          submit={t('round.edit.close')}
          look="plain"
          done={t('round.edit.closed')}
        />
      )}
      {mayMoveDeadline && (
        <FoldedForm
          title={`${t('mend.moveDate')}: ${t(isOpen ? 'round.edit.deadline' : 'round.edit.reopen')}`}
          mutation="changeRoundDeadline"
          values={{ ...values, closes: 'later' }}
          submit={t('round.edit.saveDeadline')}
        >
          <Input name="closesAt" value={isOpen ? round.closesAt : undefined} required />
        </FoldedForm>
      )}
      {mayChangeCollection && (
        <FoldedForm
          title={`${t('mend.moveDate')}: ${t('round.edit.collection')}`}
          mutation="changeRoundCollection"
          values={values}
          submit={t('round.edit.saveCollection')}
        >
          <small>{t('round.edit.whoIsTold')}</small>
          <CollectionFields of={round} />
        </FoldedForm>
      )}
      <EditPlacesLink round={round} />
      {mayTakeNewerPrices(round) && <a href={linkToArticle(visit, round)}>{t('round.newPrices.changeArticle')}</a>}
      {mayCancel && <FormWithReason title={t('mend.callOff')} mutation="cancelOrderRound" values={values} />}
    </Card>
  );
}

export const overviewPage: RoundPage = async (visit, round) => {
  // While the viewer counts the delivery, the receipt's form lists the articles. The table of articles is then left
  // out.
  const isCounting = round.nextStep?.command === 'recordRoundReceipt' && isViewersStep(round, 'recordRoundReceipt');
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
      <ChangeRound round={round} />
    </>,
  );
};
