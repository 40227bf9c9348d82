import { Badge, ChartGrid, GoalChart, Stat } from '../../../components';
import { describeBases, describeBasis, formatFigure, getTargetName } from '../../../parts/programme/target-texts';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, useVisit } from '../../../visit';
import type { ChartedTarget, Progress } from './query';

const tones = { REACHED: 'good', ON_TRACK: 'good', BEHIND: 'bad', INCOMPLETE: undefined, UNKNOWN: undefined } as const;

export const Standing = ({ of: { standing } }: { readonly of: ChartedTarget }) => (
  <Badge tone={tones[standing]}>{useVisit().t(`programme.standings.${standing}`)}</Badge>
);

function TargetChart({
  target,
  plan,
}: {
  readonly target: ChartedTarget;
  readonly plan: NonNullable<Progress['plan']>;
}) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { achieved, points, standing } = target;
  const label = getTargetName(visit, target);
  const write = (value: string | null) => (value === null ? '–' : formatFigure(visit, target, value));
  const details = joinWithDots(
    t('programme.target', { figure: write(target.value) }),
    standing === 'BEHIND' && t('programme.cycle.expected.soFar', { figure: write(target.expected) }),
    // The chart begins with the plan, also in a report on a later period.
    describeBases(visit, {
      ...target,
      firmsAtStart: points[0]?.firms ?? null,
      membersAtStart: points[0]?.members ?? null,
    }),
  );
  return (
    <Stat label={label} value={write(achieved)} unit={<Standing of={target} />} note={details}>
      <GoalChart
        isSmall
        label={label}
        months={points}
        values={points.map((point) => (point.achieved === null ? null : Number(point.achieved)))}
        texts={points.map((point) => joinWithDots(write(point.achieved), describeBasis(visit, point)))}
        start={{ at: plan.startsAt, value: Number(target.expectedAtStart) }}
        goal={{ at: plan.endsAt, value: Number(target.value) }}
      />
    </Stat>
  );
}

/** Charts each target from the plan's start to its goal. */
export function TargetCharts({ plan, targets }: Pick<Progress, 'plan' | 'targets'>) {
  const { t } = useVisit();
  if (!plan || targets.length === 0) return <p>{t('programme.cycle.noTargets')}</p>;
  return (
    <>
      <ChartGrid>
        {targets.map((target) => (
          <TargetChart target={target} plan={plan} />
        ))}
      </ChartGrid>
      <small>{t('programme.cycle.legend')}</small>
    </>
  );
}
