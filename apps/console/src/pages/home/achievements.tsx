// What members saved in the last twelve months, how many took part, and whether they kept their commitments.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Stat, Stats } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { KeptChart, TookPartChart, SavingsChart } from '../../parts/results/charts';
import { lastTwelveMonths } from '../../parts/results/months';
import { SavingsByBasis, splitSavings } from '../../parts/money/gain';
import { plus } from '../../parts/money/amounts';

const document = graphql(`
  query Achievements($start: DateTime!, $end: DateTime!) {
    results(start: $start, end: $end) {
      months {
        endsAt
        tookPart
        kept {
          k
          n
        }
      }
      savings {
        basis
        class
        saving {
          amount
          currency
        }
        byMonth {
          amount
        }
      }
      tookPart {
        k
        n
      }
      kept {
        k
        n
      }
    }
  }
`);

/** Undefined if the viewer may not see the totals, or there is no result yet. */
export async function loadAchievements(visit: MemberVisit) {
  const data = await visit.query(document, lastTwelveMonths(visit));
  const results = unlessWithheld(() => data.results);
  return results && (splitSavings(visit, results.savings).total || results.kept.n > 0) ? results : undefined;
}

interface Props {
  readonly of: NonNullable<Awaited<ReturnType<typeof loadAchievements>>>;
}

export function Achievements({ of }: Props) {
  const { t, linkTo } = useMemberVisit();
  const { months, tookPart, kept } = of;
  return (
    <Stats isLarge>
      <Saved of={of} />
      <Stat
        label={t('home.participation')}
        href={`${linkTo('results')}#participation`}
        value={tookPart.k}
        unit={t('home.tookPart', { all: tookPart.n })}
        note={t('home.runningTotal')}
      >
        <TookPartChart months={months} isSmall />
      </Stat>
      {kept.n > 0 && (
        <Stat
          label={t('results.trust.kept')}
          href={`${linkTo('results')}#trust`}
          value={kept.k}
          unit={t('home.commitmentsKept', { all: kept.n })}
          note={t('results.trust.help')}
        >
          <KeptChart months={months} isSmall />
        </Stat>
      )}
    </Stats>
  );
}

function Saved({ of: { savings, months } }: Props) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { added, total } = splitSavings(visit, savings);
  if (!total) return null;
  const byMonth = months.map((_, month) => ({ amount: added.map((one) => one.byMonth[month]!.amount).reduce(plus) }));
  return (
    <Stat
      label={t('home.inTwelveMonths', { what: t('results.saving') })}
      href={linkTo('results')}
      value={total}
      isSaved
    >
      <SavingsChart of={{ basis: '', saving: total, byMonth }} months={months} isUnfinished isSmall />
      <SavingsByBasis all={savings} />
    </Stat>
  );
}
