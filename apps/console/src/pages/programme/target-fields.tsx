// The form fields for the targets of a cluster's plan. A target is a figure to reach, such as 200 jobs. Jointly
// computes the figure of a target that has an `indicator`. People count and report the figures of other targets.
import { mapKeys } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { Checkbox, FieldGroup, Hidden, Input, showsNextRow } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';
import { practices } from './firms';
import type { Plan, Target } from './query';
import { getUnit } from '../../parts/programme/target-texts';
import { levels } from './targets';
import { withEmptyRows } from './text-rows';

/**
 * The figures that are computed from the event log or from the reports of firms. Each has its level in the result
 * chain, which leads from outputs to outcomes and on to impact. `ClusterIndicator` in the API's schema explains the
 * figures.
 */
const computedFigures = {
  JOINT_ACTIONS: 'OUTPUT',
  TAKING_PART: 'OUTPUT',
  TRAINED: 'OUTPUT',
  SAVED: 'OUTCOME',
  TRADED: 'OUTCOME',
  KEPT: 'OUTCOME',
  PEOPLE_TRAINED: 'OUTPUT',
  JOINT_VENTURES: 'OUTCOME',
  JOBS: 'IMPACT',
  JOBS_OF_WOMEN: 'IMPACT',
  JOBS_OF_YOUNG: 'IMPACT',
  SALES: 'IMPACT',
  EXPORTS: 'IMPACT',
} as const;

/**
 * The indicators from which a target can be computed. The indicator of a good practice counts the firms that report the
 * practice, and its level is "outcome".
 */
export const indicators = [...(Object.keys(computedFigures) as (keyof typeof computedFigures)[]), ...practices];

type Indicator = (typeof indicators)[number];

const usualLevels: Partial<Record<Indicator, Target['level']>> = computedFigures;

interface TargetRowProps {
  readonly row: number;
  readonly target: Target | undefined;
  readonly people: readonly Named[];
}

/** Asks whom a target is for, who reports its figure, and how often. */
function MeasuringFields({ row, target, people }: TargetRowProps) {
  const { t, format } = useVisit();
  const reporters = format.namesById(people.concat(target?.reporter ?? []));
  const intervals = t.labels('programme.intervals', ['MONTH', 'QUARTER', 'HALF_YEAR', 'YEAR']);
  return (
    <>
      <Input name={`targets.${row}.forWhom`} label={t('programme.plan.forWhom')} value={target?.forWhom} />
      <Input
        name={`targets.${row}.reporterId`}
        label={t('programme.plan.reporter')}
        options={reporters}
        blank="–"
        value={target?.reporter?.id ?? ''}
      />
      <Input
        name={`targets.${row}.every`}
        label={t('programme.plan.every')}
        options={intervals}
        blank="–"
        value={target?.every ?? ''}
      />
    </>
  );
}

interface TargetFieldsProps {
  /** The targets of the current plan. */
  readonly present: Plan['targets'];
  readonly people: readonly Named[];
}

const emptyRowCount = 5;

/** Has a field for each computed figure, followed by rows for the figures that people count themselves. */
export function TargetFields({ present: currentTargets, people }: TargetFieldsProps) {
  const { t } = useVisit();
  // Each indicator has one field, which shows the plan's first target with that indicator. Any further target with the
  // same indicator gets a row among the counted targets.
  const computedTargets = indicators.map((indicator) =>
    currentTargets.find((target) => target.indicator === indicator),
  );
  const countedTargets = currentTargets.filter((target) => !computedTargets.includes(target));
  return (
    <>
      <FieldGroup label={t('programme.plan.automaticTargets')}>
        {indicators.map((indicator, row) => (
          <ComputedTargetField row={row} indicator={indicator} target={computedTargets[row]} />
        ))}
      </FieldGroup>
      {withEmptyRows(countedTargets, emptyRowCount).map((target, index) => (
        <CountedTargetFields row={indicators.length + index} target={target} people={people} />
      ))}
    </>
  );
}

interface ComputedTargetProps {
  readonly row: number;
  readonly indicator: Indicator;
  readonly target: Target | undefined;
}

/** Asks only for the value to reach. Hidden fields keep the rest of the target as it is. */
function ComputedTargetField({ row, indicator, target }: ComputedTargetProps) {
  const visit = useMemberVisit();
  const label = visit.t(`programme.indicators.${indicator}`);
  const presets = ifSet({
    indicator,
    level: target?.level ?? usualLevels[indicator] ?? 'OUTCOME',
    name: target?.name ?? label,
    forWhom: target?.forWhom,
    every: target?.every,
    reporterId: target?.reporter?.id,
  });
  return (
    <>
      <Hidden values={mapKeys(presets, (_, field) => `targets.${row}.${field}`)} />
      <Input
        name={`targets.${row}.value`}
        label={label + getUnit(visit, indicator)}
        value={target?.value}
        expected={null}
      />
    </>
  );
}

function CountedTargetFields({ row, target, people }: TargetRowProps) {
  const { t } = useVisit();
  return (
    <FieldGroup label={t('programme.plan.ownFigure')}>
      {target?.indicator && <input type="hidden" name={`targets.${row}.indicator`} value={target.indicator} />}
      <Input
        name={`targets.${row}.name`}
        label={t('programme.figures.name')}
        value={target?.name}
        size={20}
        placeholder={showsNextRow}
      />
      <Input
        name={`targets.${row}.level`}
        label={t('programme.plan.level')}
        options={t.labels('programme.levels', levels)}
        value={target?.level ?? 'IMPACT'}
      />
      <Input name={`targets.${row}.value`} label={t('programme.figures.value')} value={target?.value} expected={null} />
      <Checkbox name={`targets.${row}.isLowerBetter`} checked={Boolean(target?.isLowerBetter)}>
        {t('programme.plan.isLowerBetter')}
      </Checkbox>
      <MeasuringFields row={row} target={target} people={people} />
    </FieldGroup>
  );
}
