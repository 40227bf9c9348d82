import { Card, Meter } from '../../components';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import type { Cluster, Target } from './query';

interface TargetsProps {
  readonly targets: readonly Target[];
  /** In the same order; null for viewers who are no members and may not see totals. */
  readonly results: Cluster['targets'];
  /** Members get savings and obligations kept rounded down. */
  readonly isRounded: boolean;
}

const amounts: readonly Target['indicator'][] = ['SAVED', 'SALES', 'EXPORTS'];

export const getTargetName = ({ t }: MemberVisit, { indicator, name }: Pick<Target, 'indicator' | 'name'>): string =>
  indicator ? t(`programme.indicators.${indicator}`) : name;

/** The unit of a computed figure, to be written after it. */
export const getUnit = ({ who }: MemberVisit, indicator: Target['indicator']): string =>
  amounts.includes(indicator) ? ` ${who.association?.currency}` : indicator === 'KEPT' ? ' %' : '';

/** A target's figure with its unit. */
export const formatFigure = (visit: MemberVisit, { indicator }: Pick<Target, 'indicator'>, value: string): string =>
  `${visit.format.number(value, { maximumFractionDigits: amounts.includes(indicator) ? 0 : 6 })}${getUnit(visit, indicator)}`;

/** On how many firms a total of their reports rests: "from 3 of 49 firms". */
export const describeBasis = ({ t }: Visit, { firms, members }: { firms?: number | null; members?: number | null }) =>
  firms ? t('programme.firms.basis', { firms, members: members! }) : undefined;

/** The levels of a plan, the highest first. */
export const levels = ['IMPACT', 'OUTCOME', 'OUTPUT', 'ACTIVITY', 'INPUT'] as const;

/** The share of the way from the first figure to the target, which can be below it. A target that was met is full. */
export function computeProgress(
  first: string | null | undefined,
  reached: string,
  target: string,
  indicator?: Target['indicator'],
): number {
  const from = Number(first ?? 0);
  const now = Number(reached);
  const to = Number(target);
  // More is better for every computed figure, also if it began above its target.
  if (indicator && from >= to && to > 0) return now / to;
  return from === to ? Number(now >= to) : (now - from) / (to - from);
}

/** Each target with its figure when the plan started, the one now, and the one to reach. */
export function Targets({ targets, results, isRounded }: TargetsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const figure = (target: Target, value: string) => formatFigure(visit, target, value);
  const rows = targets.map((target, index) => ({ ...target, ...results?.[index] }));
  return levels.map((level) => {
    const levelRows = rows.filter((row) => row.level === level);
    if (levelRows.length === 0) return null;
    return (
      <Card title={t(`programme.levels.${level}`)}>
        {levelRows.map(({ first, reached, ...target }) => (
          <div>
            <p class="row ends">
              {getTargetName(visit, target)}{' '}
              <span>
                {/* KEPT is the percentage of obligations that were met. "90 % of 95 %" would be misleading. */}
                {reached && <b>{figure(target, reached)}</b>}{' '}
                {t(reached && target.indicator !== 'KEPT' ? 'common.ofTotal' : 'programme.target', {
                  figure: figure(target, target.value),
                })}
              </span>
            </p>
            {reached && (
              <Meter
                value={computeProgress(first, reached, target.value, target.indicator)}
                of={1}
                tone={target.indicator === 'SAVED' ? 'gold' : undefined}
                isThick
              />
            )}
            {(target.forWhom ?? target.reporter ?? target.every) && (
              <small>
                {joinWithDots(
                  target.forWhom,
                  target.reporter?.name && `${t('programme.plan.reporter')} ${target.reporter.name}`,
                  target.every && t(`programme.intervals.${target.every}`),
                )}
              </small>
            )}{' '}
            <small>
              {joinWithDots(
                first && t('programme.startValue', { figure: figure(target, first) }),
                describeBasis(visit, target),
                isRounded &&
                  ['SAVED', 'KEPT'].includes(target.indicator!) &&
                  t(reached ? 'programme.roundedDown' : 'programme.fromThree'),
              )}
            </small>
          </div>
        ))}
      </Card>
    );
  });
}
