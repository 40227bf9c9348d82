// The books and results of a period, recomputed from the log, beside the figures of the server.
import { graphql, type ResultField } from '../../api/graphql';
import { Facts, Card, LinkButton, Notice, Row } from '../../components';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { QueryFailed, useMemberVisit } from '../../visit';
import { inAuditFrame, isOpenTo, linkWith, type Access, type AuditPage, type AuditVisit } from './frame';
import { periodDocument, RecomputedTables, type ReplayedPeriod } from './recomputed-tables';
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

type Reported = ResultField<typeof reportDocument, 'results'>['total'];

export const recompute: AuditPage = async (visit) => {
  if (!isOpenTo(visit.access, 'recompute')) return undefined;
  const usual = getUsualDays(visit);
  const { start, end } = readPeriod(visit, usual);
  const content = start && end && start < end ? await loadContent(visit, start, end) : visit.t('report.choosePeriod');
  return inAuditFrame(visit, { tab: 'recompute' }, [
    <PeriodForm usual={usual} />,
    typeof content === 'string' ? <Notice tone="wait">{content}</Notice> : content,
  ]);
};

/** The comparison, or a sentence that says why there is none. */
async function loadContent(visit: AuditVisit, start: string, end: string) {
  const { t, format } = visit;
  try {
    const { replayPeriod: period } = await visit.query(periodDocument, { start, end });
    if (!period) return t('audit.replay.nothingYet', { day: format.lastDay(end) });
    return <Comparison period={period} reported={await loadReported(visit, start, end)} />;
  } catch (error) {
    if (error instanceof QueryFailed && error.errors[0]?.extensions?.['field'] === 'end') return t('recompute.tooLong');
    throw error;
  }
}

/** Undefined for a period that is longer than a report can be. */
async function loadReported(visit: AuditVisit, start: string, end: string): Promise<Reported | undefined> {
  try {
    return (await visit.query(reportDocument, { start, end })).results?.total;
  } catch (error) {
    if (error instanceof QueryFailed && error.errors[0]?.extensions?.['field'] === 'periodEndsAt') return undefined;
    throw error;
  }
}

function Comparison({
  period,
  reported,
}: {
  readonly period: ReplayedPeriod;
  readonly reported: Reported | undefined;
}) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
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
          {(['books', 'indicators'] as const).map((of) => (
            <LinkButton href={linkWith(visit, ['replay'], { of, day: format.field(asOf) })}>
              {t(`recompute.stepThrough.${of}`)}
            </LinkButton>
          ))}
        </Row>
      </Card>
    </>
  );
}

/** The report also counts what was recorded after the period. Nothing is shown if that changes no figure. */
function LaterResults({ period, reported }: { readonly period: ReplayedPeriod; readonly reported: Reported }) {
  const { t } = useMemberVisit();
  const { saved, participants, kept } = reported;
  const counts = { PARTICIPANTS: participants.k, MEMBERS: participants.n, KEPT: kept.k, DUE: kept.n };
  const isSame =
    period.amounts.some(({ name, party, shown }) => name === 'SAVED' && !party && shown.amount === saved.amount) &&
    Object.entries(counts).every(([wanted, count]) =>
      period.counts.some(({ name, party, shown }) => name === wanted && !party && shown === count),
    );
  return isSame ? null : (
    <Card title={t('recompute.later.title')}>
      <p>{t('recompute.later.why')}</p>
      <Facts
        of={[
          [t('recompute.figure.saved'), saved],
          [t('recompute.figure.participants'), t('results.share', participants)],
          [t('results.trust.kept'), t('results.share', kept)],
        ]}
      />
    </Card>
  );
}

/** Says on a replay of the books or the indicators that it begins with the period of the permit. */
export function OpeningNotice({ access, of }: { readonly access: Access; readonly of: string | undefined }) {
  const { t, format, linkTo } = useMemberVisit();
  if (access.isFull || !/^(books$|indicators$|enterprise_)/.test(of ?? '')) return null;
  return (
    <Notice>
      {access.start && t('recompute.fromOpening', { day: format.dayAndYear(access.start) })}{' '}
      <a href={linkTo('audit', 'recompute')}>{t('recompute.compare')}</a>
    </Notice>
  );
}
