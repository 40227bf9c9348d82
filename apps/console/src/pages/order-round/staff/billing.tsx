// What members are billed for a round, beside the supplier's invoices.
import { maySend } from '../../../api/mutations';
import { Card, Facts, Form, FormWithReason, LinkButton, Notice, Row, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { isViewersStep, tabPage } from './head';
import { findInvoice } from './invoice';
import type { StaffProps, StaffRound } from './query';
import { withoutSign } from '../../../parts/money/amounts';

export function BillingCard({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { id, billing, billedAt, nextStep, viewerActions } = round;
  if (!billing) return null;
  const parts = (['goods', 'freight', 'fee', 'tax'] as const).map(
    (part) => [t(`round.sum.${part}`), format.money(billing[part])] as const,
  );
  const isDue = nextStep?.command === 'billRound' && isViewersStep(round, 'billRound');
  const refusal = isDue && viewerActions.find(({ command }) => command === 'billRound')?.refusal;
  const borne = Number(billing.borne.amount);
  const submit = billedAt ? t('round.bill.again') : t('round.bill.submit', { amount: format.money(billing.total) });
  return (
    <Card
      title={t(billing.isBilled ? 'round.figures.billed' : 'step.billRound.title')}
      note={!billing.isBilled && t(billedAt ? 'round.bill.correction' : 'round.bill.about')}
    >
      <Facts of={parts} total={[t('round.sum.total'), format.money(billing.total)]} />
      {borne !== 0 && (
        <Notice>
          {t(borne > 0 ? 'round.bill.borne' : 'round.bill.gain', {
            amount: format.money(withoutSign(billing.borne)),
          })}
        </Notice>
      )}
      {refusal && <Notice tone="bad">{t.refusal(refusal)}</Notice>}
      <Row>
        {isDue && !refusal && (
          <Form mutation="billRound" values={{ roundId: id }} submit={submit} then={linkTo('rounds', id, 'billing')} />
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

const tones = { OWED: 'good', WAITING: 'wait', VOIDED: undefined } as const;

function SupplierInvoices({ round }: StaffProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, invoices } = round;
  if (!invoices) return null;
  const lastInvoice = invoices.findLast(({ status }) => status !== 'VOIDED');
  const mayRecord =
    maySend(round, 'recordRoundInvoice') ||
    (isViewersStep(round, 'recordRoundInvoice') && lastInvoice?.status === 'OWED');
  const nameOf = ({ isCreditNote, number }: (typeof invoices)[number]) =>
    `${t(isCreditNote ? 'invoices.kind.CREDIT_NOTE' : 'invoices.kind.INVOICE')} ${number}`;
  return (
    <Card
      title={t('round.invoice.list')}
      action={
        mayRecord && (
          <LinkButton href={linkTo('rounds', id, 'invoice')}>
            {t(findInvoice(round) ? 'round.credit.title' : 'round.invoice.submit')}
          </LinkButton>
        )
      }
      footer={
        lastInvoice &&
        maySend(round, 'voidRoundInvoice') && (
          <FormWithReason
            title={t('round.invoice.void', { name: nameOf(lastInvoice) })}
            mutation="voidRoundInvoice"
            values={{ invoiceId: lastInvoice.id }}
          />
        )
      }
      isFlush
    >
      <Table
        name={t('round.invoice.list')}
        rows={invoices}
        isBare
        columns={{
          number: { label: t('invoices.number'), value: nameOf, href: (one) => one.evidence.path ?? undefined },
          status: {
            label: t('common.status'),
            cell: ({ status }) => t(`round.invoice.status.${status}`),
            tone: ({ status }) => tones[status],
            place: 'brief',
          },
          day: { label: t('common.date'), value: (one) => ({ at: one.invoicedAt }), place: 'brief' },
          total: { label: t('round.sum.total'), value: (one) => one.total, place: 'key' },
        }}
      />
    </Card>
  );
}

export const billingPage = (visit: MemberVisit, round: StaffRound): PageContent =>
  tabPage(
    visit,
    round,
    <>
      <BillingCard round={round} />
      <SupplierInvoices round={round} />
    </>,
  );
