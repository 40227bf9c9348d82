// Shows how far a cluster has come towards the targets of its plan. A target with an `indicator` is computed by
// Jointly, and people report the others. `first` is a target's figure when the plan started, `reached` is its latest
// figure, and `value` is the figure to reach.
import { Card, Meter } from '../../components';
import { useMemberVisit } from '../../visit';
import { joinWithCommas, joinWithDots } from '../../texts/join';
import { describeBasis, formatFigure, getTargetName } from '../../parts/programme/target-texts';
import type { Cluster, Target } from './query';

interface TargetsProps {
  readonly targets: readonly Target[];
  /** The figures of the targets, in the same order. They are null for non-members who may not see totals. */
  readonly results: Cluster['targets'];
  /** Whether the savings and the share of obligations kept are rounded down, as they are for ordinary members. */
  readonly isRounded: boolean;
}

/** The levels of a plan, the highest first. */
export const levels = ['IMPACT', 'OUTCOME', 'OUTPUT', 'ACTIVITY', 'INPUT'] as const;

/**
 * Computes which share of the way from the first figure to the target is done. From 10 to a target of 30, a figure of
 * 15 gives 0.25. A target can also lie below the first figure: from 30 to 10, a figure of 15 gives 0.75.
 */
export function computeProgress(
  first: string | null | undefined,
  reached: string,
  target: string,
  indicator?: Target['indicator'],
): number {
  const from = Number(first ?? 0);
  const current = Number(reached);
  const to = Number(target);
  // For a computed figure, more is always better. If such a figure began at or above its target, the progress is
  // measured from zero.
  const isComputed = Boolean(indicator);
  const beganAtOrAboveTarget = from >= to;
  if (isComputed && beganAtOrAboveTarget && to > 0) return current / to;
  if (from === to) return current >= to ? 1 : 0;
  return (current - from) / (to - from);
}

/** Shows the progress of each target, in a card for each level of the plan. */
export function Targets({ targets, results, isRounded }: TargetsProps) {
  const { t } = useMemberVisit();
  const rows = targets.map((target, index) => ({ ...target, ...results?.[index] }));
  return levels.map((level) => {
    const levelRows = rows.filter((row) => row.level === level);
    if (levelRows.length === 0) return null;
    return (
      <Card title={t(`programme.levels.${level}`)}>
        {levelRows.map((target) => (
          <TargetProgress target={target} isRounded={isRounded} />
        ))}
      </Card>
    );
  });
}

interface TargetProgressProps {
  readonly target: Target & Partial<NonNullable<Cluster['targets']>[number]>;
  readonly isRounded: boolean;
}

function TargetProgress({ target, isRounded }: TargetProgressProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { indicator, first, reached, forWhom, reporter, every } = target;
  const withUnit = (value: string) => formatFigure(visit, target, value);
  const basisAtStart = describeBasis(visit, {
    firms: target.firmsAtStart ?? null,
    members: target.membersAtStart ?? null,
  });
  const hasMeasuringDetails = Boolean(forWhom ?? reporter ?? every);
  return (
    <div>
      <p class="row ends">
        {getTargetName(visit, target)}{' '}
        <span>
          {reached && <b>{withUnit(reached)}</b>} {reached && '· '}
          {t('programme.target', { figure: withUnit(target.value) })}
        </span>
      </p>
      {reached && (
        <Meter
          value={computeProgress(first, reached, target.value, indicator)}
          of={1}
          tone={indicator === 'SAVED' ? 'gold' : undefined}
          isThick
        />
      )}
      {hasMeasuringDetails && (
        <small>
          {joinWithDots(
            forWhom,
            reporter?.name && `${t('programme.plan.reporter')} ${reporter.name}`,
            every && t(`programme.intervals.${every}`),
          )}
        </small>
      )}{' '}
      <small>
        {joinWithDots(
          describeBasis(visit, target),
          first && joinWithCommas(t('programme.startValue', { figure: withUnit(first) }), basisAtStart),
          isRounded && indicator === 'KEPT' && t(reached ? 'programme.roundedDown' : 'programme.fromThree'),
          isRounded && indicator === 'SAVED' && t('programme.savingForMembers'),
        )}
      </small>
    </div>
  );
}
