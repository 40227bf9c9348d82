// Charts the savings of each month. `saved` is the proven saving, and `softSaved` the estimated one.
import { Decimal } from 'decimal.js';
import { groupBy } from '@jointly/kernel';
import { BarChart, nameQuarter } from '../../components';
import type { Money } from '../../texts/formatter';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit } from '../../visit';

interface Props {
  readonly months: readonly { readonly endsAt: string; readonly saved: Money; readonly softSaved: Money }[];
  readonly currency: string;
  readonly isUnfinished: boolean;
}

/** More bars would be too thin to show their hatching, so a longer time is drawn by quarter. */
const mostMonths = 18;

export function SavingsChart({ months, currency, isUnfinished }: Props) {
  const visit = useVisit();
  if (months.length < 2) return null;
  const isByQuarter = months.length > mostMonths;
  const nameBar = (endsAt: string) => (isByQuarter ? nameQuarter(visit, lastMomentBefore(endsAt)) : endsAt);
  const bars = [...groupBy(months, ({ endsAt }) => nameBar(endsAt)).values()];
  const addUp = (name: 'saved' | 'softSaved') =>
    bars.map((bar) => Decimal.sum(...bar.map((month) => month[name].amount)).toNumber());
  return (
    <BarChart
      label={`${visit.t('results.saving')} (${currency})`}
      months={bars.flatMap((bar) => bar.slice(-1))}
      {...(isByQuarter && { by: 'quarter' })}
      values={addUp('saved')}
      estimates={addUp('softSaved')}
      isUnfinished={isUnfinished}
      isSmall
    />
  );
}
