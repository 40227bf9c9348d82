// Payments that somebody else entered, to be compared with the bank statement, and other changes of accounts.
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

/** The new value of a field, as its code. Undefined if the entry has no such field. */
const getCode = ({ changes }: Payment, field: string) => getNewValue(changes ?? [], field)[0]?.text;

const hasField = ({ changes }: Payment, name: string): boolean => Boolean(changes?.some(({ field }) => field === name));

/** The API lists every entry on an account as a payment. This is what the entry really is. */
const getKind = (one: Payment) =>
  getCode(one, 'kind') as 'PAYMENT' | 'INCOME' | 'EXPENSE' | 'WRITE_OFF' | 'TRANSFER' | 'REVERSAL';

/** Payments, income and expenses are on the bank statement or in the cash box. */
const movesMoney = (one: Payment): boolean => ['PAYMENT', 'INCOME', 'EXPENSE'].includes(getKind(one));

const isPaidOut = (one: Payment): boolean => movesMoney(one) && getCode(one, 'direction') === 'OUT';

/**
 * Whether the entry is a write-off, or a loan or an advance. These two name their joint action, and a refund does not.
 */
const givesCredit = (one: Payment): boolean =>
  getKind(one) === 'WRITE_OFF' || (isPaidOut(one) && hasField(one, 'action'));

/** The amount, below zero if it is paid out. */
const signedAmount = (one: Payment): Money | null =>
  one.amount && isPaidOut(one) ? { ...one.amount, amount: `-${one.amount.amount}` } : one.amount;

/**
 * What a transfer changes in each of its two accounts, such as "−50.00 in the bank, +50.00 in cash". The reserve is no
 * place for money: a transfer from it adds money that was not recorded before, and the reserve grows as well.
 */
function describeTransfer({ t, format }: MemberVisit, one: Payment): string {
  const changes = (['from', 'to'] as const).map((side) => {
    const account = getCode(one, side);
    if (!account || !one.amount) return undefined;
    // The reserve, loans and equity are sources of money: they grow with a transfer from them.
    const increases = (side === 'to') !== ['RESERVE', 'LOAN', 'EQUITY'].includes(account);
    const name = t.optional(`code.${account}`);
    return `${increases ? '+' : '−'}${format.exact(one.amount)} ${name}`;
  });
  return joinWithCommas(...changes);
}

/** The API lists this many proposals at once. */
const mostListed = 200;

/** The API returns only what the viewer may decide on, so payments of the viewer's own firm are not among them. */
export async function confirm(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const proposals = (await visit.query(document)).proposals ?? [];
  const payments = proposals.filter(({ kind }) => kind === 'PAYMENT');
  // The total is compared with the bank statement, so it has only new payments. A correction moves no money.
  const paid = payments.filter((payment) => movesMoney(payment) && !payment.doubts?.replaces);
  const total = sumValues(paid.map(signedAmount)) as Money | undefined;
  const standsIn = !keepsBooks(visit) && !payments.some((payment) => hasField(payment, 'book'));
  const title = t('money.confirm.title');
  return withHeader(
    {
      back: [linkTo('money'), t('money.title')],
      title,
      note: t(standsIn ? 'money.confirm.standInHelp' : 'money.confirm.help'),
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
          kind: (one) => describeKind(visit, one),
          date: (one) => ({ at: one.paidAt ?? one.proposedAt }),
          reference: (one) => one.reference,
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

/** An entry without a party is the book's own. Only a payment into a consortium's book is from the association. */
function getPartyName({ format, who }: MemberVisit, one: Payment): string {
  const party = one.enterprise ?? one.supplier;
  const isPaidIn = getKind(one) === 'PAYMENT' && !isPaidOut(one);
  return (!party && !isPaidIn && getCode(one, 'book')) || format.name(party ?? who.association);
}

function describeKind({ t }: MemberVisit, one: Payment): string {
  const kind = getKind(one);
  return t(`money.entryKinds.${kind !== 'PAYMENT' ? kind : isPaidOut(one) ? 'PAYMENT_OUT' : 'PAYMENT_IN'}`);
}

function buildColumns(visit: MemberVisit): TableColumns<Payment> {
  const { t, format } = visit;
  const note = (one: Payment) => (
    <>
      <div>{joinWithCommas(describeKind(visit, one), describeTransfer(visit, one))}</div>
      <div>
        {one.proposedBy
          ? t('money.confirm.enteredBy', { name: format.name(one.proposedBy) })
          : t('money.confirm.fromOtherBook')}
      </div>
      {one.evidence?.path && <a href={one.evidence.path}>{t('common.viewPaper')}</a>}
      <Owed one={one} />
      {givesCredit(one) && <RecordInBrief of={one.enterprise} />}
    </>
  );
  return {
    name: { label: t('money.columns.party'), value: (one) => getPartyName(visit, one), note },
    changes: {
      label: t('common.details'),
      cell: (one) => <Details one={one} />,
      place: 'full',
    },
    amount: {
      label: t('common.amount'),
      value: signedAmount,
      cell: (one) => one.amount && <bdi>{format.exact(signedAmount(one)!).replace('-', '−')}</bdi>,
      place: 'key',
    },
  };
}

/** The warnings stand here, since this column has the whole width of a phone. */
function Details({ one }: { readonly one: Payment }) {
  const { t, format } = useVisit();
  const { reference, doubts } = one;
  const stated = ['party', 'amount', 'kind', ...(getKind(one) === 'TRANSFER' ? ['from', 'to'] : [])];
  if (reference === noReference) stated.push('reference');
  if (reference === getCode(one, 'reason')) stated.push('reason');
  return (
    <>
      <Related as="replaces" to={doubts?.replaces} />
      <Related as="repeats" to={doubts?.repeats} />
      {doubts?.missing && (
        <Notice tone="bad">{t('money.confirm.belowZero', { amount: format.money(doubts.missing) })}</Notice>
      )}
      <ChangesInBrief of={one} stated={stated} />
    </>
  );
}

/** What a member owes the association and how much more it paid, to notice an amount that was mistyped. */
function compareWithOwed(one: Payment) {
  const open = unlessWithheld(() => one.enterprise?.owed?.open);
  const isToAssociation = getKind(one) === 'PAYMENT' && !isPaidOut(one) && !hasField(one, 'book');
  // A correction opens again what the wrong entry had paid.
  return open && one.amount && isToAssociation && !one.doubts?.replaces
    ? { open, more: subtract(one.amount, open) }
    : undefined;
}

/** Only these are ticked beforehand. A warning, a write-off or a reversal needs a look. */
const isRoutine = (one: Payment): boolean =>
  !['WRITE_OFF', 'REVERSAL'].includes(getKind(one)) &&
  !hasField(one, 'aboveLimit') &&
  !Object.values(one.doubts ?? {}).some(Boolean) &&
  !isAboveZero(compareWithOwed(one)?.more);

function Owed({ one }: { readonly one: Payment }) {
  const { t, format } = useVisit();
  const owed = compareWithOwed(one);
  if (!owed) return null;
  const { open, more } = owed;
  return (
    <div>
      {t('money.confirm.owes', { amount: format.exact(open) })}{' '}
      {isAboveZero(more) && <Badge tone="bad">{t('money.cash.overpaid', { amount: format.exact(more) })}</Badge>}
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
