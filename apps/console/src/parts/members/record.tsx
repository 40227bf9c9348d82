// A member's record: which commitments it kept, which were late or broken, and what would raise its reliability.
// `kept` is a ratio: `k` of `n` commitments. `expected` is the reliability: the share that it is expected to keep.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import {
  Badge,
  Card,
  Checks,
  Facts,
  FinishedStage,
  Row,
  Stack,
  Table,
  Ticks,
  type WithChildren,
} from '../../components';
import { uses } from '../../components/shell/sections';
import type { Money } from '../../texts/formatter';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { folders } from '../joint-actions/folders';
import { subtract, sum, unlessZero } from '../money/amounts';
import { countDaysOverdue } from '../money/days-overdue';
import { RecordBadge, reliabilityInWords, listTicks } from './record-in-brief';

const document = graphql(`
  query MemberRecord($id: ID!) {
    enterprise(id: $id) {
      reliability {
        expected
        goodRecord
      }
      unpaidBills {
        overdue
      }
      results {
        actions
      }
      record {
        kept {
          k
          n
        }
        keptInARow
        entries {
          kind
          result
        }
        notKept {
          kind
          result
          dueAt
          unpaidDueAt
          daysLate
          isDisputed
          action {
            __typename
            id
            title
          }
          value {
            amount
            currency
          }
          unpaid {
            amount
            currency
          }
          writtenOff {
            amount
            currency
          }
        }
        outlook {
          overdueAmount {
            amount
            currency
          }
          afterNextMonth
          monthsToGoodRecord
        }
      }
    }
  }
`);

/** A member's record with its reliability. Undefined if the viewer may not see it. */
export async function loadRecord(visit: MemberVisit, id: string) {
  const data = await visit.query(document, { id });
  const figures = unlessWithheld(() => data.enterprise && { ...data.enterprise });
  if (!figures?.record || !figures.reliability) return undefined;
  const { record, reliability, unpaidBills, results } = figures;
  return { ...record, id, reliability, overdueBills: unpaidBills?.overdue, actions: results?.actions ?? 0 };
}

type MemberRecord = NonNullable<Awaited<ReturnType<typeof loadRecord>>>;

interface RecordProps extends WithChildren {
  readonly of: MemberRecord;
}

/**
 * A member's record as a card, with a table of the commitments that it did not keep. The children are the card's
 * footer. A folded card shows only the count and the badges.
 */
export function RecordCard({ of: record, isFolded, children }: RecordProps & { readonly isFolded?: boolean }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { kept, actions, entries, notKept, reliability, overdueBills } = record;
  const disputedBills = notKept.filter(({ result, isDisputed }) => result === 'UNPAID' && isDisputed).length;
  const badges = (
    <Row>
      <RecordBadge overdueBills={overdueBills} isGood={reliability.goodRecord} />
      {disputedBills > 0 && <Badge tone="wait">{t('memberRecord.disputedBills', { count: disputedBills })}</Badge>}
    </Row>
  );
  const particulars = (
    <>
      {kept.n > 0 && <Ticks kept={listTicks(entries)} isLarge />}
      <Facts
        of={[
          [t('people.members.tookPart'), t('people.members.actionCount', { count: actions })],
          reliability.expected && [t('memberRecord.reliability'), reliabilityInWords(visit, reliability.expected)],
        ]}
      />
      {Boolean(overdueBills) && <small>{t('memberRecord.overdueLeftOut')}</small>}
      <a href={visit.linkTo('records', record.id, 'commitments')}>{t('commitments.see')}</a>
      <Explanation of={record} />
    </>
  );
  const title = t('memberRecord.title', kept);
  const table = notKept.length > 0 && <NotKept of={record} />;
  return isFolded ? (
    <FinishedStage id="record" title={title} outcome={badges} isOpen={visit.address.search.includes('notKept')}>
      {particulars}
      {table}
      {children}
    </FinishedStage>
  ) : (
    <>
      <Card id="record" title={title} action={badges} footer={children}>
        {particulars}
      </Card>
      {table}
    </>
  );
}

function Explanation({ of: record }: RecordProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <details>
      <summary>{t('memberRecord.explain')}</summary>
      <Stack isTight>
        <small>
          {t('memberRecord.about')} {uses(visit, 'equipment') && t('memberRecord.aboutBookings')}
        </small>
        <small>{t(record.reliability.expected ? 'memberRecord.formula' : 'memberRecord.tooFewMonths')}</small>
        <Checks of={listAdvice(visit, record).map((text) => ({ text }))} />
      </Stack>
    </details>
  );
}

