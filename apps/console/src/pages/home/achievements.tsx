// What members saved in the last twelve months, how many took part, and whether they kept their commitments.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Stat, Stats } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { KeptChart, TookPartChart, basisText, SavingsChart, wordsFor } from '../../parts/results/charts';
import { lastTwelveMonths, monthNames } from '../../parts/results/months';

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
  return results && (results.savings.length > 0 || results.kept.n > 0) ? results : undefined;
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
          label={t('home.reliability')}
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

/** The largest hard saving has the chart. Those on other bases have a line each, and are never added to it. */
function Saved({ of: { savings, months } }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const [largest, ...others] = savings.filter((one) => one.class === 'HARD');
  if (!largest) return null;
  return (
    <Stat
      label={t('home.inTwelveMonths', { what: wordsFor(visit, largest).saving })}
      href={linkTo('results')}
      value={largest.saving}
      note={basisText(visit, largest.basis)}
      isSaved
    >
      <SavingsChart of={largest} months={monthNames(visit, months)} isUnfinished isSmall />
      {others.map(({ basis, saving }) => (
        <small>
          <b>{format.money(saving)}</b> · {basisText(visit, basis)}
        </small>
      ))}
    </Stat>
  );
}
