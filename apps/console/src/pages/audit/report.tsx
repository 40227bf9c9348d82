// The report to print, for a period: what was verified, totals, the marks of the review, findings, and the checkpoint.
// The review lists the money that left the books, and marks the lines that deserve a look. A checkpoint is a signed
// note with the size and the hash of the log.
import { orThrow } from '@jointly/kernel';
import { mapAsync } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import type { JSX } from 'preact';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Checks, Facts, Notice, PrintSheet, Table } from '../../components';
import { balanceFields, listFigures } from '../../parts/money/balance';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { Seal, sealFields } from '../../parts/print/seal';
import { describeRatio } from '../../parts/results/headline';
import { actionSavingFields } from '../../parts/results/action-savings';
import { joinWithDots } from '../../texts/join';
import { loadComparisons } from './comparison-query';
import { MarkedComparisons } from './comparisons';
import { logCheckFields, ServerCheck } from './export';
import { listFindings } from './findings';
import { inAuditFrame, type AuditPage, type AuditVisit } from './frame';
import { Scope } from './overview';
import { getUsualDays, loadReview, reviewColumns, type Line } from './review';
import { ReviewGains } from './review-gains';
import { loadTotals, ReviewTotals, type Totals } from './review-totals';
import { unlessZero } from '../../parts/money/amounts';
import { listAssociationLines } from '../../parts/results/associations-part';
import { linkToCommitments } from '../../parts/results/commitment-links';
import { backingFields, listBackingLines, type Backing } from './saving-backing';

const document = graphql(
  `
    query AuditReport {
      checkpoint {
        ...SealFields
        key
      }
      logCheck {
        ...LogCheckFields
      }
    }
  `,
  [sealFields, logCheckFields],
);

const savingFields = graphql(
  `
    fragment AuditedSaving on ResultRow {
      ...ActionSavingFields
      saved {
        amount
        currency
      }
    }
  `,
  [actionSavingFields],
);

const totalsDocument = graphql(
  `
    query AuditTotals($start: DateTime!, $end: DateTime!, $isUntilToday: Boolean!) {
      results(periodStartsAt: $start, periodEndsAt: $end) {
        runningCosts {
          amount
          currency
        }
        savingBacking {
          ...BackingFields
        }
        total {
          ...AuditedSaving
          kept {
            k
            n
          }
        }
      }
      cashBookTotals(periodStartsAt: $start, periodEndsAt: $end) {
        moneyIn {
          amount
          currency
        }
        moneyOut {
          amount
          currency
        }
      }
      bookSummary @include(if: $isUntilToday) {
        ...BalanceFields
        reserves {
          amount
          currency
        }
      }
    }
  `,
  [backingFields, balanceFields, savingFields],
);

/** For a permit that is limited to some joint actions, the API returns only those. */
const actionsDocument = graphql(
  `
    query AuditedActions($after: String) {
      jointActions(first: 100, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          title
          savingBacking {
            ...BackingFields
          }
          results {
            ...AuditedSaving
          }
        }
      }
    }
  `,
  [backingFields, savingFields],
);

/**
 * Lists the lines of a saving: what members saved, what the association kept or bore, the resulting saving, and the
 * savings that are only estimated. For one joint action, pass its `title`, with which each label then begins.
 */
function listSavingLines(visit: AuditVisit, row: ResultOf<typeof savingFields>, backing: Backing, title?: string) {
  const { t } = visit;
  const associationLines = listAssociationLines(t, row);
  const lines = [
    [t('saving.membersSaved'), associationLines.length === 0 ? undefined : row.membersSaved],
    ...associationLines,
    [t('report.saved'), row.saved],
    ...listBackingLines(visit, backing),
    [t('results.estimated'), unlessZero(row.softSaved)],
  ] as const;
  return lines.map(([label, amount]) => [joinWithDots(title, label), amount] as const);
}

/** Shows the savings of each joint action. It is for a permit that covers some joint actions, but not the books. */
async function loadSavingsOfActions(visit: AuditVisit) {
  const actions = await loadAll(async (after) => (await visit.query(actionsDocument, { after })).jointActions);
  const lines = actions.flatMap(({ title, results, savingBacking }) =>
    results ? listSavingLines(visit, results, savingBacking, title) : [],
  );
  return [<p>{visit.t('report.totalsOfPermit')}</p>, <Facts of={lines} />];
}

const linesPerPage = 100;

const printLines = (visit: AuditVisit, name: string, rows: readonly Line[]) => (
  <Table name={name} rows={rows} columns={reviewColumns(visit)} pageSize={Infinity} empty={false} isBare />
);

