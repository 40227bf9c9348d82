import {
  DateField,
  Field,
  FieldGroup,
  FoldedForm,
  LongTextField,
  NumberField,
  SelectField,
  showsNextRow,
} from '../../components';
import type { MemberVisit } from '../../visit';
import type { Action, Plan } from './query';
import { levels, unitOf } from './targets';
import { TextRows, withEmptyRows } from './text-rows';

interface ReviseProps {
  readonly visit: MemberVisit;
  readonly title: string;
  readonly clusterId: string;
  readonly plan: Plan | undefined;
  readonly actions: readonly Action[];
}

/** Figures that are computed from the log, with their level in the result chain. `ClusterIndicator` explains them. */
const computed = {
  JOINT_ACTIONS: 'OUTPUT',
  TAKING_PART: 'OUTPUT',
  TRAINED: 'OUTPUT',
  SAVED: 'OUTCOME',
  TRADED: 'OUTCOME',
  KEPT: 'OUTCOME',
} as const;
type Indicator = keyof typeof computed;

/** The last day before the end of a plan or activity, for a date field. The end is the first moment after that day. */
const lastDay = ({ format }: MemberVisit, end: string | null | undefined): string | undefined =>
  end ? format.field(new Date(Date.parse(end) - 1).toISOString()) : undefined;

/** The form for the next version of a plan. It begins with the present one. */
export function Revise({ visit, title, clusterId, plan, actions }: ReviseProps) {
  const { t, format, linkTo } = visit;
  return (
    <FoldedForm
      title={title}
      isOpen={plan === undefined}
      submit={t('programme.plan.submit')}
      mutation="adoptClusterPlan"
      values={{ clusterId }}
      then={linkTo('clusters', clusterId)}
    >
      <LongTextField name="vision" label={t('programme.plan.vision')} value={plan?.vision} />
      <div class="inline">
        <DateField
          name="startsAt"
          sentMoment="start"
          label={t('programme.plan.startsOn')}
          value={format.field(plan?.startsAt ?? format.now)}
          required
        />
        <DateField
          name="endsAt"
          sentMoment="end"
          label={t('programme.plan.dueOn')}
          value={lastDay(visit, plan?.endsAt)}
          required
        />
      </div>
      <TextRows name="objectives" title={t('programme.plan.objectives')} texts={plan?.objectives} />
      <ActivityFields visit={visit} plan={plan} actions={actions} />
      <TargetFields visit={visit} present={plan?.targets ?? []} />
    </FoldedForm>
  );
}

/** The planned activities, with empty rows for more. */
function ActivityFields({ visit, plan, actions }: Pick<ReviseProps, 'visit' | 'plan' | 'actions'>) {
  const { t } = visit;
  const planned = plan?.activities.flatMap((activity) => activity.actions) ?? [];
  const titles = { '': '–', ...Object.fromEntries([...actions, ...planned].map(({ id, title }) => [id, title])) };
  return (
    <>
      {withEmptyRows(plan?.activities, 5).map((activity, row) => (
        <FieldGroup label={t('programme.plan.activity')}>
          <Field
            name={`activities.${row}.name`}
            label={t('programme.plan.activityName')}
            value={activity?.name}
            size={24}
            placeholder={showsNextRow}
          />
          <Field
            name={`activities.${row}.responsible`}
            label={t('programme.plan.responsible')}
            value={activity?.responsible ?? undefined}
            size={20}
          />
          <DateField
            name={`activities.${row}.dueAt`}
            sentMoment="end"
            label={t('programme.plan.dueOn')}
            value={lastDay(visit, activity?.dueAt)}
          />
          {/* An empty field follows, for one more joint action. */}
          {[...(activity?.actions ?? []), { id: '' }].map(({ id }, place) => (
            <SelectField
              name={`activities.${row}.actionIds.${place}`}
              label={t('programme.plan.jointAction')}
              options={titles}
              value={id}
            />
          ))}
        </FieldGroup>
      ))}
    </>
  );
}

interface TargetFieldsProps {
  readonly visit: MemberVisit;
  /** The targets of the current plan. */
  readonly present: Plan['targets'];
}

/** A target for each figure that the log knows, and rows for figures that people count themselves. */
function TargetFields({ visit, present }: TargetFieldsProps) {
  const { t, format } = visit;
  const indicators = Object.keys(computed) as Indicator[];
  // A second target for a computed figure has a row like those that people count themselves.
  const hasField = (target: Plan['targets'][number]): boolean =>
    target.indicator !== null &&
    target.indicator in computed &&
    target === present.find(({ indicator }) => indicator === target.indicator);
  const ownTargets = withEmptyRows(
    present.filter((target) => !hasField(target)),
    5,
  );
  return (
    <>
      <FieldGroup label={t('programme.plan.automaticTargets')}>
        {indicators.map((indicator, row) => {
          const { level = computed[indicator], value, name } = present.find((one) => one.indicator === indicator) ?? {};
          return (
            <>
              {Object.entries({ indicator, level, name: name ?? t(`programme.indicators.${indicator}`) }).map(
                ([field, preset]) => (
                  <input type="hidden" name={`targets.${row}.${field}`} value={preset} />
                ),
              )}
              <NumberField
                name={`targets.${row}.value`}
                label={`${t(`programme.indicators.${indicator}`)}${unitOf(visit, indicator)}`}
                value={value && format.typed(value)}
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
            <Field
              name={`targets.${row}.name`}
              label={t('programme.figures.name')}
              value={target?.name}
              size={20}
              placeholder={showsNextRow}
            />
            <SelectField
              name={`targets.${row}.level`}
              label={t('programme.plan.level')}
              options={t.labels('programme.levels', levels)}
              value={target?.level ?? 'IMPACT'}
            />
            <NumberField
              name={`targets.${row}.value`}
              label={t('programme.figures.value')}
              value={target && format.typed(target.value)}
            />
          </FieldGroup>
        );
      })}
    </>
  );
}
