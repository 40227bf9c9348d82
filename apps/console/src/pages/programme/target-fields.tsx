// The fields of a plan's targets.
import { mapKeys } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { FieldGroup, Hidden, Input, showsNextRow } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';
import { practices } from './firms';
import type { Plan, Target } from './query';
import { levels, getUnit } from './targets';
import { withEmptyRows } from './text-rows';

/** Figures that are computed from the log or from the reports of firms, with their level in the result chain. `ClusterIndicator` explains them. */
const computed = {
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

/** What a target can be computed from. A practice counts the firms that report it, and is an outcome. */
export const indicators = [...(Object.keys(computed) as (keyof typeof computed)[]), ...practices];

interface MeasuringProps {
  readonly row: number;
  readonly target: Target | undefined;
  readonly people: readonly Named[];
}

/** Whom a target is for, who reports it, and how often. */
function Measuring({ row, target, people }: MeasuringProps) {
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

/** A target for each figure that the log knows, and rows for figures that people count themselves. */
export function TargetFields({ present, people }: TargetFieldsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  // A second target for a computed figure has a row like those that people count themselves.
  const hasField = (target: Target): boolean =>
    indicators.some((indicator) => indicator === target.indicator) &&
    target === present.find(({ indicator }) => indicator === target.indicator);
  const ownTargets = withEmptyRows(
    present.filter((target) => !hasField(target)),
    5,
  );
  return (
    <>
      <FieldGroup label={t('programme.plan.automaticTargets')}>
        {indicators.map((indicator, row) => {
          const target = present.find((one) => one.indicator === indicator);
          const label = t(`programme.indicators.${indicator}`);
          const {
            level = computed[indicator as keyof typeof computed] ?? 'OUTCOME',
            name = label,
            forWhom,
            every,
          } = target ?? {};
          const presets = ifSet({ indicator, level, name, forWhom, every, reporterId: target?.reporter?.id });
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
        })}
      </FieldGroup>
      {ownTargets.map((target, place) => {
        const row = indicators.length + place;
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
            <Input
              name={`targets.${row}.value`}
              label={t('programme.figures.value')}
              value={target?.value}
              expected={null}
            />
            <Measuring row={row} target={target} people={people} />
          </FieldGroup>
        );
      })}
    </>
  );
}