type Unpaid = Readonly<Record<'unpaid' | 'writtenOff', Money | null | undefined>>;

/** Returns the unpaid amount less what was written off, or undefined if nothing is owed any more. */
function calculateStillOwed({ unpaid, writtenOff }: Unpaid): Money | undefined {
  if (!unpaid) return undefined;
  return unlessZero(writtenOff ? subtract(unpaid, writtenOff) : unpaid);
}

const isFullyWrittenOff = (entry: Unpaid): boolean => Boolean(entry.writtenOff) && !calculateStillOwed(entry);

/** Whether a rise shows in the reliability, which is written in whole percent and rounded down. */
function isVisibleRise(present: string | null, future: string): boolean {
  if (!present) return false;
  const futureWholePercent = Math.floor(Number(future) * 100);
  return futureWholePercent > Number(present) * 100;
}

/** Advice on what would raise the member's reliability. */
function listAdvice(visit: Visit, { outlook, reliability, kept, notKept }: MemberRecord): string[] {
  const { t, format } = visit;
  const { overdueAmount: amountToPay, afterNextMonth, monthsToGoodRecord } = outlook;
  const writtenOff = sum(notKept.flatMap((entry) => entry.writtenOff ?? []));
  const advice: string[] = [];
  if (amountToPay) advice.push(t('memberRecord.advice.pay', { amount: format.money(amountToPay) }));
  if (writtenOff) advice.push(t('memberRecord.advice.writtenOff', { amount: format.money(writtenOff) }));
  if (afterNextMonth && isVisibleRise(reliability.expected, afterNextMonth)) {
    const figure = reliabilityInWords(visit, afterNextMonth);
    advice.push(t(amountToPay ? 'memberRecord.advice.thenNextMonth' : 'memberRecord.advice.nextMonth', { figure }));
  }
  if (monthsToGoodRecord && kept.n > 0) advice.push(t('memberRecord.advice.months', { count: monthsToGoodRecord }));
  return advice;
}

/** The table shows no value for these kinds. Their value is the price of the booked time, which nobody owes. */
export const timeCommitmentKinds = new Set(['BOOKING', 'RETURN', 'CONTRIBUTION']);

/** Chooses a commitment's amount: what is still owed, or else what was written off, or else the commitment's value. */
function chooseAmount(entry: MemberRecord['notKept'][number]) {
  const debt = calculateStillOwed(entry) ?? entry.writtenOff;
  if (debt) return debt;
  return timeCommitmentKinds.has(entry.kind) ? null : entry.value;
}

function NotKept({ of: { notKept, keptInARow } }: RecordProps) {
  const { t, format, linkTo } = useMemberVisit();
  const describeWriteOff = (entry: Unpaid) =>
    entry.writtenOff && calculateStillOwed(entry) && `${t('benefits.writtenOff')} ${format.exact(entry.writtenOff)}`;
  // An unpaid bill's delay is counted here up to today. The API counts only up to the association's last event.
  const countDaysLate = ({ result, dueAt, unpaidDueAt, daysLate }: (typeof notKept)[number]) =>
    result === 'UNPAID' ? countDaysOverdue(format, unpaidDueAt ?? dueAt) : (daysLate ?? 0);
  return (
    <Table
      id="notKept"
      title={t('memberRecord.notKept')}
      note={keptInARow > 0 && t('memberRecord.keptSince', { count: keptInARow })}
      rows={notKept}
      pageSize={10}
      columns={{
        action: {
          label: t('memberRecord.commitment'),
          value: ({ action, kind }) => action?.title ?? t(`memberRecord.kind.${kind}`),
          href: ({ action }) => action && linkTo(folders[action.__typename], action.id),
          note: ({ action, kind }) => action && t(`memberRecord.kind.${kind}`),
        },
        due: { label: t('memberRecord.due'), value: ({ dueAt }) => ({ at: lastMomentBefore(dueAt) }) },
        result: {
          label: t('memberRecord.result'),
          cell: (entry) =>
            isFullyWrittenOff(entry)
              ? t('benefits.writtenOff')
              : t(`memberRecord.results.${entry.result}`, { days: countDaysLate(entry), kind: entry.kind }),
          tone: (entry) => (entry.result === 'LATE' || isFullyWrittenOff(entry) ? undefined : 'bad'),
          note: ({ isDisputed }) => isDisputed && t('memberRecord.disputed'),
          place: 'key',
        },
        amount: {
          label: t('common.amount'),
          value: chooseAmount,
          note: describeWriteOff,
        },
      }}
    />
  );
}
