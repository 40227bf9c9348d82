// A round's billing tab shows what the members are billed, and lists the supplier's invoices. Some prices and
// differences (`figuresToAccept`) have to be accepted before the members are billed. `refusalIfAccepted` is the reason
// why the billing would be refused even with these figures accepted.
import { Card, Facts, Form, LinkButton, Notice, RestsOn, Row, Table } from '../../../components';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { isViewersStep, tabPage, type RoundPage } from './head';
import { type StaffProps, type StaffRound } from './query';
import { SellerWarning } from '../../../parts/money/seller-warning';
import { AcceptedKeys, FiguresTable, FiguresToAccept, waitsForAcceptance } from '../extras/figures';
import { UnconfirmedNotice } from '../extras/takings';
import { describeSums } from '../words';
import { withoutSign } from '../../../parts/money/amounts';
import { nameColumn } from '../../../parts/members/member-column';
import { PaymentStep, WaitingFor } from '../../../parts/tasks/due';
import { HandOutsToConfirm } from './confirmation';
import { SupplierInvoices } from './supplier-invoices';
import { nameEmpties } from '../../../parts/rounds/empties-name';

/**
 * Chooses the text of the button that bills. The text says whether the round is billed again, and whether the click
 * also accepts figures.
 */
function labelBillButton({ t }: MemberVisit, { billedAt, figuresToAccept }: StaffRound, amount: string): string {
  if (figuresToAccept?.length) return t(billedAt ? 'round.accept.andBillAgain' : 'round.accept.andBill', { amount });
  return billedAt ? t('round.bill.again') : t('round.bill.submit', { amount });
}

export function BillingCard({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { id, billing, billedAt, nextStep, refusalIfAccepted: billingRefusal } = round;
  const figures = round.figuresToAccept ?? [];
  if (!billing) return null;
  const invoiceWaitsForApproval = nextStep?.command === 'decide';
  const isViewersTurnToBill = !billing.isBilled && !invoiceWaitsForApproval && isViewersStep(round, 'billRound');
  const mayBill = isViewersTurnToBill && !billingRefusal;
  const isBeforeInvoice = nextStep?.command === 'recordRoundInvoice';
  // The association bears the costs that members are not billed for. A negative amount is its gain.
  const amountBorneByAssociation = Number(billing.borne.amount);
  const submit = labelBillButton(visit, round, format.money(billing.total));
  return (
    <Card
      title={t(billing.isBilled ? 'round.figures.billed' : 'step.billRound.title')}
      note={!billing.isBilled && t(billedAt ? 'round.bill.correction' : 'round.bill.about')}
    >
      {figures.length > 0 && <Notice tone="wait">{t('round.accept.withBilling')}</Notice>}
      <FiguresTable id="figures" figures={figures} />
      <UnconfirmedNotice round={round} />
      <Differences round={round} />
      <Facts
        of={describeSums(visit, billing, ['goods', 'freight', 'other', 'fee', 'tax'])}
        total={[t('round.sum.total'), billing.total]}
      />
      {amountBorneByAssociation !== 0 && (
        <Notice>
          {t(amountBorneByAssociation > 0 ? 'round.bill.borne' : 'round.bill.gain', {
            amount: format.money(withoutSign(billing.borne)),
          })}
        </Notice>
      )}
      {mayBill && isBeforeInvoice && <Notice tone="wait">{t('round.bill.beforeInvoice')}</Notice>}
      {isViewersTurnToBill && <SellerWarning missing={round.missingInvoiceDetails} />}
      {!billing.isBilled && !mayBill && <StepBeforeBilling round={round} />}
      <Row>
        {mayBill && (
          <Form
            mutation="billRound"
            values={{ roundId: id, isBeforeInvoice: isBeforeInvoice ? 'true' : undefined }}
            submit={submit}
            then={linkTo('rounds', id, 'billing')}
          >
            <AcceptedKeys figures={figures} />
            {/* The form asks again if these figures have changed since it was opened. */}
            <RestsOn facts={[billing.total, billing.borne, round.billDifferences]} />
          </Form>
        )}
        {billedAt && keepsBooks(visit) && (
          <LinkButton href={linkTo('invoices', 'for', id)} icon="paper">
            {t('money.memberInvoices')}
          </LinkButton>
        )}
      </Row>
    </Card>
  );
}

/** Says what has to happen before the members can be billed. */
function StepBeforeBilling({ round }: StaffProps) {
  const { t, format, linkTo } = useMemberVisit();
  const { id, nextStep, refusalIfAccepted: refusal, handOutsToConfirm } = round;
  // The billing is refused if the viewer has recorded something that it rests on, such as the receipt or a hand-out.
  const isOwnRecord = refusal?.code === 'SAME_PERSON';
  const noticeWithLink = (text: string, href: string, link: string) => (
    <Notice tone="wait">
      {text} <a href={href}>{link}</a>
    </Notice>
  );
  const invoiceWaitsForApproval = nextStep?.command === 'decide';
  const isInvoiceMissing = nextStep?.command === 'recordRoundInvoice';
  if (invoiceWaitsForApproval)
    return noticeWithLink(t('round.bill.invoiceWaits'), linkTo('rounds', id), t('round.bill.toApproval'));
  if (isInvoiceMissing && isOwnRecord)
    return noticeWithLink(
      t('round.bill.invoiceFirst'),
      linkTo('rounds', id, 'invoice'),
      t('step.recordRoundInvoice.title'),
    );
  // Figures that wait for acceptance, and hand-outs that wait for confirmation, have their own place on the page.
  if (waitsForAcceptance(round)) return null;
  if (refusal && !isOwnRecord && isViewersStep(round, 'billRound'))
    return <Notice tone="bad">{format.refusal(refusal)}</Notice>;
  if (isInvoiceMissing) return <WaitingFor of={round} command="recordRoundInvoice" />;
  const waitsOnlyForBilling = nextStep?.command === 'billRound' && !handOutsToConfirm?.length;
  if (!waitsOnlyForBilling) return null;
  return <WaitingFor of={round} command="billRound" />;
}

/** Shows what billing again changes for each member. */
function Differences({ round: { billDifferences } }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (billDifferences.length === 0) return null;
  return (
    <Table
      id="differences"
      name={t('round.bill.again')}
      rows={billDifferences}
      isBare
      columns={{
        member: {
          ...nameColumn(visit),
          note: ({ articles }) => format.list(articles.map((name) => nameEmpties(visit, name) ?? name)),
        },
        before: { label: t('round.bill.before'), value: 'before', place: 'brief' },
        after: { label: t('purchase.correct.after'), value: 'after', place: 'brief' },
        difference: { label: t('purchase.correct.difference'), value: 'difference', total: true, place: 'key' },
      }}
    />
  );
}

export const billingPage: RoundPage = (visit, round) =>
  tabPage(
    visit,
    round,
    <>
      <HandOutsToConfirm round={round} />
      <FiguresToAccept round={round} />
      {round.billing?.isBilled && <PaymentStep of={round} />}
      <BillingCard round={round} />
      <SupplierInvoices round={round} />
    </>,
  );
