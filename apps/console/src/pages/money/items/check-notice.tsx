// An officer checks a payment that a member has reported, and records or dismisses it.
// A field named `each..<row>.` makes its form send a separate request for that row.
import { idsOf } from '@jointly/kernel';
import { Card, Facts, Form, Hidden, Input, MenuForm, PaperLink, Stack } from '../../../components';
import { AboutItem, type ItemProps } from './item-forms';
import { noticeFields, type PaymentNotice } from '../account/notice.query';
import { toPaymentValues } from '../payments/pay';
import { graphql } from '../../../api/graphql';
import { add } from '../../../parts/money/amounts';
import { useVisit, type MemberVisit } from '../../../visit';
import { TillField } from '../till';
import { noReference } from '../../../parts/money/reference';

/** A notice is the member's report about one bill. `otherIds` are the further bills that the same payment covers. */
type NoticeProps = ItemProps & { readonly notice: PaymentNotice; readonly otherIds: readonly string[] };

const document = graphql(
  `
    query ReportedBills($book: ID!, $partyId: ID) {
      accountItems(book: $book, partyId: $partyId, open: true, first: 100) {
        nodes {
          id
          open {
            amount
          }
          paymentNotice {
            ...NoticeFields
          }
        }
      }
    }
  `,
  [noticeFields],
);

/**
 * A member that pays bills of 30 and 50 with one transfer has a notice on each. Notices with the same day, reference
 * and receipt are shown and recorded as one payment of 80, which matches the row on the bank statement.
 */
export async function loadNoticeCheck({ query, format }: MemberVisit, props: Omit<NoticeProps, 'otherIds'>) {
  const { book, item, notice } = props;
  const { accountItems } = await query(document, { book: book.id, partyId: item.party?.id ?? null });
  // A notice that pays only a part of its bill gets no key. It can't be joined, since a payment settles each bill in
  // full before the next.
  const toPaymentKey = ({ amount: open }: { readonly amount: string }, report: PaymentNotice | null) =>
    report?.reference &&
    report.amount.amount === open &&
    [report.status, format.field(report.paidAt), report.through, report.reference, report.evidence?.sha256].join();
  const key = toPaymentKey(item.open, notice);
  const otherBills = accountItems?.nodes.filter(({ id }) => id !== item.id) ?? [];
  const others = otherBills.filter(({ open, paymentNotice }) => key && toPaymentKey(open, paymentNotice) === key);
  const amount = add(notice.amount, ...others.flatMap((bill) => bill.paymentNotice?.amount ?? []));
  return <CheckNotice {...props} notice={{ ...notice, amount }} otherIds={idsOf(others)} />;
}

function CheckNotice(props: NoticeProps) {
  const { t, format } = useVisit();
  const { book, item, notice, otherIds } = props;
  const { amount, paidAt, through, reference, evidence, reportedAt } = notice;
  return (
    <Card title={t('money.notice.check.title')} note={t('money.notice.check.help', { day: format.day(reportedAt) })}>
      <Stack>
        <Facts
          of={[
            [t('common.amount'), format.exact(amount)],
            [t('money.paidOn'), format.day(paidAt)],
            [t('money.till.label'), t(`money.till.${through}`)],
            [t('money.reference'), reference],
          ]}
        />
        {otherIds.length > 0 && <b>{t('money.bank.paysBills', { count: otherIds.length + 1 })}</b>}
        {evidence?.path && <PaperLink href={evidence.path}>{t('print.receiptTitle')}</PaperLink>}
        {book.mayRecord && <RecordAsReported {...props} />}
        {book.mayRecord && (
          <MenuForm
            mutation="dismissPaymentNotice"
            title={t('money.notice.check.notFound')}
            button="plain"
            note={<AboutItem book={book} item={item} />}
            values={otherIds.length > 0 ? {} : { itemId: item.id }}
            submit={t('money.notice.check.dismiss')}
            done={t('money.notice.check.dismissed')}
            isDangerous
          >
            {otherIds.length > 0 &&
              [item.id, ...otherIds].map((id, row) => <Hidden values={{ [`each..${row}.`]: `itemId=${id}` }} />)}
            <Input name="reason" label={t('money.notice.check.reason')} size={40} />
          </MenuForm>
        )}
      </Stack>
    </Card>
  );
}

/**
 * The form that records the payment as the member reported it. The officer has to type the day, since only the
 * officer's own records show when the money came. The member's receipt becomes the evidence of the entry, so that the
 * second officer sees it too.
 */
function RecordAsReported({ book, item, then, notice, otherIds }: NoticeProps) {
  const { t, format } = useVisit();
  const { amount, through, reference, evidence } = notice;
  // The member does not say which of several bank accounts it paid into.
  const asksForAccount = through === 'BANK' && book.hasSeveralBanks;
  const payment = {
    obligationId: item.id,
    ...Object.fromEntries(otherIds.map((id, index) => [`furtherObligationIds.${index}`, id])),
    ...(!asksForAccount && { through }),
    reference: reference ?? noReference,
    'amount.amount': format.typed(amount.amount),
    'amount.currency': amount.currency,
    ...(evidence?.uri && { 'evidence.uri': evidence.uri, 'evidence.sha256': evidence.sha256 }),
  };
  return (
    <Form
      mutation="enterPayments"
      values={{ ...toPaymentValues(book, item.party, 'IN', payment), isReported: 'true' }}
      submit={t('money.notice.check.record', { amount: format.exact(amount) })}
      then={then}
      done={t('money.paymentRecorded')}
    >
      <Input
        name="payments.0.paidAt"
        day="start"
        label={t('money.notice.check.cameOn')}
        hint={t('money.notice.check.cameOnHelp')}
        required
      />
      {asksForAccount && <TillField book={book} name="payments.0.through" />}
    </Form>
  );
}
