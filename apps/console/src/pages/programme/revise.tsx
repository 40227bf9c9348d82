import { FieldGroup, Form, Input, showsNextRow } from '../../components';
import { useMemberVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';
import { writeActionDay } from '../../parts/programme/action-day';
import { joinWithDots } from '../../texts/join';
import type { Action, Plan } from './query';
import { TargetFields } from './target-fields';
import { TextRows, withEmptyRows } from './text-rows';

interface ReviseProps {
  readonly clusterId: string;
  readonly plan: Plan | undefined;
  readonly actions: readonly Action[];
  /** The people who can be named to report the figure of a target. */
  readonly people: readonly Named[];
}

/** The form for the next version of a plan. It is filled in with the plan that is shown. */
export function PlanRevisionForm({ clusterId, plan, actions, people }: ReviseProps) {
  const { t, format, linkTo } = useMemberVisit();
  return (
    <Form
      submit={t('programme.plan.submit')}
      mutation="adoptClusterPlan"
      values={{ clusterId }}
      then={linkTo('clusters', clusterId)}
      cancel={linkTo('clusters', clusterId)}
    >
      <Input name="vision" type="textarea" label={t('programme.plan.vision')} value={plan?.vision} />
      <div class="inline">
        <Input
          name="startsAt"
          day="start"
          label={t('programme.plan.startsOn')}
          value={plan?.startsAt ?? format.now}
          required
        />
        <Input name="endsAt" day="end" label={t('programme.plan.dueOn')} value={plan?.endsAt} />
      </div>
      {plan && <small>{t('programme.plan.revisionHelp')}</small>}
      <TextRows name="objectives" title={t('programme.plan.objectives')} texts={plan?.objectives} />
      <ActivityFields plan={plan} actions={actions} />
      <TargetFields present={plan?.targets ?? []} people={people} />
    </Form>
  );
}

/**
 * Renders the fields of the planned activities, and empty rows for more. The placeholder `showsNextRow` makes the style
 * sheet hide the next row until this row has a name.
 */
function ActivityFields({ plan, actions }: Pick<ReviseProps, 'plan' | 'actions'>) {
  const visit = useMemberVisit();
  const { t } = visit;
  // A joint action that the plan names stays a choice, even if it is not among the loaded `actions`.
  const plannedActions = plan?.activities.flatMap((activity) => activity.actions) ?? [];
  const titlesById = Object.fromEntries(
    [...actions, ...plannedActions].map((action) => [
      action.id,
      joinWithDots(action.title, writeActionDay(visit, action)),
    ]),
  );
  const actionOptions = { '': '–', ...titlesById };
  return withEmptyRows(plan?.activities, 5).map((activity, row) => (
    <FieldGroup label={t('programme.plan.activity')}>
      <Input
        name={`activities.${row}.name`}
        label={t('programme.plan.activityName')}
        value={activity?.name}
        size={24}
        placeholder={showsNextRow}
      />
      <Input
        name={`activities.${row}.responsible`}
        label={t('programme.plan.responsible')}
        value={activity?.responsible}
        size={20}
      />
      <Input name={`activities.${row}.dueAt`} day="end" label={t('programme.plan.dueOn')} value={activity?.dueAt} />
      {/* An empty field follows, for one more joint action. */}
      {[...(activity?.actions ?? []), { id: '' }].map(({ id }, index) => (
        <Input
          name={`activities.${row}.actionIds.${index}`}
          label={t('programme.plan.jointAction')}
          options={actionOptions}
          value={id}
        />
      ))}
    </FieldGroup>
  ));
}
