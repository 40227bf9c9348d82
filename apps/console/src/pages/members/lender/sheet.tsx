// The printed sheet of a member's payment record, with which the member shows a lender how reliably it paid its bills.
import { Columns, Facts, PrintSheet, Table } from '../../../components';
import { verifierPath } from '../../../look/assets';
import { reliabilityInWords } from '../../../parts/members/record-in-brief';
import { joinWithCommas } from '../../../texts/join';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit } from '../../../visit';
import type { PaymentRecord } from './lender.query';

type Figures = PaymentRecord['figures'];

/** The flags of a bill that the sheet names below the bill's due date. */
const billFlags = ['isPrepaid', 'isWrittenOff', 'isPaidByOthers', 'isDisputed', 'isExcused', 'isUnconfirmed'] as const;

function Bills({ bills, currency }: Figures) {
  const { t, format } = useVisit();
  const describePayment = ({ paidAt, recordedAt, hasEvidence }: Figures['bills'][number]['payments'][number]) => {
    const days = { paid: format.dayAndYear(paidAt), recorded: format.dayAndYear(recordedAt) };
    if (days.paid === days.recorded)
      return t(hasEvidence ? 'record.lender.sameDayWithPaper' : 'record.lender.sameDay', { paid: days.paid });
    return t(hasEvidence ? 'record.lender.paidWithPaper' : 'record.lender.paid', days);
  };
  return (
    <Table
      name={t('record.lender.bills')}
      rows={bills}
      pageSize={Infinity}
      isBare
      columns={{
        due: {
          label: t('invoices.due'),
          value: ({ dueAt }) => format.dayAndYear(lastMomentBefore(dueAt)),
          note: (bill) => joinWithCommas(...billFlags.map((flag) => (bill[flag] ? t(`record.marks.${flag}`) : null))),
        },
        payments: {
          label: t('record.lender.payments'),
          value: (bill) => bill.payments.map(describePayment).join('; '),
          place: 'full',
        },
        late: { label: t('record.lender.daysPastDue'), value: 'daysPastDue' },
        unpaid: { label: t('record.lender.unpaid'), value: ({ unpaid: amount }) => ({ amount, currency }) },
        amount: { label: t('common.amount'), value: ({ amount }) => ({ amount, currency }), place: 'key' },
      }}
      empty={<p>{t('record.lender.noBills')}</p>}
    />
  );
}

type AmountName =
  | 'billed'
  | 'highestBalance'
  | 'writtenOff'
  | 'paidByOthers'
  | 'owed'
  | 'unconfirmed'
  | 'balance'
  | `arrears${'To30' | 'To60' | 'To90' | 'Over90'}`;

function Totals(figures: Figures) {
  const visit = useVisit();
  const { t, format } = visit;
  const { currency, daysLate, reliability } = figures;
  // `Facts` shows pairs of a label and a value, and leaves out a pair without a value.
  const toFact = (name: AmountName) =>
    [t(`record.totals.${name}`), figures[name] && { amount: figures[name], currency }] as const;
  return (
    <Columns>
      <Facts
        of={[
          ...(['balance', 'billed', 'highestBalance', 'writtenOff', 'paidByOthers', 'unconfirmed'] as const).map(
            toFact,
          ),
          [t('record.lender.daysLate'), format.number(Number(daysLate))],
          [
            t('record.lender.reliability'),
            reliability ? reliabilityInWords(visit, reliability) : t('record.lender.tooFew'),
          ],
        ]}
      />
      <Facts
        of={(['arrearsTo30', 'arrearsTo60', 'arrearsTo90', 'arrearsOver90'] as const).map(toFact)}
        total={toFact('owed')}
      />
    </Columns>
  );
}

export function LenderSheet({ record }: { readonly record: PaymentRecord }) {
  const { t, format, address } = useVisit();
  const { association, member, registrationNumber, memberNumber, memberships, figures, sequence } = record;
  const formatPeriod = (start: string, end: string) => `${format.dayAndYear(start)} – ${format.dayAndYear(end)}`;
  const membershipPeriods = memberships.map(({ startsAt, endsAt }) =>
    endsAt ? formatPeriod(startsAt, endsAt) : t('record.lender.since', { day: format.dayAndYear(startsAt) }),
  );
  return (
    <PrintSheet
      from={association}
      title={t('record.lender.of', { member })}
      details={formatPeriod(figures.startsAt, figures.issuedAt)}
      footer={
        <small>
          {t('record.lender.howToCheck', { address: address.origin + verifierPath })} <code>{record.key}</code>{' '}
          {sequence && t('print.entryNumber', { entry: format.number(sequence) })}
        </small>
      }
    >
      <Facts
        of={[
          [t('record.lender.number'), registrationNumber ?? memberNumber],
          [t('record.lender.membership'), membershipPeriods.join('; ')],
        ]}
      />
      <Totals {...figures} />
      <small>{t('record.lender.explained')}</small>
      <Bills {...figures} />
      {/* Earlier formulas have no balance, and other rules. */}
      {figures.balance && <small>{t('record.lender.scope')}</small>}
    </PrintSheet>
  );
}
