// Shows whether a cluster is learning to act on its own. Each measure is a ratio: `k` out of `n` joint actions.
import { groupBy, sumBy } from 'es-toolkit';
import { LineChart, nameQuarter, Stat } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import type { Progress } from './query';
import { describeRatio } from '../../../parts/results/headline';

type Quarters = Progress['independence'];
type Measure = 'withoutAgent' | 'startedByMembers';

/** A longer time is shown by year. */
const mostQuarters = 12;

function addUpYears({ format }: Visit, quarters: Quarters, measure: Measure) {
  const byYear = groupBy(quarters, ({ endsAt }) => format.year(lastMomentBefore(endsAt)));
  return Object.entries(byYear).map(([name, ofYear]) => {
    const addUp = (part: 'k' | 'n') => sumBy(ofYear, (quarter) => quarter[measure][part]);
    return { name, endsAt: `${name}-07-01T00:00:00Z`, k: addUp('k'), n: addUp('n') };
  });
}

const nameQuarters = (visit: Visit, quarters: Quarters, measure: Measure) =>
  quarters.map(({ endsAt, [measure]: share }) => ({
    name: nameQuarter(visit, lastMomentBefore(endsAt)),
    endsAt,
    ...share,
  }));

/** Charts the share of joint actions that ran without the development agent, or that members started. */
export function Independence({
  quarters,
  measure = 'withoutAgent',
  isSmall = false,
}: {
  readonly quarters: Quarters;
  readonly measure?: Measure;
  readonly isSmall?: boolean;
}) {
  const visit = useVisit();
  const { t } = visit;
  const label = t(`programme.cycle.${measure}`);
  const by = quarters.length > mostQuarters ? 'year' : 'quarter';
  const periods = by === 'year' ? addUpYears(visit, quarters, measure) : nameQuarters(visit, quarters, measure);
  const latest = periods.findLast(({ n }) => n > 0);
  if (!latest) return <Stat label={label} value="–" note={t('programme.cycle.noActions')} />;
  return (
    <Stat label={label} value={t('results.share', latest)} note={latest.name}>
      <LineChart
        isShare
        isSmall={isSmall}
        by={by}
        label={label}
        months={periods}
        values={periods.map(({ k, n }) => (n > 0 ? k / n : null))}
        texts={periods.map((period) => describeRatio(visit, period))}
      />
      <small>{t(`programme.cycle.${measure}Rule`)}</small>
    </Stat>
  );
}