/** Shows what officers' firms received, and lists each of these entries that has no proof of payment. */
async function loadGains(visit: AuditVisit, totals: Totals) {
  const { t, format } = visit;
  const lists = await mapAsync(
    totals.gains,
    async ({ party }) => {
      const lines = await loadAll((after) => loadReview(visit, { inFavourOf: party.id }, linesPerPage, after));
      const unproven = lines.filter(({ backing }) => backing !== 'MONEY');
      const title = t('review.gains.unproven', { name: format.name(party) });
      return unproven.length > 0 && [<h3>{title}</h3>, printLines(visit, title, unproven)];
    },
    { concurrency: 1 },
  );
  return [<h3>{t('review.gains.title')}</h3>, <ReviewGains of={totals} isPrinted />, lists];
}

/** Shows the savings and the money of the period, the sums of the review, and the review's marked lines. */
async function loadMoneySection(visit: AuditVisit, start: string, end: string) {
  const { t, format, access } = visit;
  // The API gives only today's balances, so they are shown only if the period reaches until today.
  const isUntilToday = access.isFull && end > format.now;
  const { results, cashBookTotals, bookSummary } = await visit.query(totalsDocument, { start, end, isUntilToday });
  const markedLines = await loadAll((after) => loadReview(visit, { isMarked: true }, linesPerPage, after));
  const totals = await loadTotals(visit, { start, end });
  const comparisons = await loadComparisons(visit, { start, end });
  const { total, runningCosts, savingBacking } = orThrow(results, 'the results of the period');
  const { moneyIn, moneyOut } = orThrow(cashBookTotals, 'the totals of the cash book');
  const balances = bookSummary
    ? [...listFigures(visit, bookSummary), [t('report.books.reserves'), bookSummary.reserves] as const]
    : [];
  return (
    <>
      <Facts
        of={[
          ...listSavingLines(visit, total, savingBacking),
          runningCosts && [t('results.runningCosts'), unlessZero(runningCosts)],
          [
            t('results.trust.kept'),
            <a href={linkToCommitments(visit, { start, end })}>{describeRatio(visit, total.kept)}</a>,
          ],
          [t('money.cashBook.received'), moneyIn],
          [t('money.cashBook.paid'), moneyOut],
          ...balances,
        ]}
      />
      <h3>{t('review.parts')}</h3>
      <ReviewTotals of={totals} isPrinted />
      <h3>{t('report.marked', { count: markedLines.length })}</h3>
      {printLines(visit, t('audit.tabs.review'), markedLines)}
      <MarkedComparisons isPrinted of={comparisons} />
      {totals.gains.length > 0 && (await loadGains(visit, totals))}
    </>
  );
}

export const report: AuditPage = async (visit) => {
  const { t, format, who, access } = visit;
  const usualDays = getUsualDays(visit);
  const title = t('report.title');
  const inFrame = (sheet?: JSX.Element) =>
    inAuditFrame(visit, { tab: 'report', title }, [
      <PeriodForm usual={usualDays} />,
      sheet ?? <Notice>{t('report.choosePeriod')}</Notice>,
    ]);
  const { start, end } = readPeriod(visit, usualDays);
  if (!start || !end || end <= start) return inFrame();
  const isLimitedToActions = Boolean(access.actionCount);
  const totals = await (isLimitedToActions ? loadSavingsOfActions(visit) : loadMoneySection(visit, start, end));
  const findings = await listFindings(visit, ({ firstAt, lastAt }) => start <= lastAt && firstAt < end);
  // The checkpoint is loaded last, so that it covers all that the report shows.
  const { checkpoint, logCheck } = await visit.query(document);
  // The log records what auditors read, and not what officers read.
  const isAuditor = access.isRecorded;
  return inFrame(
    <PrintSheet
      from={orThrow(who.association, 'the association').name}
      title={title}
      details={`${format.dayAndYear(format.now)}, ${format.time(format.now)}`}
      signatures={[t('report.placeAndDate'), t('report.signature')]}
      footer={
        <>
          <Seal checkpoint={checkpoint} />
          <small>
            {t('report.key')} <code>{checkpoint?.key}</code>
          </small>
        </>
      }
    >
      <h3>{t('report.scope')}</h3>
      <Facts of={[[t(isAuditor ? 'report.auditor' : 'report.byOfficer'), who.me?.person?.name]]} />
      <Scope {...access} start={start} end={end} />
      <h3>{t('report.verified')}</h3>
      <ServerCheck {...orThrow(logCheck, 'the check of the log')} />
      <Checks of={[{ text: t('report.notVerified') }]} />
      <h3>{t('report.totals')}</h3>
      {totals}
      <h3>{t('audit.tabs.findings')}</h3>
      {findings}
    </PrintSheet>,
  );
};
