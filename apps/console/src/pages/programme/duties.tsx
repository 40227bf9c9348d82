import { Badge, FoldedForm, Input, Task, TaskCard } from '../../components';
import { PaperLink } from './paper-link';
import type { ClusterProps, Programme } from './query';
import { useVisit } from '../../visit';

const tones = { OPEN: 'wait', KEPT: 'good', MISSED: 'bad', WITHDRAWN: undefined } as const;

/** What partners of a cluster have to do, whether they did it, and the forms for both. */
export function Duties({
  cluster: { id: clusterId, duties },
  suppliers,
  isPlanner,
}: ClusterProps & Pick<Programme, 'suppliers'>) {
  const { t, format } = useVisit();
  // Only suppliers that support clusters, such as banks and universities, have an `institution`.
  const partners = (suppliers?.nodes ?? []).filter(({ status, institution }) => institution && status === 'ACTIVE');
  if (duties.length + partners.length === 0) return null;
  const add = isPlanner && partners.length > 0 && (
    <FoldedForm
      title={t('programme.duties.add')}
      mutation="agreeOnDuty"
      values={{ clusterId }}
      submit={t('programme.duties.submit')}
    >
      <Input name="supplierId" label={t('programme.plan.responsible')} options={partners} />
      <Input name="task" label={t('programme.plan.activityName')} size={32} />
      <Input name="dueAt" day="end" label={t('programme.plan.dueOn')} />
      <Input name="evidence" />
    </FoldedForm>
  );
  const settle = (dutyId: string, outcome: string) => (
    <FoldedForm
      title={t('programme.duties.update')}
      mutation="settleDuty"
      values={{ clusterId, dutyId }}
      submit={t('programme.duties.save')}
    >
      <Input
        name="outcome"
        label={t('programme.duties.outcomeLabel')}
        options={t.labels('programme.duties.outcomes', ['OPEN', 'KEPT', 'MISSED', 'WITHDRAWN'])}
        value={outcome}
      />
      <Input name="evidence" />
    </FoldedForm>
  );
  return (
    <TaskCard title={t('programme.duties.title')} footer={add}>
      {duties.map(({ id, supplier, task, dueAt, outcome, evidence }) => (
        <Task
          title={<PaperLink evidence={evidence}>{task}</PaperLink>}
          note={`${format.name(supplier)} · ${t('programme.deadline', { day: format.lastDay(dueAt) })}`}
        >
          <Badge tone={tones[outcome]}>{t(`programme.duties.outcomes.${outcome}`)}</Badge>
          {isPlanner && settle(id, outcome)}
        </Task>
      ))}
    </TaskCard>
  );
}
