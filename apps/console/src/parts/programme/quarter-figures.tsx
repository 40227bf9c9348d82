// A cluster's savings, participation and kept commitments over some quarters. A null figure is withheld.
// `saved` is the proven saving, and `softSaved` the estimated one. A ratio is `k` out of `n`. `participantsSoFar`
// counts the members that took part since the first of these quarters.
import { sumBy } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { BarChart, Card, EmptyState, LineChart, nameQuarter, Stat, Stats } from '../../components';
import { useVisit } from '../../visit';
import { isZero, sum } from '../money/amounts';
import { chooseLeadingSaving, Estimate } from '../results/estimate';
import { describeRatio } from '../results/headline';
import { MissingQuarters } from './missing-quarters';

export const quarterFields = graphql(`
  fragment QuarterFigures on ClusterQuarter {
    start
    end
    isOver
    actions
    saved {
      amount
      currency
    }
    savedSoFar {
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
    participantsSoFar {
      k
      n
    }
    kept {
      k
      n
    }
  }
`);

export type Quarter = ResultOf<typeof quarterFields>;

interface Props {
  readonly quarters: readonly Quarter[];
  /** The page to which the figures lead. */
  readonly href?: string;
}

/** Whether anything happened. A withheld saving counts, since there is something to withhold. */
export const hasFigures = (quarters: readonly Quarter[]): boolean =>
  quarters.some(({ actions, saved, kept }) => actions > 0 || !saved || !isZero(saved) || kept?.n);

export function QuarterFigures(props: Props) {
  const visit = useVisit();
  const { t } = visit;
  const [first] = props.quarters;
  if (!first || !hasFigures(props.quarters))
    return (
      <Card>
        <EmptyState icon="chart" title={t('quarters.empty')}>
          {t(props.quarters.some(({ isOver }) => !isOver) ? 'quarters.emptyHelp' : 'quarters.notOverHelp')}
        </EmptyState>
      </Card>
    );
  const note = t('quarters.since', { quarter: nameQuarter(visit, first.start) });
  return (
    <Stats isLarge>
      <Saved {...props} note={note} />
      <Participation {...props} note={note} />
      <Kept {...props} note={note} />
    </Stats>
  );
}

type StatProps = Props & { readonly note: string };

const buildAxis = (quarters: readonly Quarter[]) =>
  ({ months: quarters.map(({ end }) => ({ endsAt: end })), by: 'quarter', isSmall: true }) as const;

function Saved({ quarters, ...stat }: StatProps) {
  const visit = useVisit();
  const { t } = visit;
  const total = quarters.at(-1)?.savedSoFar;
  const currency = quarters.find(({ saved }) => saved)?.saved?.currency;
  const softSaved = sum(quarters.flatMap((quarter) => quarter.softSaved ?? []));
  // The role PROGRAMME gets no estimates, and so has only the `total`.
  const savings = total && softSaved && { saved: total, softSaved };
  const values = quarters.map(({ saved }) => saved && Number(saved.amount));
  const estimates = quarters.map((quarter) => Number(quarter.softSaved?.amount ?? 0));
  const hasBars = [...values, ...estimates].some(Boolean);
  const label = t('results.saved');
  const figure = savings ? chooseLeadingSaving(visit, savings, label) : { label, value: total ?? '–' };
  return (
    <Stat {...stat} {...figure} isSaved>
      <MissingQuarters of={quarters} />
      {savings && <Estimate of={savings} />}
      {hasBars && values.length > 1 && (
        <BarChart
          label={`${t('results.saving')} (${currency})`}
          values={values}
          estimates={estimates}
          isUnfinished={quarters.some(({ isOver }) => !isOver)}
          {...buildAxis(quarters)}
        />
      )}
      <small>{t('quarters.savedHelp')}</small>
    </Stat>
  );
}

function Participation({ quarters, ...stat }: StatProps) {
  const { t } = useVisit();
  const total = quarters.at(-1)?.participantsSoFar;
  // The running quarter's count is still growing, and would look like a fall.
  const finished = quarters.filter(({ isOver }) => isOver);
  const values = finished.map(({ participants }) => participants?.k ?? null);
  const figure = total?.n ? { value: total.k, unit: t('home.tookPart', total) } : { value: '–' };
  return (
    <Stat {...stat} label={t('home.participation')} {...figure}>
      {values.length > 1 && <LineChart label={t('results.takenPart')} values={values} {...buildAxis(finished)} />}
      <small>{t('results.tookPartHelp')}</small>
    </Stat>
  );
}

function Kept({ quarters, ...stat }: StatProps) {
  const visit = useVisit();
  const { t } = visit;
  const label = t('results.trust.kept');
  const due = sumBy(quarters, ({ kept }) => kept?.n ?? 0);
  const met = sumBy(quarters, ({ kept }) => kept?.k ?? 0);
  const values = quarters.map(({ kept }) => (kept?.n ? kept.k / kept.n : null));
  const texts = quarters.map(({ kept }) => describeRatio(visit, kept));
  return (
    <Stat {...stat} label={label} value={due ? met : '–'} unit={due > 0 && t('home.commitmentsKept', { all: due })}>
      {due > 0 && values.length > 1 && <LineChart {...{ label, values, texts }} {...buildAxis(quarters)} isShare />}
      <small>{t('commitments.inBrief')}</small>
    </Stat>
  );
}
