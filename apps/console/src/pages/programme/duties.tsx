// A duty is a task that a partner of a cluster, such as a bank or a university, has agreed to do by a certain day.
// Partners are stored as suppliers.
import { Badge, Input, isOpened, MenuForm, RowMenu, Task, TaskCard } from '../../components';
import { PaperLink } from './paper-link';
import type { ClusterProps, Programme } from './query';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';

const tones = { OPEN: 'wait', KEPT: 'good', MISSED: 'bad', WITHDRAWN: undefined } as const;

type Duty = ClusterProps['cluster']['duties'][number];

function DutyFields({ partners, duty }: { readonly partners: readonly Named[]; readonly duty?: Duty }) {
  const { t } = useVisit();
  // The duty's own partner stays a choice, even if it is not among the loaded partners.
  const options = duty?.supplier ? [duty.supplier, ...partners] : partners;
  return (
    <>
      <Input name="supplierId" label={t('programme.plan.responsible')} options={options} value={duty?.supplier?.id} />
      <Input name="task" label={t('programme.plan.activityName')} size={32} value={duty?.task} />
      <Input name="dueAt" day="end" label={t('programme.plan.dueOn')} value={duty?.dueAt} />
      <EarlierPaper of={duty?.evidence} />
    </>
  );
}

/** Lists the duties with their outcomes. Planners also get the forms that add, edit and settle a duty. */
export function Duties({
  cluster: { id: clusterId, duties },
  suppliers,
  isPlanner,
}: ClusterProps & Pick<Programme, 'suppliers'>) {
  const visit = useVisit();
  const { t, format } = visit;
  // Only suppliers that support clusters, such as banks and universities, have an `institution`.
  const partners = (suppliers?.nodes ?? []).filter(({ status, institution }) => institution && status === 'ACTIVE');
  // A search can find partners that are not among the loaded suppliers.
  const mayHavePartners = partners.length > 0 || suppliers?.pageInfo.hasNextPage || isOpened(visit, 'agreeOnDuty');
  const addForm = isPlanner && mayHavePartners && (
    <MenuForm
      title={t('programme.duties.add')}
      mutation="agreeOnDuty"
      values={{ clusterId, dutyId: '' }}
      submit={t('programme.duties.submit')}
    >
      <DutyFields partners={partners} />
    </MenuForm>
  );
  const renderEditForm = (duty: Duty) => (
    <MenuForm
      title={t('mend.edit')}
      mutation="agreeOnDuty"
      values={{ clusterId, dutyId: duty.id }}
      submit={t('mend.saveCorrection')}
    >
      <DutyFields partners={partners} duty={duty} />
    </MenuForm>
  );
  const renderOutcomeForm = (dutyId: string, outcome: string) => (
    <MenuForm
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
    </MenuForm>
  );
  return (
    <>
      {addForm}
      <TaskCard title={t('programme.duties.title')} empty={false}>
        {duties.map((duty) => (
          <Task
            title={<PaperLink evidence={duty.evidence}>{duty.task}</PaperLink>}
            note={`${format.name(duty.supplier)} · ${t('programme.deadline', { day: format.lastDay(duty.dueAt) })}`}
          >
            <Badge tone={tones[duty.outcome]}>{t(`programme.duties.outcomes.${duty.outcome}`)}</Badge>
            {isPlanner && (
              <RowMenu about={duty.task ?? format.name(duty.supplier)}>
                {renderOutcomeForm(duty.id, duty.outcome)}
                {renderEditForm(duty)}
              </RowMenu>
            )}
          </Task>
        ))}
      </TaskCard>
    </>
  );
}
