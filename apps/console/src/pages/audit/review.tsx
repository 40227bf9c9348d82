// The review of the money: what people entered in a period, the largest first, with marks on what deserves a look.
import { days, instant, later } from '@jointly/kernel';
import { graphql, type ResultField } from '../../api/graphql';
import { Badge, loadPage, Notice, Row, Table, type TableColumns } from '../../components';
import { PeriodForm, readPeriod, type UsualDays } from '../../parts/pickers/period';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import {
  describeActor,
  describeDecisions,
  describeEntry,
  describeOtherDay,
  entryFields,
  linkToEntry,
  Papers,
} from './entry-parts';
import { inAuditFrame, type AuditPage, type AuditVisit } from './frame';

const document = graphql(
  `
    query Review($start: DateTime, $end: DateTime, $isMarked: Boolean, $first: Int!, $after: String) {
      auditAccess {
        review(periodStartsAt: $start, periodEndsAt: $end, isMarked: $isMarked, first: $first, after: $after) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            kind
            amount {
              amount
              currency
            }
            datedAt
            purpose
            marks
            isReversed
            repeats
            entry {
              ...EntryFields
            }
          }
        }
      }
    }
  `,
  [entryFields],
);

type Line = NonNullable<ResultField<typeof document, 'auditAccess'>['review']>['nodes'][number];

/** The period of the permit, or else the last twelve months. */
export function getUsualDays({ access: { start, end }, format }: AuditVisit): UsualDays {
  const until = end ? lastMomentBefore(end) : format.now;
  return { from: format.field(start ?? later(instant(until), -days(365))), until: format.field(until) };
}

export async function loadReview(visit: AuditVisit, isMarked: boolean, first: number, after: string | null = null) {
  const { auditAccess } = await visit.query(document, {
    ...readPeriod(visit, getUsualDays(visit)),
    isMarked,
    first,
    after,
  });
  return auditAccess?.review;
}

export const review: AuditPage = async (visit) => {
  const { t, format } = visit;
  const rows = await loadPage(visit, ({ first, after }, { show }) =>
    loadReview(visit, show === 'marked', first, after),
  );
  return inAuditFrame(
    visit,
    { tab: 'review' },
    <>
      <Notice>{t('review.help', { count: (await loadReview(visit, true, 1))!.totalCount! })}</Notice>
      <PeriodForm usual={getUsualDays(visit)} />
      <Table
        name={t('audit.tabs.review')}
        rows={rows}
        columns={reviewColumns(visit)}
        filters={t.labels('review.show', ['all', 'marked'])}
        download="review"
        fileCells={{
          entry: ({ entry }) => entry.sequence,
          recorded: ({ entry }) => ({ at: entry.recordedAt }),
          kind: ({ kind }) => t(`review.kinds.${kind}`),
          purpose: ({ purpose }) => purpose,
          sentence: ({ entry }) => describeEntry(visit, entry),
          enteredBy: ({ entry }) => describeActor(visit, entry.recordedBy),
          approvedBy: ({ entry }) =>
            format.list(
              entry.decisions.flatMap(({ step, person }) => (step === 'APPROVED' ? describeActor(visit, person) : [])),
            ),
          hashes: ({ entry }) => entry.papers.map(({ sha256 }) => sha256).join(' '),
          repeats: ({ repeats }) => repeats,
        }}
      />
    </>,
  );
};

export function reviewColumns(visit: AuditVisit): TableColumns<Line> {
  const { t } = visit;
  const marksOf = ({ marks }: Line) => marks.map((mark) => t(`review.marks.${mark}`));
  return {
    what: {
      label: t('audit.history.what'),
      value: ({ kind, purpose, isReversed }) =>
        joinWithDots(t(`review.kinds.${kind}`), purpose, isReversed && t('money.status.reversed')),
      href: ({ entry }) => linkToEntry(visit, entry.sequence),
      note: ({ entry }) =>
        joinWithDots(entry.within?.name, describeEntry(visit, entry), describeDecisions(visit, entry)),
    },
    amount: { label: t('common.amount'), value: 'amount', place: 'brief' },
    date: {
      label: t('common.date'),
      day: 'datedAt',
      note: ({ entry }) =>
        describeOtherDay(visit, entry) && t('review.recordedOn', { day: visit.format.dayAndYear(entry.recordedAt) }),
      place: 'brief',
    },
    marks: {
      label: t('review.marksTitle'),
      value: (line) => marksOf(line).join('; '),
      cell: (line) =>
        line.marks.length > 0 && (
          <Row>
            {marksOf(line).map((mark) => (
              <Badge tone="bad">{mark}</Badge>
            ))}
          </Row>
        ),
      note: ({ repeats }) =>
        repeats && <a href={linkToEntry(visit, repeats)}>{t('review.repeats', { sequence: repeats })}</a>,
      place: 'full',
    },
    paper: { label: t('audit.history.papers'), cell: ({ entry }) => <Papers of={entry} />, place: 'end' },
  };
}
