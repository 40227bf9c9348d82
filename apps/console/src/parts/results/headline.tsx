// The three figures at the top of the officers' home page and of the results: savings, participation and trust.
// A ratio is `k` out of `n`: the members who took part out of all members, or the kept commitments out of those due.
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { ChartsAreBrief, LineChart, Stat, Stats } from '../../components';
import { useMemberVisit, useVisit, type Visit } from '../../visit';
import { isZero } from '../money/amounts';
import { linkToCommitments, type Counted } from './commitment-links';
import { chooseLeadingSaving, describeSaving, Estimate, hasEstimate } from './estimate';
import { SavingsChart } from './savings-chart';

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
      }
      byMonth {
        endsAt
        ...ThreeFigures
      }
    }
  `,
  [figureFields],
);

export const hasResults = (row: ResultOf<typeof figureFields>): boolean =>
  !isZero(row.saved) || hasEstimate(row) || row.participants.k > 0 || row.kept.n > 0;

interface Props {
  readonly of: ResultOf<typeof headlineFields>;
  readonly counted: Counted;
  /** Such as "Last 12 months". It stands at each figure. */
  readonly periodName: string;
  /** The figures of the period before. */
  readonly before?: ResultOf<typeof figureFields> | undefined;
  /** The last month is not over. */
  readonly isUnfinished: boolean;
  /** The page to which savings and participation lead. It has the explanations and the charts' tables in that case. */
  readonly href?: string;
  /** It stands at the end of the card of savings. */
  readonly aboutSavings?: ComponentChildren;
}

export const Headline = (props: Props) => (
  <ChartsAreBrief.Provider value={props.href !== undefined}>
    <Stats isLarge>
      <SavingsStat {...props} />
      <ParticipationStat {...props} />
      <KeptCommitmentsStat {...props} />
    </Stats>
  </ChartsAreBrief.Provider>
);

const listMonths = ({ byMonth }: Props['of']) =>
  byMonth.flatMap(({ endsAt, ...figures }) => (endsAt ? { endsAt, ...figures } : []));

const Before = ({ figure }: { readonly figure: string }) => (
  <p class="trend">{useVisit().t('results.before', { figure })}</p>
);

function SavingsStat({ of: results, periodName, before, isUnfinished, href, aboutSavings }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const { total } = results;
  return (
    <Stat {...chooseLeadingSaving(visit, total, t('results.saved'))} href={href} note={periodName} isSaved>
      <Estimate of={total} />
      {before && <Before figure={describeSaving(visit, before)} />}
      <SavingsChart months={listMonths(results)} currency={total.saved.currency} isUnfinished={isUnfinished} />
      {aboutSavings}
    </Stat>
  );
}

export const describeRatio = ({ t }: Visit, ratio: Props['of']['total']['kept'] | null): string =>
  ratio?.n ? t('results.share', ratio) : '–';

function ParticipationStat({ of: results, periodName, before, isUnfinished, href }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const { k, n } = results.total.participants;
  // A month that has just begun would look like a fall.
  const months = listMonths(results).slice(0, isUnfinished ? -1 : undefined);
  const values = months.map(({ participants }) => participants.k);
  return (
    <Stat
      label={t('home.participation')}
      href={href}
      value={n ? k : '–'}
      unit={n > 0 && t('home.tookPart', { k, n })}
      note={periodName}
    >
      {before && <Before figure={describeRatio(visit, before.participants)} />}
      {values.length > 1 && values.some(Boolean) && (
        <LineChart label={t('results.takenPart')} values={values} months={months} isSmall isWideOnly />
      )}
      {!href && <small>{t('results.tookPartHelp')}</small>}
    </Stat>
  );
}

function KeptCommitmentsStat({ of: results, counted, periodName, before, href }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { k, n } = results.total.kept;
  if (n === 0 && !before?.kept.n) return null;
  const label = t('results.trust.kept');
  const values = results.byMonth.map(({ kept }) => (kept.n ? kept.k / kept.n : null));
  const texts = results.byMonth.map(({ kept }) => describeRatio(visit, kept));
  return (
    <Stat
      label={label}
      href={linkToCommitments(visit, counted)}
      value={n ? k : '–'}
      unit={n > 0 && t('home.commitmentsKept', { all: n })}
      note={periodName}
    >
      {before && <Before figure={describeRatio(visit, before.kept)} />}
      {n > 0 && values.length > 1 && (
        <LineChart {...{ label, values, texts }} months={listMonths(results)} isShare isSmall isWideOnly />
      )}
      {!href && <small>{t('results.trust.help')}</small>}
    </Stat>
  );
}
