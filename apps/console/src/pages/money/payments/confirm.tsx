// The page on which a second person approves entries: payments, which they compare with the bank statement, and other
// changes of accounts. Each entry is a proposal, whose `changes` list the fields that were entered.
import { graphql, type ResultRow } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { Badge, Card, EmptyState, Input, Notice, Table, type TableColumns } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { joinWithCommas } from '../../../texts/join';
import { useVisit, useMemberVisit, keepsBooks, type MemberVisit } from '../../../visit';
import { getNewValue } from '../../../parts/approvals/proposal';
import { changeFields, ChangesInBrief } from '../../../parts/approvals/changes';
import { RejectForm } from '../../../parts/approvals/decisions';
import { recordFields, RecordInBrief } from '../../../parts/members/record-in-brief';
import { withHeader } from '../../../parts/page-content';
import { doubtFields, Related } from './doubts';
import { noReference } from './pay';
import { subtract, isAboveZero } from '../../../parts/money/amounts';

const document = graphql(
  `
    query Payments {
      proposals(kinds: [PAYMENT]) {
        id
        kind
        proposedAt
        paidAt
        reference
        proposedBy {
          name
        }
        amount {
          amount
          currency
        }
        enterprise {
          name
          ...RecordFields
          owed {
            open {
              amount
              currency
            }
          }
        }
        evidence {
          path
        }
        supplier {
          name
        }
        doubts {
          ...DoubtFields
        }
        ...ChangeFields
      }
    }
  `,
  [changeFields, doubtFields, recordFields],
);

type Payment = ResultRow<typeof document, 'proposals'>;

/** Returns the value that was entered in a field, untranslated, such as "OUT". Undefined if there is no such field. */
const getCode = ({ changes }: Payment, field: string) => getNewValue(changes ?? [], field)[0]?.text;

const hasField = ({ changes }: Payment, name: string): boolean => Boolean(changes?.some(({ field }) => field === name));

/** Returns the real kind of an entry. The kind of its proposal is always `PAYMENT`, even for a write-off. */
const getKind = (payment: Payment) =>
  getCode(payment, 'kind') as 'PAYMENT' | 'INCOME' | 'EXPENSE' | 'WRITE_OFF' | 'TRANSFER' | 'REVERSAL';

/** Whether the entry is a payment, an income or an expense, which show on the bank statement or in the cash box. */
const movesMoney = (payment: Payment): boolean => ['PAYMENT', 'INCOME', 'EXPENSE'].includes(getKind(payment));

const isPaidOut = (payment: Payment): boolean => movesMoney(payment) && getCode(payment, 'direction') === 'OUT';

const isPaidIn = (payment: Payment): boolean => getKind(payment) === 'PAYMENT' && !isPaidOut(payment);

/** Whether the entry is a write-off, a loan or an advance. Loans and advances are payouts that name a joint action. */
const givesCredit = (payment: Payment): boolean =>
  getKind(payment) === 'WRITE_OFF' || (isPaidOut(payment) && hasField(payment, 'action'));

/** The amount, below zero if it is paid out. */
const signedAmount = (payment: Payment): Money | null =>
  payment.amount && isPaidOut(payment) ? { ...payment.amount, amount: `-${payment.amount.amount}` } : payment.amount;

/** Describes what a transfer changes in its two accounts, such as "−50.00 in the bank, +50.00 in cash". */
function describeTransfer({ t, format }: MemberVisit, payment: Payment): string {
  const changes = (['from', 'to'] as const).map((side) => {
    const account = getCode(payment, side);
    if (!account || !payment.amount) return undefined;
    // A transfer normally lowers `from` and raises `to`. The reserve, loans and equity are sources of money, and change
    // the other way: a transfer from a loan to the bank raises both the loan and the bank.
    const increases = (side === 'to') !== ['RESERVE', 'LOAN', 'EQUITY'].includes(account);
    const name = t.optional(`code.${account}`);
    return `${increases ? '+' : '−'}${format.exact(payment.amount)} ${name}`;
  });
  return joinWithCommas(...changes);
}

/** The API lists this many proposals at once. */
const mostListed = 200;

/**
 * The page. It lists only the entries that the viewer may approve, so payments of the viewer's own firm are missing.
 */
export async function confirm(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const proposals = (await visit.query(document)).proposals ?? [];
  const payments = proposals.filter(({ kind }) => kind === 'PAYMENT');
  // The total is compared with the bank statement, so it has only new payments. A correction moves no money.
  const newPayments = payments.filter((payment) => movesMoney(payment) && !payment.doubts?.replaces);
  const total = sumValues(newPayments.map(signedAmount)) as Money | undefined;
  // A viewer who keeps no books approves in place of an officer, unless the entries are in a consortium's book.
  const standsInForOfficer = !keepsBooks(visit) && !payments.some((payment) => hasField(payment, 'book'));
  const title = t('money.confirm.title');
  return withHeader(
    {
      back: [linkTo('money'), t('money.title')],
      title,
      note: t(standsInForOfficer ? 'money.confirm.standInHelp' : 'money.confirm.help'),
    },
    <>
      {proposals.length >= mostListed && <Notice>{t('money.confirm.more')}</Notice>}
      <Table
        name={title}
        title={payments.length > 0 && t('money.toApprove', { count: payments.length })}
        note={total && t('money.confirm.total', { amount: format.money(total) })}
        rows={payments}
        pageSize={Infinity}
        download="confirm"
        fileCells={{
          kind: (payment) => describeKind(visit, payment),
          date: (payment) => ({ at: payment.paidAt ?? payment.proposedAt }),
          reference: (payment) => payment.reference,
        }}
        columns={buildColumns(visit)}
        select={{ name: 'each.decisions.*.', value: ({ id }) => `proposalId=${id}&verdict=FOR`, isTicked: isRoutine }}
        form={{ mutation: 'decide', done: t('money.confirm.done') }}
        buttons={<button class="primary">{t('approval.approveSelected')}</button>}
        empty={<EmptyState icon="check" title={t('money.confirm.empty')} />}
      />
      {payments.length > 0 && <Reject payments={payments} />}
    </>,
  );
}

