// Records the supplier's invoice or, once there is one, a credit note.
import { Card, Form, Hidden, Input, MutationForm, Row, Stack, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { isPositive } from '../words';
import { priced } from '../../../parts/money/amounts';
import { subpage } from './head';
import type { OrderLine, StaffProps, StaffRound } from './query';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';

/** The supplier's invoice that is not voided. Once there is one, only credit notes for it are recorded. */
export const findInvoice = ({ invoices }: StaffRound) =>
  invoices?.find(({ status, isCreditNote }) => status !== 'VOIDED' && !isCreditNote);

/** The total is typed from the paper, so that a difference from the order is noticed. */
function DocumentFields({ round }: StaffProps) {
  const { t, format } = useVisit();
  const isCredit = Boolean(findInvoice(round));
  return (
    <>
      <Input name="number" label={t(isCredit ? 'round.credit.number' : 'common.invoiceNumber')} size={16} />
      <Input
        name="total"
        currency={round.currency}
        label={t(isCredit ? 'round.credit.total' : 'round.invoice.total', { currency: round.currency })}
        hint={t('round.invoice.totalHint')}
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
  const { id, billing } = round;
  if (!billing) return null;
  return (
    <Card
      title={t('step.recordRoundInvoice.title')}
      note={t('round.invoice.expected', { amount: format.money(billing.supplierTotal) })}
      action={<a href={linkTo('rounds', id, 'invoice')}>{t('round.invoice.differs')}</a>}
    >
      <Form mutation="recordRoundInvoice" values={{ roundId: id }} submit={t('round.invoice.submit')}>
        <DocumentFields round={round} />
      </Form>
    </Card>
  );
}

function Lines({ round }: StaffProps) {
  const { t, format } = useVisit();
  const isCredit = Boolean(findInvoice(round));
  const lines = (round.order?.lines ?? []).filter((one) =>
    isCredit ? one.invoiced : isPositive(one.quantity) || isPositive(one.received),
  );
  const preset = (one: OrderLine) =>
    one.invoiced ?? { quantity: one.received ?? '0', unitPrice: one.unitPrice, taxRate: one.article.taxRate };
  const field = (one: OrderLine, name: string, label: string) =>
    ({
      name: `lines.${lines.indexOf(one)}.${name}`,
      label: `${label}: ${one.article.name}`,
      isLabelHidden: true,
      size: 6,
      required: true,
    }) as const;
  const agreed = ({ received, article: { unit }, unitPrice }: OrderLine) =>
    t('round.invoice.agreed', {
      quantity: format.quantity({ value: received ?? '0', unit }),
      price: format.exact(priced(unitPrice)),
    });
  return (
    <Table
      title={t('round.articles')}
      note={t(isCredit ? 'round.credit.lines' : 'round.invoice.lines')}
      rows={lines}
      pageSize={Infinity}
      columns={{
        article: { label: t('round.article'), value: (one) => one.article.name, note: agreed },
        quantity: {
          label: t('common.quantity'),
          cell: (one) => (
            <>
              <Hidden values={{ [`lines.${lines.indexOf(one)}.article`]: one.article.code }} />
              <Input {...field(one, 'quantity', t('common.quantity'))} value={preset(one).quantity} />
            </>
          ),
        },
        price: {
          label: t('common.price'),
          cell: (one) => (
            <Input
              {...field(one, 'unitPrice', t('common.price'))}
              currency={round.currency}
              value={preset(one).unitPrice}
            />
          ),
        },
        tax: {
          label: t('round.sum.tax'),
          cell: (one) => <Input {...field(one, 'taxRate', t('round.sum.tax'))} value={preset(one).taxRate} />,
        },
      }}
    />
  );
}

/** For an invoice that differs, and for a credit note. */
export function invoicePage(visit: MemberVisit, round: StaffRound): PageContent | undefined {
  const { t, linkTo } = visit;
  const { id, billing, currency } = round;
  if (!billing) return undefined;
  const credits = findInvoice(round)?.id;
  return subpage(
    visit,
    round,
    { title: t(credits ? 'round.credit.title' : 'step.recordRoundInvoice.title') },
    <MutationForm
      mutation="recordRoundInvoice"
      values={{ roundId: id, credits }}
      then={linkTo('rounds', id)}
      done={credits && t('round.credit.done')}
    >
      <Stack>
        <Lines round={round} />
        <Card>
          <div class="form">
            <Input
              name="freight"
              currency={currency}
              label={t('round.invoice.freight')}
              value={billing.supplierFreight}
              required
            />
            <DocumentFields round={round} />
            <Row>
              <button class="primary">{t(credits ? 'round.credit.submit' : 'round.invoice.submit')}</button>
            </Row>
          </div>
        </Card>
      </Stack>
    </MutationForm>,
  );
}
