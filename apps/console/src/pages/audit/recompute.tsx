// This page begins with the latest closed statement, if there is one.
// Otherwise it recomputes the books and results of a period from the log, and compares them with the figures that the
// server has for the period (`shown`). It also compares those with the results report, which counts later entries too.
import { graphql, type ResultField } from '../../api/graphql';
import { Facts, Card, LinkButton, Notice, Row } from '../../components';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { linkToCommitments } from '../../parts/results/commitment-links';
import type { Period } from '../../parts/results/months';
import { describeRatio } from '../../parts/results/headline';
import { useMemberVisit } from '../../visit';
import { inAuditFrame, isOpenTo, linkWith, type Access, type AuditPage, type AuditVisit } from './frame';
import { periodDocument, RecomputedTables, type ReplayedPeriod } from './recomputed-tables';
import {
  chooseStatement,
  isArgumentRefused,
  loadClosedStatements,
  loadStatementComparison,
  StatementMenu,
} from './recomputed-statement';
import { getUsualDays } from './review';

const reportDocument = graphql(`
  query ReportedResults($start: DateTime!, $end: DateTime!) {
    results(periodStartsAt: $start, periodEndsAt: $end) {
      total {
        saved {
          amount
          currency
        }
        participants {
          k
          n
        }
        kept {
          k
          n
        }
      }
    }
  }
`);

type ReportTotals = ResultField<typeof reportDocument, 'results'>['total'] & Period;

export const recompute: AuditPage = async (visit) => {
  if (!isOpenTo(visit.access, 'recompute')) return undefined;
  const statements = await loadClosedStatements(visit);
  const statement = chooseStatement(visit, statements);
  const menu = <StatementMenu statements={statements} />;
  if (statement)
    return inAuditFrame(visit, { tab: 'recompute' }, await loadStatementComparison(visit, statement, menu));
  const usualDays = getUsualDays(visit);
  const { start, end } = readPeriod(visit, usualDays);
  const isValidPeriod = start && end && start < end;
  const content = isValidPeriod ? await loadComparison(visit, start, end) : visit.t('report.choosePeriod');
  return inAuditFrame(visit, { tab: 'recompute' }, [
    <Notice>{visit.t(statements.length > 0 ? 'recompute.notTheStatement' : 'recompute.noStatement')}</Notice>,
    statements.length > 0 && <Row>{menu}</Row>,
    <PeriodForm usual={usualDays} />,
    typeof content === 'string' ? <Notice tone="wait">{content}</Notice> : content,
  ]);
};

/** Returns the comparison, or a sentence that says why there is none. */
async function loadComparison(visit: AuditVisit, start: string, end: string) {
  const { t, format } = visit;
  try {
    const { replayPeriod: period } = await visit.query(periodDocument, { start, end });
    if (!period) return t('audit.replay.nothingYet', { day: format.lastDay(end) });
    return <Comparison period={period} reported={await loadReportTotals(visit, start, end)} />;
  } catch (error) {
    if (isArgumentRefused(error, 'end')) return t('recompute.tooLong');
    throw error;
  }
}

/** Loads the totals that the results report shows. Returns undefined if the period is too long for a report. */
async function loadReportTotals(visit: AuditVisit, start: string, end: string): Promise<ReportTotals | undefined> {
  try {
    const { results } = await visit.query(reportDocument, { start, end });
    return results ? { ...results.total, start, end } : undefined;
  } catch (error) {
    if (isArgumentRefused(error, 'periodEndsAt')) return undefined;
    throw error;
  }
}

interface ComparisonProps {
  readonly period: ReplayedPeriod;
  readonly reported: ReportTotals | undefined;
}

function Comparison({ period, reported }: ComparisonProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  // The three `given…` fields count the things that were taken over from the server, and were not recomputed.
  const { agrees, asOf, givenBalances: balances, givenActions: actions, givenCommitments: commitments } = period;
  return (
    <>
      <Notice tone={agrees ? 'good' : 'bad'} title={t(agrees ? 'recompute.allAgree' : 'recompute.someDiffer')}>
        {t('recompute.counted', { day: format.dayAndYear(asOf) })}{' '}
        {balances + actions + commitments > 0 && t('recompute.given', { balances, actions, commitments })}
      </Notice>
      <RecomputedTables of={period} />
      {reported && <LaterResults period={period} reported={reported} />}
      <Card title={t('recompute.further')}>
        <p>{t('recompute.onServer')}</p>
        <Row>
          <LinkButton href={linkTo('audit', 'export')}>{t('audit.steps.export')}</LinkButton>
          {(['books', 'indicators'] as const).map((subject) => (
            <LinkButton href={linkWith(visit, ['replay'], { of: subject, day: format.field(asOf) })}>
              {t(`recompute.stepThrough.${subject}`)}
            </LinkButton>
          ))}
        </Row>
      </Card>
    </>
  );
}

/** Whether the association's totals for the period are those of the report. A share is `k` out of `n`. */
function agreesWithReport(period: ReplayedPeriod, { saved, participants, kept }: ReportTotals): boolean {
  // A figure without a party is about the whole association.
  const totalAmounts = period.amounts.filter(({ party }) => !party);
  const totalCounts = period.counts.filter(({ party }) => !party);
  const hasCount = (countName: string, count: number) =>
    totalCounts.some(({ name, shown }) => name === countName && shown === count);
  return (
    totalAmounts.some(({ name, shown }) => name === 'SAVED' && shown.amount === saved.amount) &&
    hasCount('PARTICIPANTS', participants.k) &&
    hasCount('MEMBERS', participants.n) &&
    hasCount('KEPT', kept.k) &&
    hasCount('DUE', kept.n)
  );
}

/**
 * Shows the totals of the results report, if they differ from those above. They can differ because the report also
 * counts what was recorded after the period. `kept` is the share of commitments that were kept.
 */
function LaterResults({ period, reported }: { readonly period: ReplayedPeriod; readonly reported: ReportTotals }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (agreesWithReport(period, reported)) return null;
  const { saved, participants, kept } = reported;
  return (
    <Card title={t('recompute.later.title')}>
      <p>{t('recompute.later.why')}</p>
      <Facts
        of={[
          [t('report.saved'), saved],
          [t('totals.takingPart'), describeRatio(visit, participants)],
          [t('results.trust.kept'), <a href={linkToCommitments(visit, reported)}>{describeRatio(visit, kept)}</a>],
        ]}
      />
    </Card>
  );
}

/** Tells an auditor with a limited permit that a replay of the books or indicators begins with the permit's period. */
export function OpeningNotice({ access, of: subject }: { readonly access: Access; readonly of: string | undefined }) {
  const { t, format, linkTo } = useMemberVisit();
  const isBooksOrIndicators = subject === 'books' || subject === 'indicators' || subject?.startsWith('enterprise_');
  if (access.isFull || !isBooksOrIndicators) return null;
  return (
    <Notice>
      {access.start && t('recompute.fromOpening', { day: format.dayAndYear(access.start) })}{' '}
      <a href={linkTo('audit', 'recompute')}>{t('recompute.compare')}</a>
    </Notice>
  );
}
