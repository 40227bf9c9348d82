// The three figures at the top of the officers' home page and of the results: savings, participation and trust.
// A ratio is `k` out of `n`: the members who took part out of all members, or the kept commitments out of those due.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { BarChart, Facts, LineChart, Stat, Stats } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { isZero } from '../money/amounts';
import { chooseLeadingSaving, describeSaving, Estimate, isOnlyEstimated } from './estimate';
import { listAssociationLines } from './associations-part';

export const figureFields = graphql(`
  fragment ThreeFigures on ResultRow {
    saved {
      amount
      currency
    }
    softSaved {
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
`);

export const headlineFields = graphql(
  `
    fragment HeadlineFields on PeriodResults {
      total {
        ...ThreeFigures
        membersSaved {
          amount
          currency
        }
        borneByAssociation {
          amount
          currency
        }
        uncounted {
          amount
          currency
        }
      }
      runningCosts {
        amount
        currency
      }
      byMonth {
        endsAt
        ...ThreeFigures
      }
    }
  `,
  [figureFields],
);

interface Props {
  readonly of: ResultOf<typeof headlineFields>;
  readonly savedLabel: string;
  /** The text that adds the period to the saving's label, on a page that does not name it. */
  readonly periodText?: 'home.inTwelveMonths' | 'home.soFar';
  /** The figures of the period before. */
  readonly before?: ResultOf<typeof figureFields> | undefined;
  /** The last month is not over. */
  readonly isUnfinished: boolean;
  /** The page to which the figures lead. */
  readonly href?: string;
}

export const Headline = (props: Props) => (
  <Stats isLarge>
    <SavingsStat {...props} />
    <ParticipationStat {...props} />
    <KeptCommitmentsStat {...props} />
  </Stats>
);

const listMonths = ({ byMonth }: Props['of']) => byMonth.flatMap(({ endsAt }) => (endsAt ? { endsAt } : []));

function SavingsStat({ of: results, savedLabel, periodText, before, isUnfinished, href }: Props) {
  const visit = useVisit();
  const { t, format } = visit;
  const { total, runningCosts } = results;
  const { label: what, value } = chooseLeadingSaving(visit, total, savedLabel);
  const isEstimate = isOnlyEstimated(total);
  const label = `${t(isEstimate ? 'results.estimated' : 'results.saving')} (${value.currency})`;
  const values = results.byMonth.map((month) => Number((isEstimate ? month.softSaved : month.saved).amount));
  const note = before && t('results.before', { figure: describeSaving(visit, before) });
  return (
    <Stat label={periodText ? t(periodText, { what }) : what} href={href} value={value} isSaved>
      {!isEstimate && <Estimate of={total} />}
      {note && <p class="trend">{note}</p>}
      {values.length > 1 && <BarChart {...{ label, values, isUnfinished }} months={listMonths(results)} isSmall />}
      {isEstimate ? <Estimate of={total} /> : <ProvenParts of={results} />}
      {runningCosts && !isZero(runningCosts) && (
        <small>{t('results.runningCostsBeside', { amount: format.money(runningCosts) })}</small>
      )}
    </Stat>
  );
}

function ProvenParts({ of: { total } }: Pick<Props, 'of'>) {
  const { t, format } = useVisit();
  const associationLines = listAssociationLines(t, total);
  if (associationLines.length === 0) return <small>{t('results.nothingBorne')}</small>;
  const lines = [[t('saving.membersSaved'), total.membersSaved] as const, ...associationLines];
  return <Facts of={lines.map(([name, amount]) => [name, format.exact(amount)] as const)} />;
}

export const describeRatio = ({ t }: Visit, ratio: Props['of']['total']['kept'] | null): string =>
  ratio?.n ? t('results.share', ratio) : '–';

function ParticipationStat({ of: results, before, href }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const { k, n } = results.total.participants;
  const values = results.byMonth.map(({ participants }) => participants.k);
  const note = before && t('results.before', { figure: describeRatio(visit, before.participants) });
  return (
    <Stat
      label={t('home.participation')}
      href={href}
      value={n ? k : '–'}
      unit={n > 0 && t('home.tookPart', { all: n })}
      note={note}
    >
      {values.length > 1 && (
        <LineChart label={t('results.takenPart')} values={values} months={listMonths(results)} isSmall />
      )}
      <small>{t('results.tookPartHelp')}</small>
    </Stat>
  );
}

function KeptCommitmentsStat({ of: results, before, href }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const { k, n } = results.total.kept;
  if (n === 0 && !before?.kept.n) return null;
  const label = t('results.trust.kept');
  const values = results.byMonth.map(({ kept }) => (kept.n ? kept.k / kept.n : null));
  const texts = results.byMonth.map(({ kept }) => describeRatio(visit, kept));
  const note = before && t('results.before', { figure: describeRatio(visit, before.kept) });
  return (
    <Stat
      label={label}
      href={href}
      value={n ? k : '–'}
      unit={n > 0 && t('home.commitmentsKept', { all: n })}
      note={note}
    >
      {n > 0 && values.length > 1 && (
        <LineChart {...{ label, values, texts }} months={listMonths(results)} isShare isSmall />
      )}
      <small>{t('results.trust.help')}</small>
    </Stat>
  );
}
