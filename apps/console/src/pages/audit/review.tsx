// The review lists all money that left the books in a period, the largest amount first. Lines that deserve a look are
// marked. A part of the review is a group of lines or a kind of routine payment.
import { sumBy } from 'es-toolkit';
import type { VariablesOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { loadLongList, Notice, Table, type FileCells, type TableColumns } from '../../components';
import { PeriodForm, readPeriod, type UsualDays } from '../../parts/pickers/period';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { loadComparisons } from './comparison-query';
import { ComparisonNotice, ComparisonTables } from './comparisons';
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
import { loadJoinedTable } from './joined';
import { ReviewGains } from './review-gains';
import { describeMarks, markColumn, markFields } from './review-marks';
import { keyOfPart, linkToLines, loadTotals, nameOfGroup, nameOfPart, ReviewTotals, type Part } from './review-totals';

const document = graphql(
  `
    query Review(
      $start: DateTime
      $end: DateTime
      $isMarked: Boolean
      $isRoutine: Boolean
      $group: ReviewGroup
      $routine: ReviewRoutine
      $inFavourOf: ID
      $first: Int!
      $after: String
    ) {
      auditAccess {
        fullReview(
          periodStartsAt: $start
          periodEndsAt: $end
          isMarked: $isMarked
          isRoutine: $isRoutine
          group: $group
          routine: $routine
          inFavourOf: $inFavourOf
          first: $first
          after: $after
        ) {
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
            group
            routine
            moneyOut {
              amount
              currency
            }
            givenUp {
              amount
              currency
            }
            backing
            datedAt
            purpose
            ...MarkFields
            isReversed
            entry {
              ...EntryFields
            }
            cause {
              ...EntryFields
            }
          }
        }
      }
    }
  `,
  [entryFields, markFields],
);

/**
 * One line of the review. `givenUp` is what was given up, credited or lost without a payment. A line in favour of an
 * officer's firm has a `backing`, which is its proof: MONEY that moved, a PAPER, or only the officers' WORD.
 */
export type Line = NonNullable<ResultField<typeof document, 'auditAccess'>['fullReview']>['nodes'][number];

/** Returns the default period of the audit pages: that of the permit, or else the last twelve months. */
export function getUsualDays({ access: { start, end }, format }: AuditVisit): UsualDays {
  const until = end ? lastMomentBefore(end) : format.now;
  return { from: format.field(start ?? format.daysAfter(until, -365)), until: format.field(until) };
}

type Selection = Pick<VariablesOf<typeof document>, 'isMarked' | 'isRoutine' | 'group' | 'routine' | 'inFavourOf'>;

export async function loadReview(visit: AuditVisit, selection: Selection, first: number, after: string | null = null) {
  const period = readPeriod(visit, getUsualDays(visit));
  const { auditAccess } = await visit.query(document, { ...period, ...selection, first, after });
  return auditAccess?.fullReview;
}

/**
 * Chooses the lines to load. The page lists routine lines only when their part is opened. The download of all lines
 * includes them, so that its columns add up.
 */
function chooseLines({ address }: AuditVisit, part: Part | undefined): Selection {
  if (part) return { group: part.group, routine: part.routine, isRoutine: part.routine !== null };
  if (address.searchParams.get('show') === 'marked') return { isMarked: true };
  const allLines = {};
  return address.searchParams.has('download') ? allLines : { isRoutine: false };
}

export const review: AuditPage = async (visit) => {
  const { t } = visit;
  const period = readPeriod(visit, getUsualDays(visit));
  const totals = await loadTotals(visit, period);
  // The parameter `show` can select the lines of one part, or those in favour of one officer's firm.
  const shown = visit.address.searchParams.get('show') ?? '';
  const part = totals.parts.find((candidate) => keyOfPart(candidate) === shown);
  const party = totals.gains.find((row) => row.party.id === shown)?.party;
  const choice = party ? t('review.gains.of', { name: visit.format.name(party) }) : part && nameOfPart(visit, part);
  const showsOnlyEntries =
    choice !== undefined || ['after', 'download'].some((name) => visit.address.searchParams.has(name));
  const comparisons = showsOnlyEntries ? undefined : await loadComparisons(visit, period);
  const rows = await loadLongList(visit, ({ first, after }) =>
    loadReview(visit, party ? { inFavourOf: party.id } : chooseLines(visit, part), first, after),
  );
  const count = sumBy(totals.parts, ({ markedCount }) => markedCount);
  return inAuditFrame(
    visit,
    { tab: 'review' },
    <>
      <Notice>
        {t('review.help', { count })} {count > 0 && <a href={linkToLines(visit, 'marked')}>{t('review.showMarked')}</a>}
      </Notice>
      {comparisons && <ComparisonNotice of={comparisons} />}
      <PeriodForm usual={getUsualDays(visit)} />
      <ReviewTotals of={totals} />
      <ReviewGains of={totals} />
      {comparisons && <ComparisonTables of={comparisons} />}
      {!showsOnlyEntries && (await loadJoinedTable(visit, period))}
      <div id="entries">
        <Table
          title={choice ?? t('review.lines')}
          rows={rows}
          columns={reviewColumns(visit)}
          filters={{
            ...t.labels('review.show', ['all', 'marked']),
            ...(choice && { [shown]: choice }),
          }}
          download="review"
          fileCells={buildFileCells(visit)}
        />
      </div>
    </>,
  );
};

/** The cells that only the downloaded file has. */
function buildFileCells(visit: AuditVisit): FileCells<Line> {
  const { t, format } = visit;
  const nameApprovers = ({ entry }: Line) => {
    const approvals = entry.decisions.filter(({ step }) => step === 'APPROVED');
    return format.list(approvals.map(({ person }) => describeActor(visit, person)));
  };
  return {
    entry: ({ entry }) => entry.sequence,
    recorded: ({ entry }) => ({ at: entry.recordedAt }),
    kind: ({ kind }) => t(`review.kinds.${kind}`),
    purpose: ({ purpose }) => purpose,
    sentence: ({ entry }) => describeEntry(visit, entry),
    enteredBy: ({ entry }) => describeActor(visit, entry.recordedBy),
    approvedBy: nameApprovers,
    hashes: ({ entry }) => entry.papers.map(({ sha256 }) => sha256).join(' '),
    repeats: ({ repeats }) => repeats,
    group: ({ group }) => t(`review.groups.${group}`),
    routine: ({ routine }) => routine && t(`review.routines.${routine}`),
    moneyOut: ({ moneyOut }) => moneyOut,
    givenUp: ({ givenUp }) => givenUp,
    seen: (line) => describeMarks(visit, line),
  };
}

/**
 * Writes the note below a line: its joint action, its event, and the people who decided. An automatic posting has a
 * `cause`, which is the entry that led to it. The note then names the people who decided that entry.
 */
function describeLine(visit: AuditVisit, { group, entry, cause }: Line): string {
  const { t } = visit;
  return joinWithDots(
    entry.within?.name,
    describeEntry(visit, entry),
    cause && t('review.followsFrom', { sentence: describeEntry(visit, cause) }),
    describeDecisions(visit, cause ?? entry),
    group === 'DISMISSED_NOTICE' && entry.papers.length === 0 && t('review.noReceipt'),
  );
}

export function reviewColumns(visit: AuditVisit): TableColumns<Line> {
  const { t } = visit;
  return {
    what: {
      label: t('audit.history.what'),
      value: ({ group, purpose, isReversed }) =>
        joinWithDots(nameOfGroup(visit, group), purpose, isReversed && t('money.status.reversed')),
      href: ({ entry }) => linkToEntry(visit, entry.sequence),
      note: (line) => describeLine(visit, line),
    },
    amount: {
      label: t('common.amount'),
      value: 'amount',
      note: ({ backing, entry, cause }) =>
        backing === 'WORD' && (entry.papers[0] ?? cause?.papers[0])
          ? t('review.beyondPaper')
          : backing && t(`review.backing.${backing}`),
      place: 'brief',
    },
    date: {
      label: t('common.date'),
      day: 'datedAt',
      note: ({ entry }) =>
        describeOtherDay(visit, entry) && t('review.recordedOn', { day: visit.format.dayAndYear(entry.recordedAt) }),
      place: 'brief',
    },
    marks: markColumn(visit),
    paper: {
      label: t('audit.history.papers'),
      cell: ({ entry, cause }) => <Papers of={entry.papers.length > 0 ? entry : (cause ?? entry)} />,
      place: 'end',
    },
  };
}
