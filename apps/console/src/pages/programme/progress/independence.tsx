import { groupBy, sumBy } from 'es-toolkit';
import { LineChart, nameQuarter, Stat } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import type { Progress } from './query';

type Quarters = Progress['independence'];

/** A longer time is shown by year. */
const mostQuarters = 12;

function addUpYears({ format }: Visit, quarters: Quarters) {
  const byYear = groupBy(quarters, ({ endsAt }) => format.field(lastMomentBefore(endsAt)).slice(0, 'YYYY'.length));
  return Object.entries(byYear).map(([name, ofYear]) => {
    const addUp = (part: 'k' | 'n') => sumBy(ofYear, ({ withoutAgent }) => withoutAgent[part]);
    return { name, endsAt: `${name}-07-01T00:00:00Z`, k: addUp('k'), n: addUp('n') };
  });
}

const nameQuarters = (visit: Visit, quarters: Quarters) =>
  quarters.map(({ endsAt, withoutAgent }) => ({
    name: nameQuarter(visit, lastMomentBefore(endsAt)),
    endsAt,
    ...withoutAgent,
  }));

/** Charts the share of joint actions that ran without the development agent. */
export function Independence({
  quarters,
  isSmall = false,
}: {
  readonly quarters: Quarters;
  readonly isSmall?: boolean;
}) {
  const visit = useVisit();
  const { t } = visit;
  const label = t('programme.cycle.withoutAgent');
  const by = quarters.length > mostQuarters ? 'year' : 'quarter';
  const periods = by === 'year' ? addUpYears(visit, quarters) : nameQuarters(visit, quarters);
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
        texts={periods.map((period) => (period.n > 0 ? t('results.share', period) : '–'))}
      />
      <small>{t('programme.cycle.withoutAgentRule')}</small>
    </Stat>
  );
}