/**
 * Returns the name of the entry's member or supplier. An entry without one is named after the owner of its book. The
 * exception is a payment into a consortium's book, which comes from the association.
 */
function getPartyName({ format, who }: MemberVisit, payment: Payment): string {
  const party = payment.enterprise ?? payment.supplier;
  const bookName = !party && !isPaidIn(payment) && getCode(payment, 'book');
  return bookName || format.name(party ?? who.association);
}

function describeKind({ t }: MemberVisit, payment: Payment): string {
  const kind = getKind(payment);
  if (kind !== 'PAYMENT') return t(`money.entryKinds.${kind}`);
  return t(isPaidOut(payment) ? 'money.entryKinds.PAYMENT_OUT' : 'money.entryKinds.PAYMENT_IN');
}

function buildColumns(visit: MemberVisit): TableColumns<Payment> {
  const { t, format } = visit;
  const note = (payment: Payment) => (
    <>
      <div>{joinWithCommas(describeKind(visit, payment), describeTransfer(visit, payment))}</div>
      <div>
        {payment.proposedBy
          ? t('money.confirm.enteredBy', { name: format.name(payment.proposedBy) })
          : t('money.confirm.fromOtherBook')}
      </div>
      {payment.evidence?.path && <a href={payment.evidence.path}>{t('common.viewPaper')}</a>}
      <Owed payment={payment} />
      {givesCredit(payment) && <RecordInBrief of={payment.enterprise} />}
    </>
  );
  return {
    name: { label: t('money.columns.party'), value: (payment) => getPartyName(visit, payment), note },
    changes: {
      label: t('common.details'),
      cell: (payment) => <Details payment={payment} />,
      place: 'full',
    },
    amount: {
      label: t('common.amount'),
      value: signedAmount,
      cell: (payment) => {
        const amount = signedAmount(payment);
        return amount && <bdi>{format.exact(amount).replace('-', '−')}</bdi>;
      },
      place: 'key',
    },
  };
}

/** Shows the warnings and the entered fields. Warnings are in this column because it has the whole width on a phone. */
function Details({ payment }: { readonly payment: Payment }) {
  const { t, format } = useVisit();
  const { reference, doubts } = payment;
  // These fields are left out here, since the row shows them elsewhere or they say nothing.
  const shownElsewhere = ['party', 'amount', 'kind'];
  if (getKind(payment) === 'TRANSFER') shownElsewhere.push('from', 'to');
  if (reference === noReference) shownElsewhere.push('reference');
  if (reference === getCode(payment, 'reason')) shownElsewhere.push('reason');
  return (
    <>
      <Related as="replaces" to={doubts?.replaces} />
      <Related as="repeats" to={doubts?.repeats} />
      {doubts?.missing && (
        <Notice tone="bad">{t('money.confirm.belowZero', { amount: format.money(doubts.missing) })}</Notice>
      )}
      <ChangesInBrief of={payment} stated={shownElsewhere} />
    </>
  );
}

/**
 * Compares a member's payment with what the member owes the association, so that a mistyped amount is noticed.
 * `overpaid` is the payment less the debt. Returns undefined if the entry can't be compared.
 */
function compareWithOwed(payment: Payment) {
  const open = unlessWithheld(() => payment.enterprise?.owed?.open);
  const isToAssociation = isPaidIn(payment) && !hasField(payment, 'book');
  if (!open || !payment.amount || !isToAssociation) return undefined;
  // A correction opens again what the wrong entry had paid, so it can't be compared with what is open.
  if (payment.doubts?.replaces) return undefined;
  return { open, overpaid: subtract(payment.amount, open) };
}

/** Whether the entry is ticked for approval at first. An entry with a warning, a write-off and a reversal are not. */
const isRoutine = (payment: Payment): boolean =>
  !['WRITE_OFF', 'REVERSAL'].includes(getKind(payment)) &&
  !hasField(payment, 'aboveLimit') &&
  !Object.values(payment.doubts ?? {}).some(Boolean) &&
  !isAboveZero(compareWithOwed(payment)?.overpaid);

function Owed({ payment }: { readonly payment: Payment }) {
  const { t, format } = useVisit();
  const owed = compareWithOwed(payment);
  if (!owed) return null;
  const { open, overpaid } = owed;
  return (
    <div>
      {t('money.confirm.owes', { amount: format.exact(open) })}{' '}
      {isAboveZero(overpaid) && (
        <Badge tone="bad">{t('money.cash.overpaid', { amount: format.exact(overpaid) })}</Badge>
      )}
    </div>
  );
}

function Reject({ payments }: { readonly payments: readonly Payment[] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const options = payments.map((payment) => {
    const amount = payment.amount && format.exact(payment.amount);
    const day = format.shortDay(payment.paidAt ?? payment.proposedAt);
    return {
      id: payment.id,
      name: joinWithCommas(getPartyName(visit, payment), describeKind(visit, payment), amount, day, payment.reference),
    };
  });
  return (
    <Card>
      <RejectForm title={t('money.confirm.reject')}>
        <Input
          name="decisions.0.proposalId"
          label={t('money.confirm.entry')}
          options={options}
          blank={payments.length === 1 ? undefined : ''}
          required
        />
      </RejectForm>
    </Card>
  );
}
